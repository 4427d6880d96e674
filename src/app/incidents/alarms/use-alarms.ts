/** Gives components the current alarms, and the text of each. */
import { useSyncExternalStore } from "react";
import { type Alarm, alarmText } from "../../../core/history/alarms/index.ts";
import type { AlarmText } from "../../../core/history/incidents/index.ts";
import { usePage, useView } from "../../parts/page/index.ts";
import { shortLabel } from "../../parts/controls/index.ts";
import { type AlarmMonitor, type AlarmState, alarmMonitorOf } from "./alarm-monitor.ts";

export function useAlarms(): AlarmState & { readonly monitor: AlarmMonitor } {
  const { view } = usePage();
  const monitor = alarmMonitorOf(view);
  return { ...useSyncExternalStore(monitor.subscribe, monitor.get), monitor };
}

/** An unconfirmed alarm has lasted until the last message: nothing is known since. */
export function useAlarmText(): (alarm: Alarm, state: AlarmState) => AlarmText {
  const cluster = useView((view) => view.tableCluster);
  return (alarm, { now, lastMessageAt }) =>
    alarmText(alarm, alarm.isUnconfirmed ? lastMessageAt : now, (uuid) =>
      shortLabel(cluster, uuid),
    );
}

/** Tells this alarm from a later one of the same type. */
export function alarmKey({ key, begin }: Alarm): string {
  return `${key} ${begin}`;
}
