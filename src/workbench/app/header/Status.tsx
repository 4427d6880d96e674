/** The state of connection and cluster in the header: the pill, the headline, a few figures. */
import { type Connection, type AppState, instantFormat, isAsking } from "../store/index.ts";
import { headerText } from "./header.text.ts";
import { useActions, useSampled, useAppStore } from "../ui/page/index.ts";
import { Button, WholeNames } from "../ui/controls/index.ts";
import { sourceTitle } from "../store/session-title.ts";
import { Announcements } from "../incidents/alarms/index.ts";
import { statusLineText } from "../ui/status/status-line.text.ts";
import { type StatusLine, connectionOf } from "../ui/status/index.ts";

/** A headline with more characters than this gets a smaller font in a narrow header. */
const LONG_HEADLINE = 40;

/** Shows the cluster's status. With `isAlone` no summary is below it, so it adds the reason. */
export function Status(props: { line: StatusLine; trueLine: StatusLine; isAlone: boolean }) {
  const { line, trueLine, isAlone } = props;
  const actions = useActions();
  const isSlow = useAppStore((state) => state.slowMotion !== undefined);
  const replayed = useAppStore((state) => nameReplayedMoment(state, line));
  const shown: Partial<StatusLine> = replayed === undefined ? line : { headline: replayed };
  const { headline = "", remark, since, isAlarm, isBad } = shown;
  const { retry } = line;
  const isNow = isSlow && !replayed && !line.isUnconfirmed;
  const size = headline.length > LONG_HEADLINE ? " status-long" : "";
  const whole = [headline, since, remark].filter(Boolean).join(", ");

  return (
    <div className={`status line${isAlarm ? " status-alarm" : ""}`}>
      {isAlone && <Pill line={line} />}
      <div className="status-text" role="group" aria-label={statusLineText.health.name}>
        <bdi
          dir="ltr"
          className={`status-headline${isBad ? " status-bad" : ""}${size}`}
          title={`${whole}\n${statusLineText.health.observed}`}
        >
          <WholeNames text={isNow ? `${statusLineText.health.now}${headline}` : headline} />
        </bdi>{" "}
        {!replayed &&
          (isAlone ? <StatusSentence line={line} /> : <Facts line={line} isSlow={isSlow} />)}
        <Announcements line={trueLine} />
      </div>
      {isAlone && retry !== "" && (
        <Button className="button status-button" onClick={() => actions.retry()}>
          {retry}
        </Button>
      )}
    </div>
  );
}

/**
 * Returns the headline for slow motion, such as “Replay at 14:31:02”. A cluster that is being
 * watched live gets none, because the header goes on showing its present state. That state may
 * answer the clicker's question, so then only an alarm is shown.
 */
function nameReplayedMoment(state: AppState, { isAlarm }: StatusLine): string | undefined {
  const { slowMotion, time, session } = state;
  const step = slowMotion?.replay.steps[slowMotion.step];
  const isPresent = time === undefined && session?.name.type !== "recording";
  if (step === undefined || (isPresent && (isAlarm || !isAsking(state)))) return undefined;
  return statusLineText.health.replaying(instantFormat(state)(step.at));
}

const DOT = " · ";

/**
 * Shows the short facts beside the headline. One that doesn't fit is hidden rather than cut off.
 * In slow motion the sentence below is about a step, so only the header can name the present candidates.
 */
function Facts({ line, isSlow }: { line: StatusLine; isSlow: boolean }) {
  const { age, risk } = line;
  const facts = isSlow ? line.facts : line.factsAboveSummary;
  return [age, ...facts, risk].filter(Boolean).map((fact, index) => (
    <span key={fact} className="status-fact">
      {index > 0 && DOT}
      <bdi className={fact === risk ? "status-warning" : undefined}>
        <WholeNames text={fact} />
      </bdi>
    </span>
  ));
}

/**
 * The badge with the connection's state, such as “Live”. Screen readers get a more exact text, such
 * as “recording paused”.
 */
export function Pill({ line: { pill, tone } }: { line: StatusLine }) {
  const isRecording = useAppStore((state) => state.session?.name.type === "recording");
  const badge = useSampled((state, now) => badgeOf(connectionOf(state, now), isRecording));
  const title = useAppStore(sourceTitle);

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

/** The pill's text for screen readers. A recording is called one, so that it never sounds live. */
function badgeOf({ state, badge }: Connection, isRecording: boolean): string {
  if (!isRecording) return badge;
  return state === "playing"
    ? headerText.source.recording
    : headerText.source.recordingState(badge);
}

/** The sentence of a header that stands alone, as in an embedded page. */
function StatusSentence({ line }: { line: StatusLine }) {
  const { age, since, cause, sentence, warning, advice } = line;
  const problem = line.kind === "only-problem" ? "" : line.problem;
  const parts = [since, problem, `${cause} ${sentence}`.trim(), warning].filter(
    (part) => part !== "",
  );
  const whole = parts.join(" · ");

  return (
    <p className="status-sentence" title={advice === "" ? whole : `${whole}\n${advice}`}>
      {age !== "" && `${age} · `}
      {since !== "" && <span className="status-since">{since} · </span>}
      {problem !== "" && (
        <strong className="status-problem">
          <bdi>
            <WholeNames text={problem} />
          </bdi>
        </strong>
      )}
      {cause !== "" && (
        <bdi>
          <WholeNames text={`${cause} `} />
        </bdi>
      )}
      <span className="status-facts">
        {problem !== "" && sentence !== "" && " · "}
        <bdi>
          <WholeNames text={sentence} />
        </bdi>
        {problem === "" && sentence !== "" && warning !== "" && " · "}
      </span>
      {problem !== "" && warning !== "" && " · "}
      {warning !== "" && (
        <strong className="status-warning">
          <WholeNames text={warning} />
        </strong>
      )}
    </p>
  );
}
