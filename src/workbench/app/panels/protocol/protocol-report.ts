/** The protocol panel as JSON, for bug reports of people who write an exporter. */
import type { AppState } from "../../store/index.ts";

/** Names the source. After a takeover, `url` is the watched exporter and `firstUrl` the opened. */
function sourceOf({ session, takeoverUrl }: AppState): object | undefined {
  const name = session?.name;
  if (name?.type !== "live" || takeoverUrl === undefined) return name;
  return { ...name, url: takeoverUrl, firstUrl: name.url };
}

export function protocolReport(state: AppState, copiedAt: number): string {
  const { counts, session, cluster } = state;
  const { frames, bytes, messages, connections, rate, contradictions, refused } = counts;

  const report = {
    raftglass: "protocol",
    copiedAt: new Date(copiedAt).toISOString(),
    source: sourceOf(state),
    origin: cluster.origin,
    connections,
    frames,
    bytes,
    messages,
    messagesPerSecond: Math.round(rate * 10) / 10,
    refused,
    refusedBy: Object.fromEntries(counts.refusedBy),
    contradictions,
    nodes: cluster.nodes.size,
    eventLog: session && {
      kept: session.eventLog.next - session.eventLog.first,
      received: session.eventLog.next,
      capacity: session.eventLog.capacity,
    },
    lastRefusals: counts.refusals.map(({ number, at, reason, sentence, excerpt }) => ({
      number,
      atMs: at,
      reason,
      sentence,
      excerpt,
    })),
  };

  return JSON.stringify(report, undefined, 2);
}
