/** The protocol tab: counts of what the exporter sent, for people who are writing an exporter. */
import { type ReactNode, useCallback } from "react";
import { protocolText } from "./protocol.text.ts";
import {
  formatBytes,
  formatRate,
  usePage,
  useAppStore,
  formatNumber,
  useEventLogValue,
} from "../../ui/page/index.ts";
import { CopyButton } from "../../ui/CopyButton.tsx";
import { Tile, Icon } from "../../ui/controls/index.ts";
import { protocolReport } from "./protocol-report.ts";
import { displayText } from "#viewer/core/base/index.ts";
import { type NumberedRefusal, type ProtocolCounts, instantFormat } from "../../store/index.ts";
import "./protocol.css";

export function ProtocolTab({ comparison }: { comparison: ReactNode }) {
  const counts = useAppStore((state) => state.counts);
  const { store, now } = usePage();

  return (
    <div className="pane protocol">
      <section className="section">
        <div className="section-head row">
          <h2>{protocolText.received}</h2>
          <CopyButton
            label={protocolText.copy}
            text={() => protocolReport(store.getState(), now())}
          />
        </div>
        <dl className="tiles">
          <Tile title={protocolText.messageRate}>{formatRate(counts.rate)}</Tile>
          <Tile title={protocolText.frames}>{formatNumber(counts.frames)}</Tile>
          <Tile title={protocolText.bytes}>{formatBytes(counts.bytes)}</Tile>
        </dl>
        <dl className="facts">
          <CountRow title="state" count={counts.messages.state} />
          <CountRow title="nodechange" count={counts.messages.nodechange} />
          <CountRow title="event" count={counts.messages.event} />
          <CountRow plain title={protocolText.connections} count={counts.connections} />
          <CountRow
            plain
            title={protocolText.contradictions}
            count={counts.contradictions}
            alarm={counts.contradictions > 0}
          />
        </dl>
      </section>
      {comparison}
      <EventLogMeter />
      <Refusals counts={counts} />
    </div>
  );
}

function EventLogMeter() {
  const eventLog = useAppStore((state) => state.session?.eventLog);
  const filling = useEventLogValue(
    useCallback(
      () => eventLog && { first: eventLog.first, next: eventLog.next, capacity: eventLog.capacity },
      [eventLog],
    ),
  );
  if (filling === undefined) return null;

  const text = protocolText.eventLog;
  const { first, next, capacity } = filling;
  const stored = next - first;

  return (
    <section className="section">
      <h2>{text.title}</h2>
      <meter className="meter" min={0} max={capacity} value={stored} aria-label={text.meter} />
      <p className="hint">
        {text.stored(stored, capacity) + (first > 0 ? text.dropped(first) : "")}
      </p>
    </section>
  );
}

const text = protocolText.refused;
const EXCERPT_LENGTH = 2_000;
const SENTENCE_LENGTH = 300;

/** Shows how many frames were refused for each reason, and the text of the latest ones. */
function Refusals({ counts }: { counts: ProtocolCounts }) {
  const { refused, refusedBy, refusals } = counts;
  return (
    <section className="section">
      <h2>{text.title}</h2>
      {refused === 0 ? (
        <p className="all-good line muted">
          <Icon name="good" />
          {text.none}
        </p>
      ) : (
        <>
          <dl className="facts">
            {[...refusedBy].map(([reason, count]) => (
              <CountRow key={reason} title={reason} count={count} />
            ))}
          </dl>
          <h3>
            {refusals.length === refused
              ? text.all(refused)
              : text.newest(refusals.length, refused)}
          </h3>
          <ol className="refusals">
            {refusals.map((refusal) => (
              <li key={refusal.number}>
                <RefusedFrame refusal={refusal} />
              </li>
            ))}
          </ol>
        </>
      )}
    </section>
  );
}

function RefusedFrame({ refusal }: { refusal: NumberedRefusal }) {
  const { at, reason, sentence, excerpt } = refusal;
  const format = useAppStore(instantFormat);

  return (
    <details className="refusal">
      <summary>
        <span className="refusal-head muted small">
          <span translate="no" className="mono">
            {reason}
          </span>
          <time>{format(at, 3)}</time>
        </span>
        <bdi dir="ltr" className="wrap">
          {displayText(sentence, SENTENCE_LENGTH)}
        </bdi>
      </summary>
      <pre translate="no" className="raw small wrap">
        <bdi dir="ltr">{excerpt === "" ? text.empty : displayText(excerpt, EXCERPT_LENGTH)}</bdi>
      </pre>
    </details>
  );
}

/**
 * A labelled count. The label is in monospace, as a word of the protocol, unless `plain` is set.
 */
function CountRow(props: { title: string; count: number; plain?: boolean; alarm?: boolean }) {
  return (
    <div className={props.alarm === true ? "fact alarm" : "fact"}>
      <dt className={props.plain === true ? "" : "mono"}>{props.title}</dt>
      <dd className="number">{formatNumber(props.count)}</dd>
    </div>
  );
}
