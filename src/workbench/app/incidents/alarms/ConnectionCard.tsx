/** The card above the incidents that says what is wrong with the connection, and what to do. */
import type { Connection, ConnectionState } from "../../store/index.ts";
import { ExporterOffers } from "./ExporterOffers.tsx";
import { alarmsText } from "./alarms.text.ts";
import { useActions, useConnection, useSampled, useAppStore } from "../../ui/page/index.ts";
import { Button } from "../../ui/controls/index.ts";
import { useConnectionFailure } from "../../ui/use-status-line.ts";
import { connectionOf } from "../../ui/status/index.ts";

const text = alarmsText.connection;
/** The connection states that get no advice, because the header already says enough. */
const WITHOUT_ADVICE: ReadonlySet<ConnectionState> = new Set([
  "live",
  "connecting",
  "playing",
  "past",
  "behind",
  "quiet",
]);

/**
 * Shows advice about a broken connection, and the source's warning if it has one. While no node is
 * known the advice is left out, because the empty graph shows it instead.
 */
export function ConnectionCard({ isPassing }: { readonly isPassing: boolean }) {
  const isEmpty = useAppStore((state) => state.cluster.nodes.size === 0);
  // The source's warning is shown in full here, because the summary may be too short for it.
  const warning = useAppStore((state) =>
    state.greyed ? undefined : state.cluster.origin?.warning,
  );

  return (
    <>
      {!isEmpty && !isPassing && <ConnectionAdvice className="connection-card" />}
      {warning && <p className="connection-card source-warning wrap">{warning}</p>}
    </>
  );
}

export function ConnectionAdvice({ className }: { className: string }) {
  const connection = useConnection();
  const failure = useConnectionFailure();
  const described = WITHOUT_ADVICE.has(connection.state) ? failure : connection;
  if (described === undefined) return null;

  const { sentence, advice, isStale } = described;
  return (
    <section
      className={`${className}${isStale ? " connection-broken" : ""}`}
      aria-label={text.name}
    >
      <h2 className="wrap">{sentence}</h2>
      {advice !== "" && <p className="wrap">{advice}</p>}
      {isStale && <ExporterOffers />}
      <NextAttempt connection={described} isRetrying={described === failure} />
    </section>
  );
}

function NextAttempt(props: { connection: Connection; isRetrying: boolean }) {
  const { canRetry, retryLabel } = props.connection;
  const actions = useActions();
  if (!canRetry) return null;

  return (
    <div className="buttons">
      <Button className="button" onClick={() => actions.retry()}>
        {retryLabel}
      </Button>
      {props.isRetrying ? <span className="muted">{text.isRetrying}</span> : <Countdown />}
    </div>
  );
}

/**
 * Counts down to the next retry. It is a separate component, so that the rest of the card doesn't
 * render again every second.
 */
function Countdown() {
  const seconds = useSampled((state, now) => {
    const { countdownMs } = connectionOf(state, now);
    return countdownMs === undefined ? undefined : Math.max(0, Math.ceil(countdownMs / 1_000));
  });
  if (seconds === undefined) return null;
  return <span className="muted">{text.countdown(seconds)}</span>;
}
