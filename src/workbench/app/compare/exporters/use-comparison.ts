/** Compares the clusters of several exporters a few times a second. */
import { useEffect, useMemo, useState } from "react";
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import {
  type ClusterComparison,
  OngoingDifferences,
  compareClusters,
  hasCommonNodes,
} from "#workbench/core/history/tell/compare/index.ts";
import { type OtherExporter, OtherExporters } from "./other-exporters.ts";
import type { Connection, AppState } from "../../store/index.ts";
import { usePage, useAppStore } from "../../ui/page/index.ts";
import { connectionOf } from "../../ui/status/index.ts";

/** At most this many nodes are compared. The rest are only counted. */
const NODES_LIMIT = 100;
const COMPARE_EVERY_MS = 250;

export interface ExporterColumn {
  /** The exporter's URL; empty in the column of the page's own source. */
  readonly url: string;
  readonly exporter: OtherExporter | undefined;
  readonly connection: Connection;
  /** Whether the exporter's reports are current, and are about the page's cluster. */
  readonly isLive: boolean;
  /** Whether the exporter reports another cluster, with no node in common with the page's. */
  readonly isOtherCluster: boolean;
}

export interface ExporterComparison {
  readonly columns: readonly ExporterColumn[];
  readonly nodes: ClusterComparison;
  readonly differences: OngoingDifferences;
  readonly now: Instant;
}

export function useComparison(urls: readonly string[]): ExporterComparison {
  const { store } = usePage();
  const shared = useAppStore(({ session }) => session?.exporters);
  const exporters = useMemo(() => new OtherExporters(shared), [shared]);

  const [comparison, setComparison] = useState<ExporterComparison>(() => ({
    columns: [],
    nodes: compareClusters([], NODES_LIMIT),
    differences: new OngoingDifferences(),
    now: START,
  }));

  const { differences } = comparison;
  useEffect(() => {
    const compare = (): void => setComparison(compareNow(store.getState(), exporters, differences));
    exporters.connectTo(urls);
    compare();
    const timer = window.setInterval(() => {
      if (!document.hidden) compare();
    }, COMPARE_EVERY_MS);
    return () => window.clearInterval(timer);
  }, [store, exporters, differences, urls]);

  useEffect(() => () => exporters.close(), [exporters]);
  return comparison;
}

function compareNow(
  state: AppState,
  { list, watched }: OtherExporters,
  differences: OngoingDifferences,
): ExporterComparison {
  const { session } = state;
  const { cluster } = watched ?? state;
  const own = connectionOf(state, session?.playheadTime() ?? START);

  const columns = [
    columnOf("", undefined, own, false),
    ...list.map((exporter) => {
      const isOtherCluster = !hasCommonNodes(cluster, exporter.cluster);
      return columnOf(exporter.url, exporter, exporter.connection(), isOtherCluster);
    }),
  ];

  const clusters = columns.map(({ isLive, exporter }): Cluster | undefined =>
    isLive ? (exporter?.cluster ?? cluster) : undefined,
  );
  const nodes = compareClusters(clusters, NODES_LIMIT);
  const now = instant(performance.now());
  differences.update(nodes, now);

  return { columns, nodes, differences, now };
}

function columnOf(
  url: string,
  exporter: OtherExporter | undefined,
  connection: Connection,
  isOtherCluster: boolean,
): ExporterColumn {
  const { state, isStale } = connection;
  const isLive = !isStale && !isOtherCluster && (state === "live" || state === "quiet");
  return { url, exporter, connection, isLive, isOtherCluster };
}
