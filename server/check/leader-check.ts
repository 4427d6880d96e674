/** Detects two leaders at the same time, and counts how often leadership changed. */
import { type Instant, since } from "../../src/core/base/index.ts";
import { formatDuration } from "../../src/core/stream/analysis/index.ts";
import { type ClusterNode, nameOf } from "../../src/core/stream/cluster/index.ts";
import type { Findings } from "./findings.ts";

export interface LeaderCheck {
  /** The nodes that lead now, by uuid. */
  readonly update: (at: Instant, leading: ReadonlyMap<string, ClusterNode>) => void;
  /** A node reported that it leads in that term. */
  readonly recordTerm: (node: ClusterNode, term: number) => void;
  /** A node reported that it does not lead. */
  readonly onOtherRole: (uuid: string) => void;
  readonly onConnectionLost: (at: Instant) => void;
  /** A node sent a message that only leaders send. */
  readonly onLeaderMessage: (uuid: string, term: number | undefined) => void;
  /** Another cluster begins, whose terms count from 0. */
  readonly onNewCluster: () => void;
  /** The stream ended. */
  readonly end: (at: Instant) => void;
  /** How often a node became leader, the first included; by messages if no role says it. */
  readonly leaderCount: number;
}

/** When leadership moves, the new leader may be reported before the old one steps down. */
const HAND_OVER_MS = 100;

export function createLeaderCheck(findings: Findings): LeaderCheck {
  const termOf = new Map<string, number>();
  let known: ReadonlySet<string> = new Set();
  /** Led when the connection was lost. Nothing says that they stopped since. */
  let before: ReadonlySet<string> = new Set();
  let elected = 0;
  /** By uuid: the term in which it was counted last, by its role and by its messages. */
  const counted = new Map<string, number | undefined>();
  const sentIn = new Map<string, number>();
  let senders = 0;
  let both: { readonly at: Instant; readonly nodes: readonly ClusterNode[] } | undefined;

  const close = (at: Instant): void => {
    if (both === undefined) return;
    const { at: from, nodes } = both;
    both = undefined;
    const span = since(from, at);
    if (span < HAND_OVER_MS) return;
    const names = nodes.slice(0, 5).map(nameOf).join(" and ");
    const terms = new Set(nodes.map(({ uuid }) => termOf.get(uuid)));
    const allowed = terms.size === nodes.length && !terms.has(undefined);
    const why = allowed ? ", in different terms: the older does not know yet" : "";
    findings.add({
      level: allowed ? "noted" : "wrong",
      kind: "two-leaders",
      at: from,
      sentence: `${names} lead at once, for ${formatDuration(span)}${why}.`,
      nodes: nodes.map(({ uuid }) => uuid),
    });
  };
  const forget = (uuid: string): void => {
    if (before.has(uuid)) before = new Set([...before].filter((other) => other !== uuid));
  };
  return {
    update(at, leading) {
      for (const [uuid, { raft }] of leading) {
        if (known.has(uuid)) continue;
        // A leader that was paused or out of reach comes back without an election.
        const isBack = raft?.term !== undefined && counted.get(uuid) === raft.term;
        if (!before.has(uuid) && !isBack) elected += 1;
        counted.set(uuid, raft?.term);
        before = new Set();
      }
      known = new Set(leading.keys());
      if (leading.size < 2) close(at);
      else both ??= { at, nodes: [...leading.values()] };
    },
    recordTerm(node, term) {
      // In another term it was elected again.
      if (termOf.has(node.uuid) && termOf.get(node.uuid) !== term) forget(node.uuid);
      termOf.set(node.uuid, term);
    },
    onOtherRole: forget,
    onConnectionLost(at) {
      close(at);
      if (known.size > 0) before = known;
      known = new Set();
    },
    onLeaderMessage(uuid, term = 0) {
      if (term <= (sentIn.get(uuid) ?? -1)) return;
      sentIn.set(uuid, term);
      senders += 1;
    },
    onNewCluster() {
      counted.clear();
      sentIn.clear();
    },
    end: close,
    get leaderCount() {
      return elected > 0 ? elected : senders;
    },
  };
}
