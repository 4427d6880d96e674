/** For tests: everything that a viewer sees of a session at an instant, as comparable data. */
import { type Instant, memoizeWeak } from "#viewer/core/base/index.ts";
import { incidentFigures, plotDataOf } from "#workbench/core/history/tell/figures/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import { INITIAL_CAMERA, createSceneComposer } from "#viewer/core/picture/scene/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import type { AppStore } from "#workbench/app/store/index.ts";
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { connectionOf } from "#workbench/app/ui/status/index.ts";

/** Summarises the picture; one composer for all calls, as in the page, must not change it. */
export function createPictureSummary(eventLog: EventLog) {
  const compose = createSceneComposer(eventLog);
  return (store: AppStore, at: Instant, reducedMotion = false) => {
    const state = store.getState();
    const { cluster } = state;

    // As the session controller does.
    const greyed = connectionOf(state, at).isStale;
    const layout = createLayout();
    layout.sync(cluster);

    const { scene } = compose({
      cluster,
      layout,
      at,
      camera: INITIAL_CAMERA,
      size: { width: 800, height: 600 },
      theme: "dark",
      greyed,
      selected: undefined,
      hovered: undefined,
      hiddenKinds: new Set(),
      reducedMotion,
      isPaused: true,
    });

    const { packets, edges, nodes, sweeps, departures } = scene;
    const rows = (count: number, read: (i: number) => unknown): unknown[] =>
      Array.from({ length: count }, (_, i) => read(i));

    return {
      packets: rows(packets.count, (i) => [
        scene.kindName(packets.kind[i] ?? 0),
        packets.x[i]?.toFixed(2),
        packets.y[i]?.toFixed(2),
      ]),
      // The order in which links appeared does not matter.
      edges: rows(edges.count, (i) => [
        [edges.from[i] ?? 0, edges.to[i] ?? 0].toSorted((a, b) => a - b),
        edges.level[i],
        edges.flow[i],
      ]).toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)),
      nodes: rows(nodes.count, (i) => [nodes.name[i], nodes.status[i], nodes.flags[i]]),
      moments: [...sweeps, ...departures].map(({ age }) => age.toFixed(3)).toSorted(),
    };
  };
}

const eventLogHistory = memoizeWeak((eventLog: EventLog) => new EventLogHistory(eventLog));

/** More kinds than any test uses. */
const KINDS_PLOTTED = 20;

/** Every figure that the page shows at an instant, except the rate, which is an average. */
export function summarizeFigures(store: AppStore, eventLog: EventLog, at: Instant) {
  const { traffic, uuids, kinds } = eventLog;
  const named = (counts: readonly number[], textOf: (id: number) => string) =>
    counts.flatMap((count, id) => (count > 0 ? [[textOf(id), count]] : [])).toSorted(byText);
  const { edges } = traffic;

  const {
    cluster,
    counts,
    status,
    lastFrameAt,
    openedAt,
    lastMessageAt,
    usualInterval,
    tableCluster,
    version,
  } = store.getState();

  const { rate: _, ...counted } = counts;
  // Cached for each event log, as in the page: read on, or again after a cut.
  const { incidents, from, leaderships, series } = eventLogHistory(eventLog).read(
    { cluster, until: version },
    at,
  );

  return {
    observed: {
      cluster,
      listed: tableCluster,
      counted,
      status,
      lastFrameAt,
      openedAt,
      lastMessageAt,
      usualInterval,
    },
    version,
    records: eventLog.next,
    lastAt: eventLog.lastAt,
    byKind: named(traffic.byKind, (id) => kinds.textOf(id)),
    sent: named(traffic.sent, (id) => uuids.textOf(id)),
    received: named(traffic.received, (id) => uuids.textOf(id)),
    edges: edges.count
      .flatMap((count, edge) => {
        const ends = [edges.source[edge], edges.target[edge]].map((id) => uuids.textOf(id ?? 0));
        return count > 0 ? [[ends.join(" → "), count, edges.lastAt[edge]]] : [];
      })
      .toSorted(byText),
    incidents,
    figures: incidentFigures(incidents, from, at),
    leaderships,
    plots: plotDataOf(series, from, at, KINDS_PLOTTED),
  };
}

function byText(a: readonly unknown[], b: readonly unknown[]): number {
  return String(a[0]) < String(b[0]) ? -1 : 1;
}
