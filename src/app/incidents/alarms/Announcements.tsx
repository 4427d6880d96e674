/** Announces alarms and changes of the cluster's state to screen readers. */
import { useState } from "react";
import { type Alarm, isUrgent } from "../../../core/history/alarms/index.ts";
import { allProblems } from "../../store/index.ts";
import { alarmsText } from "./alarms.text.ts";
import { WholeNames } from "../../ui/controls/index.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { type AlarmState, alarmKey, useAlarmText, useAlarms } from "./alarm-monitor.ts";
import { isWarning, useAlarmsNeedingAttention } from "./use-explained-line.ts";
import type { StatusLine } from "../../ui/status/index.ts";

export function Announcements({ line }: { line: StatusLine }) {
  const alarms = useAlarms();
  const first = useAlarmsNeedingAttention().find((alarm) => !isOver(alarm, line));
  const hasProblems = useAppStore((state) => allProblems(state).length > 0);
  return (
    <>
      <StateAnnouncement line={line} isOn={hasProblems} />
      {first !== undefined && (!hasProblems || isWarning(first)) && (
        <AlarmAnnouncement key={alarmKey(first)} alarm={first} state={alarms} />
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
 * Removes durations such as " for 3 s". A text with a running clock would either be read aloud
 * every second or be out of date.
 */
function withoutDurations(text: string): string {
  return text.replaceAll(/ for(?: \d[\d.]*\s(?:ms|s|min|h|d)\b)+(?: or longer)?/g, "");
}

/**
 * Removes free-standing numbers, so that a growing count doesn't cause a new announcement. Digits
 * in a name such as "node-2" are kept.
 */
function withoutCounts(text: string): string {
  return text.replaceAll(/(?<!\S)\d[\d.,]*(?!\S)/g, "");
}

/**
 * Returns the text for an ARIA live region. It takes over `text` only when `occasion` changes, so
 * that it is read aloud only then. If `text` changes in between, the result becomes empty, so that
 * a screen reader never finds an outdated text in the header.
 */
function useSpokenText(occasion: string, text: string): string {
  const [said, setSaid] = useState({ occasion, text });
  if (occasion !== said.occasion) setSaid({ occasion, text });
  else if (said.text !== "" && said.text !== text) setSaid({ occasion, text: "" });
  return said.text;
}

/**
 * Announces the cluster's state whenever that state or its cause changes. It is on only once the
 * source has had problems to report.
 */
function StateAnnouncement({ line, isOn }: { line: StatusLine; isOn: boolean }) {
  const { state, headline, cause, problem } = line;
  const why = state === "healthy" ? alarmsText.healthy : cause || problem;
  const text = withoutDurations(`${headline}. ${why === headline ? line.sentence : why}`).trim();
  const trouble = line.isBad || problem !== "" ? withoutCounts(text) : "";
  const spoken = useSpokenText(`${isOn} ${state} ${trouble}`, text);
  return (
    <span className="hidden" aria-live="polite" aria-atomic="true">
      {isOn && <WholeNames text={spoken} />}
    </span>
  );
}

/** Announces an alarm when it is raised, and again only if its words change. */
function AlarmAnnouncement({ alarm, state }: { alarm: Alarm; state: AlarmState }) {
  const { title, advice } = useAlarmText()(alarm, state);
  const text = alarmsText.announcement(withoutDurations(`${title}. ${advice}`));
  const spoken = useSpokenText(withoutCounts(text), text);
  return (
    <p className="hidden" role={isUrgent(alarm) ? "alert" : "status"}>
      <WholeNames text={spoken} />
    </p>
  );
}
