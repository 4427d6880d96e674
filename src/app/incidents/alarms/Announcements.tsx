/** Reads alarms and changes of the cluster's state aloud. */
import { useState } from "react";
import { type Alarm, isUrgent } from "../../../core/history/alarms/index.ts";
import { type StatusLine, allProblems } from "../../store/index.ts";
import { alarmsText } from "./alarms.text.ts";
import { WholeNames } from "../../ui/controls/index.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { type AlarmState, alarmKey, useAlarmText, useAlarms } from "./alarm-monitor.ts";
import { isWarning, useAlarmsNeedingAttention } from "./use-explained-line.ts";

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

/** An alarm outlasts its incident a little, but the header must not go on telling of an outage. */
function isOver({ type }: Alarm, { isBad }: StatusLine): boolean {
  return !isBad && ["leaderless", "quorum-lost", "two-leaders"].includes(type);
}

/** A text with a running clock would be read aloud every second, or else be out of date. */
function withoutDurations(text: string): string {
  return text.replaceAll(/ for(?: \d[\d.]*\s(?:ms|s|min|h|d)\b)+(?: or longer)?/g, "");
}

/** A count that grows is no news. The digits of a name such as "node-2" are. */
function withoutCounts(text: string): string {
  return text.replaceAll(/(?<!\S)\d[\d.,]*(?!\S)/g, "");
}

/**
 * The text of a live region. It is `text` as of the last change of `occasion`, so it is read aloud
 * only then, and it is empty once that is out of date: whoever reads the header must not find it.
 */
function useSpokenText(occasion: string, text: string): string {
  const [said, setSaid] = useState({ occasion, text });
  if (occasion !== said.occasion) setSaid({ occasion, text });
  else if (said.text !== "" && said.text !== text) setSaid({ occasion, text: "" });
  return said.text;
}

/** A source that reports problems is read aloud when the cluster's state or its trouble changes. */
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

/** Read aloud when it is raised, and again only if its words change. */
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
