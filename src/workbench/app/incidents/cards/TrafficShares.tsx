/** Tables that show the share of the traffic that each message type and each link has. */
import { type ReactNode, useCallback, useState } from "react";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { type Shares, edgeShares, kindShares } from "#workbench/core/history/tell/figures/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { incidentsText } from "../incidents.text.ts";
import { KindName } from "../../ui/KindName.tsx";
import { KindSwatch } from "../../ui/KindSwatch.tsx";
import { formatShortNumber, useEventLogValue } from "../../ui/page/index.ts";
import { NodeName, Observed } from "../../ui/controls/index.ts";

const { traffic } = incidentsText;
const LISTED = 5;

interface TrafficProps {
  readonly eventLog: EventLog;
  readonly cluster: Cluster;
}

export function TrafficShares(props: TrafficProps) {
  const [open, setOpen] = useState(false);
  return (
    <details className="shares" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {traffic.title} <Observed />
      </summary>
      {open && <ShareLists {...props} />}
    </details>
  );
}

function ShareLists({ eventLog, cluster }: TrafficProps) {
  const { byKind, byLink } = useEventLogValue(
    useCallback(
      () => ({ byKind: kindShares(eventLog, LISTED), byLink: edgeShares(eventLog, LISTED) }),
      [eventLog],
    ),
  );

  return (
    <>
      <ShareList title={traffic.byKind} shares={byKind}>
        {(kind) => (
          <>
            <KindSwatch kind={kind} />
            <KindName kind={kind} />
          </>
        )}
      </ShareList>
      <ShareList title={traffic.byLink} shares={byLink}>
        {({ source, target }) => (
          <>
            <NodeName cluster={cluster} uuid={source} />
            <span aria-hidden="true">→</span>
            <span className="hidden">{incidentsText.to}</span>
            <NodeName cluster={cluster} uuid={target} />
          </>
        )}
      </ShareList>
    </>
  );
}

function ShareList<T>(props: { title: string; shares: Shares<T>; children: (of: T) => ReactNode }) {
  const { largest, rest, total } = props.shares;
  if (total === 0) return <p className="hint">{traffic.none(props.title)}</p>;

  return (
    <table className="share-list small">
      <caption>{props.title}</caption>
      <tbody>
        {largest.map(({ of, count, part }) => (
          <ShareRow key={JSON.stringify(of)} count={count} part={part}>
            {props.children(of)}
          </ShareRow>
        ))}
        {rest.items > 0 && (
          <ShareRow count={rest.count} part={rest.part}>
            {traffic.rest(rest.items)}
          </ShareRow>
        )}
      </tbody>
    </table>
  );
}

function ShareRow(props: { count: number; part: number; children: ReactNode }) {
  const { count, part } = props;
  return (
    <tr>
      <th scope="row">
        <span className="share-name row wrap">{props.children}</span>
      </th>
      <td className="share-bar" aria-hidden="true">
        <span style={{ inlineSize: `${part * 100}%` }} />
      </td>
      <td>{percent(part)}</td>
      <td className="muted">{formatShortNumber(count)}</td>
    </tr>
  );
}

function percent(part: number): string {
  return part > 0 && part < 0.01 ? "< 1 %" : `${Math.round(part * 100)} %`;
}
