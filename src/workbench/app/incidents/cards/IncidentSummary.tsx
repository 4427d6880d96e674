/** The statistics that appear when “Leaders and elections” is unfolded. */
import { type Duration, formatDuration } from "#viewer/core/base/index.ts";
import type { SummaryFigures } from "#workbench/core/history/tell/figures/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { Observed, Tile } from "../../ui/controls/index.ts";
import { incidentsText } from "../incidents.text.ts";
import { TrafficShares } from "./TrafficShares.tsx";
import "./figures.css";

const { figures: text } = incidentsText;

/** The hourly rate is shown only after this much time. Before that it would be meaningless. */
const HOURLY_AFTER_MS = 60_000;

/** Figures of all incidents up to the playhead: time without a leader, time as leader, traffic. */
export function IncidentSummary(props: {
  figures: SummaryFigures;
  eventLog: EventLog;
  cluster: Cluster;
  isSettled: boolean;
}) {
  const { eventLog, cluster, isSettled } = props;
  const { incidents, leadership, ledPart, isUnknown } = props.figures;
  const { leaderless, elections, watched } = incidents;
  const isHourly = !isUnknown && watched >= HOURLY_AFTER_MS;
  const longest = leaderless.total === 0 ? undefined : leaderless.longest;
  const hasTotal = leaderless.total > 0 || ledPart !== undefined;

  return (
    <section className="section" aria-label={text.name} aria-busy={!isSettled}>
      <h2>
        {text.leaderless} <Observed />
      </h2>
      <dl className="tiles">
        <Tile title={text.total}>{hasTotal ? durationText(leaderless.total) : text.notKnown}</Tile>
        <Tile title={text.longest}>{durationText(longest)}</Tile>
        <Tile title={text.median}>{durationText(leaderless.median)}</Tile>
      </dl>
      <h2>
        {text.leadership} <Observed />
      </h2>
      <dl className="tiles">
        <Tile title={text.longest}>{durationText(leadership.longest)}</Tile>
        <Tile title={text.median}>{durationText(leadership.median)}</Tile>
        <Tile title={text.changesPerHour}>
          {isHourly ? Math.round(leadership.changesPerHour) : "–"}
        </Tile>
      </dl>
      <p className="hint">
        {!isUnknown && ledPart === undefined && text.onlySeen}
        {isUnknown ? text.nothingKnown : text.counts(elections, leadership.changes, watched)}
        {!isUnknown && !isHourly && text.hourlyLater}
      </p>
      <TrafficShares eventLog={eventLog} cluster={cluster} />
    </section>
  );
}

function durationText(span: Duration | undefined): string {
  return span === undefined ? "–" : formatDuration(span);
}
