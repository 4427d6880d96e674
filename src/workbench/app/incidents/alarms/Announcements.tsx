/** Announces alarms and changes of the cluster's state to screen readers. */
import { useState } from "react";
import { type Alarm, isUrgent } from "#workbench/core/history/tell/alarms/index.ts";
import { speaksOfState } from "../../store/spoken.ts";
import { alarmsText } from "./alarms.text.ts";
import { WholeNames } from "../../ui/controls/index.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { alarmKey, useAlarmText } from "./alarm-monitor.ts";
import { isWarning, useAlarmsNeedingAttention } from "./use-explained-line.ts";
import type { StatusLine } from "../../ui/status/index.ts";

export function Announcements({ line }: { line: StatusLine }) {
  const first = useAlarmsNeedingAttention().find((alarm) => !isOver(alarm, line));
  const isStateSpoken = useAppStore(speaksOfState);

  return (
    <>
      <StateAnnouncement line={line} isOn={isStateSpoken} />
      {first !== undefined && (!isStateSpoken || isWarning(first)) && (
        <AlarmAnnouncement key={alarmKey(first)} alarm={first} />
      )}
    </>
  );
}

/**
 * Whether an outage's alarm is out of date because the status line is no longer bad. Alarms outlast
 * their incidents a little, but an outage that has ended must not be announced.
 */
function isOver({ type }: Alarm, { isBad }: StatusLine): boolean {
  return !isBad && ["leaderless", "quorum-lost", "two-leaders"].includes(type);
}

/**
 * Returns the text for an ARIA live region. It takes over `text` only when `occasion` changes, so
 * that it is read aloud only then. If `text` changes in between, the result becomes empty, so that
 * a screen reader never finds an outdated text in the header.
 */
function useSpokenText(occasion: string, text: string): string {
  const [said, setSaid] = useState({ occasion, text });
  if (occasion !== said.occasion) {
    setSaid({ occasion, text });
  } else if (said.text !== "" && said.text !== text) {
    setSaid({ occasion, text: "" });
  }
  return said.text;
}

/** Announces the cluster's state whenever that state or its cause changes. */
function StateAnnouncement({ line, isOn }: { line: StatusLine; isOn: boolean }) {
  const { state, kind, occasion, spokenHeadline, cause, problem, sentence } = line;
  const why = state === "healthy" ? alarmsText.healthy : cause || problem;
  const text = `${spokenHeadline}. ${kind === "only-problem" ? sentence : why}`.trim();
  const spoken = useSpokenText(`${isOn} ${state} ${occasion}`, text);
  return (
    <span className="hidden" aria-live="polite" aria-atomic="true">
      {isOn && <WholeNames text={spoken} />}
    </span>
  );
}

/** Announces an alarm when it is raised, and again only if its title changes. */
function AlarmAnnouncement({ alarm }: { alarm: Alarm }) {
  // At its beginning an alarm has no duration, which would be out of date once it is read aloud.
  const { title, advice } = useAlarmText()(alarm, { now: alarm.begin, lastMessageAt: alarm.begin });
  const spoken = useSpokenText(title, alarmsText.announcement(`${title}. ${advice}`));
  return (
    <p className="hidden" role={isUrgent(alarm) ? "alert" : "status"}>
      <WholeNames text={spoken} />
    </p>
  );
}
