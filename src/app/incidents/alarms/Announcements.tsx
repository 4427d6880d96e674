/** Reads alarms and changes of the cluster's state aloud. */
import { useState } from "react";
import { type Alarm, isUrgent } from "../../../core/history/alarms/index.ts";
import { type StatusLine, allProblems } from "../../store/index.ts";
import { alarmsText } from "./alarms.text.ts";
import { useAppStore } from "../../ui/page/index.ts";
import { type AlarmState, alarmKey, useAlarmText, useAlarms } from "./alarm-monitor.ts";
import { isWarning, useAttention } from "./use-explained-line.ts";

export function Announcements({ line }: { line: StatusLine }) {
  const alarms = useAlarms();
  const [first] = useAttention();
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

/** A source that reports problems is read aloud when the cluster's state changes, and only then. */
function StateAnnouncement({ line, isOn }: { line: StatusLine; isOn: boolean }) {
  const { state, headline, cause, problem } = line;
  const [said, setSaid] = useState({ key: "", text: "" });
  // Before the first message the state is unknown too.
  const key = state === "unknown" ? `${state} ${problem !== ""}` : state;
  if (isOn && key !== said.key) {
    const why = state === "healthy" ? alarmsText.healthy : cause || problem;
    setSaid({ key, text: `${headline}. ${why === headline ? line.sentence : why}`.trim() });
  } else if (!line.isBad && said.text !== "" && !said.text.startsWith(headline)) {
    // Whoever reads the header later must not find an earlier leader there.
    setSaid({ key, text: "" });
  }
  return (
    <span className="hidden" aria-live="polite" aria-atomic="true">
      {isOn && said.text}
    </span>
  );
}

/** Read aloud once, with the first text: only the visible one changes while the alarm lasts. */
function AlarmAnnouncement({ alarm, state }: { alarm: Alarm; state: AlarmState }) {
  const { title, advice } = useAlarmText()(alarm, state);
  const [first] = useState({ isUrgent: isUrgent(alarm), text: `${title}. ${advice}` });
  return (
    <p className="hidden" role={first.isUrgent ? "alert" : "status"}>
      {alarmsText.announcement(first.text)}
    </p>
  );
}
