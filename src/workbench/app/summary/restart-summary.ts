/** Tells of a member that has just restarted, while the leader has yet to confirm that it follows. */
import { compareNames, plural } from "#viewer/core/base/index.ts";
import { namesText } from "#workbench/core/history/detect/incidents/index.ts";
import type { Situation } from "#workbench/core/stream/analysis/index.ts";
import { DISAGREEMENT } from "#workbench/core/stream/merge/index.ts";
import { followsLeader } from "#viewer/core/protocol/index.ts";
import type { AppState } from "../store/index.ts";
import { shortLabel } from "../ui/controls/index.ts";
import { FRESH_MS } from "./reading-time.ts";
import { findRestarts } from "./recent-past.ts";
import { type SummarySentence, sentences } from "./summary.text.ts";
import { missingClauses } from "./working-summary.ts";

/**
 * “a has restarted in term 1, and waits for the leader.” It takes the place of the words about
 * unconfirmed health, so it is undefined unless the restart is all that they are about.
 */
export function describeRestart(
  { session, cluster }: AppState,
  situation: Situation,
): SummarySentence | undefined {
  const { at: now, isInDoubt, missing } = situation;
  if (session === undefined || !isInDoubt || situation.kind !== "led") return undefined;

  const restarts = findRestarts(session, now - FRESH_MS, now).filter(({ uuid }) => {
    const node = cluster.nodes.get(uuid);
    return followsLeader(node?.role) && !node.isInactive;
  });
  const uuids = restarts.map(({ uuid }) => uuid);

  const doubt = session.findings?.detectors.replication.doubts.shownAt(now);
  const doubted = doubt ? (doubt.silent?.members ?? [doubt.member]) : [];
  const isExplained =
    doubted.every((uuid) => uuids.includes(uuid)) &&
    (doubt === undefined || doubt.reason === "unanswered" || doubt.reason === "uncalled") &&
    (cluster.origin?.doubt ?? DISAGREEMENT) === DISAGREEMENT;
  if (uuids.length === 0 || !isExplained) return undefined;

  const who = namesText(uuids.map((uuid) => shortLabel(cluster, uuid)).toSorted(compareNames));
  const [term, otherTerm] = new Set(restarts.map((each) => each.term));
  const inTerm = otherTerm === undefined ? ` in term ${term}` : "";
  const lead = `${who} ${plural(uuids.length, "has", "have")} restarted${inTerm}`;

  // The leader's first call brings its term and its commit index.
  const isWaiting = restarts.every((restart) => {
    const { raft } = cluster.nodes.get(restart.uuid) ?? {};
    return raft?.commitIndex === 0 && raft.term === restart.term;
  });
  const waits = isWaiting ? `and ${plural(uuids.length, "waits", "wait")} for the leader` : "";
  return {
    lead: `${lead}${isWaiting ? "," : "."}`,
    rest: sentences(waits, ...missingClauses(situation, missing)),
    ...(missing.length > 0 && { claims: { missing } }),
  };
}
