/** The relay's metrics in Prometheus' text format, version 0.0.4. */
import { PACKET_FORMAT, SSE_FORMAT, PLAIN_FORMAT } from "./stream-format.ts";
import type { RelayFeed } from "./feed.ts";
import type { RelayHub } from "./relay-hub.ts";
import type { RelaySource } from "./upstreams.ts";

/** The labels between the braces, and the value. */
type MetricSample = readonly [labels: string, value: number];

const QUANTILES = [0.5, 0.99, 1];

export function metricsText(state: RelayState): string {
  return `${[...viewerMetrics(state), ...upstreamMetrics(state)].join("\n")}\n`;
}

function viewerMetrics({ hub }: RelayState): readonly string[] {
  const { joined, dropped, slow, cut } = hub.counts;
  const lags = hub.lags();
  const seconds = quantiles(lags.map(({ milliseconds }) => milliseconds / 1_000));
  const bytes = quantiles(lags.map((lag) => lag.bytes));
  const viewers = [PLAIN_FORMAT, PACKET_FORMAT, SSE_FORMAT].map(
    (format) => [`protocol="${format.name}"`, hub.viewersOf(format)] as const,
  );
  const waiting =
    "Age of the oldest frame a viewer is waiting for: median, 99th percentile, maximum.";
  return [
    metric("gauge", "viewers", "Viewers connected.", viewers),
    counter("viewers_joined_total", "Viewers that have connected since the start.", joined),
    metric("gauge", "lag_seconds", waiting, seconds),
    metric("gauge", "lag_bytes", "Bytes not yet sent to a viewer.", bytes),
    counter("dropped_events_total", "Events that were skipped for slow viewers.", dropped),
    counter("viewers_slow_total", "How often a viewer fell too far behind.", slow),
    counter("viewers_cut_total", "Viewers disconnected because they stopped reading.", cut),
  ];
}

function upstreamMetrics({ hub, upstream, feed }: RelayState): readonly string[] {
  const { frames, bytes } = hub.counts;
  const reconnects = Math.max(0, upstream.connections - 1);
  const age = (upstream.lastFrameAge() ?? NaN) / 1_000;
  const refused = feed.refusedCount + upstream.binaryFrames + upstream.longFrames;
  return [
    gauge("upstream_connected", "1 while the exporter is connected.", upstream.isOpen ? 1 : 0),
    counter(
      "upstream_reconnects_total",
      "Connections to the exporter after the first.",
      reconnects,
    ),
    gauge("upstream_age_seconds", "Time since the last frame; NaN before the first.", age),
    counter("upstream_frames_total", "Frames received from the exporter.", frames),
    counter("upstream_bytes_total", "Bytes received from the exporter.", bytes),
    counter("upstream_refused_total", "Messages and frames that were not understood.", refused),
  ];
}

function counter(name: string, help: string, value: number): string {
  return metric("counter", name, help, [["", value]]);
}

function gauge(name: string, help: string, value: number): string {
  return metric("gauge", name, help, [["", value]]);
}

function quantiles(values: readonly number[]): readonly MetricSample[] {
  const sorted = values.toSorted((a, b) => a - b);
  return QUANTILES.map((share) => {
    const index = Math.max(0, Math.ceil(sorted.length * share) - 1);
    return [`quantile="${share}"`, sorted[index] ?? 0] as const;
  });
}

function metric(
  type: "counter" | "gauge",
  name: string,
  help: string,
  samples: readonly MetricSample[],
): string {
  const full = `raftglass_relay_${name}`;
  const lines = samples.map(
    ([labels, value]) => `${full}${labels === "" ? "" : `{${labels}}`} ${value}`,
  );
  return [`# HELP ${full} ${help}`, `# TYPE ${full} ${type}`, ...lines].join("\n");
}

/** The parts of a running relay. */
export interface RelayState {
  readonly feed: RelayFeed;
  readonly hub: RelayHub;
  readonly upstream: RelaySource;
}
