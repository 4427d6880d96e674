/** When, what and why: the pill, the headline, one sentence, and one button. */
import { type Connection, type StatusLine, connectionOf } from "../store/index.ts";
import { headerText } from "./header.text.ts";
import { useActions, useSampled, useView } from "../parts/page/index.ts";
import { Button } from "../parts/controls/index.ts";
import { useStatusLine } from "../parts/status/index.ts";
import { sourceTitle } from "./source-items.ts";
import { AlarmLine } from "../incidents/alarms/index.ts";

/** In a narrow header longer ones are smaller, for they may take two lines. */
const LONG_HEADLINE = 21;

export function Status() {
  const line = useStatusLine();
  const actions = useActions();
  const { headline, remark, retry } = line;
  const whole = remark === "" ? headline : `${headline}, ${remark}`;
  return (
    <div className={`status line${line.isAlarm ? " status-alarm" : ""}`}>
      <Pill line={line} />
      <div className="status-text line" role="group" aria-label={headerText.health.name}>
        <bdi
          dir="ltr"
          className={`status-headline${line.isBad ? " status-bad" : ""}${
            headline.length > LONG_HEADLINE ? " status-long" : ""
          }`}
          title={`${whole}\n${headerText.health.observed}`}
        >
          {headline}
        </bdi>{" "}
        <AlarmLine line={line} />
      </div>
      {retry !== "" && (
        <Button className="button status-button" onClick={() => actions.retry()}>
          {retry}
        </Button>
      )}
    </div>
  );
}

/** What the pill says in the fewest words, screen readers hear exactly: “recording paused”. */
function Pill({ line: { pill, tone } }: { line: StatusLine }) {
  const isRecording = useView((view) => view.session?.name.type === "recording");
  const badge = useSampled((view, now) => badgeOf(connectionOf(view, now), isRecording));
  const title = useView(sourceTitle);
  return (
    <div className={`pill pill-${tone}`} role="group" aria-label={headerText.source.name}>
      <span className="hidden">
        <strong>{badge}</strong> {title}
      </span>
      <span className="pill-light" aria-hidden="true" />
      <span aria-hidden="true">{pill}</span>
    </div>
  );
}

/** Begins with “recording”: one that plays must not sound live. */
function badgeOf({ state, badge }: Connection, isRecording: boolean): string {
  if (!isRecording) return badge;
  return state === "playing"
    ? headerText.source.recording
    : headerText.source.recordingState(badge);
}
