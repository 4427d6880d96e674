/** Holds the sentence about a write, and the cards of lost writes, against each entry's true story. */
import { lostWriteCards } from "#workbench/app/incidents/cards/lost-write-cards.ts";
import { findLastWrite, findUncommittedWrite } from "#workbench/app/slow-motion/index.ts";
import type { Session } from "#workbench/app/store/index.ts";
import { toldPartitionAt } from "#workbench/app/store/replay-cuts.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type EntryId, commitMs } from "#workbench/core/stream/replicated-log/index.ts";
import { partitionLeaders } from "#workbench/core/stream/partitions/index.ts";
import type { WriteTruth } from "../../truth/judge-write-steps.ts";
import { STEP_MS } from "../simulated-cluster.ts";
import { WARM_UP_MS } from "../views/trace.ts";

/** That the entries from `index` to `last` were committed by `at`, or lost. */
export interface WriteClaim extends EntryId {
  readonly last: number;
  readonly fate: "committed" | "lost";
  readonly at: number;
  readonly leader?: string | undefined;
  readonly tookMs?: number | undefined;
  /** The entry that was committed instead. */
  readonly rival?: EntryId | undefined;
}

/** What the page has to say of writes at `now`. */
export function writeClaims(session: Session, now: number): readonly WriteClaim[] {
  const at = instant(now);
  const history = replicatedLogOf(session);
  const carded = new Set(lostWriteCards(session).map(({ entry }) => entry.term));

  const claims = history
    .lostWrites()
    .filter(({ term }) => carded.has(term))
    .map((lost): WriteClaim => {
      const facts = history.write(lost);
      return { ...lost, fate: "lost", leader: facts?.leader, rival: facts?.lost?.to };
    });

  const { cluster } = session.journal.streamState;
  const told = toldPartitionAt(session, cluster, at);
  const split = told && partitionLeaders(told, cluster);
  const { rival } = (split && findUncommittedWrite(session, at, split)) ?? {};
  if (rival?.isCommitted) {
    const leader = split?.working?.uuid;
    claims.push({ ...rival.entry, last: rival.entry.index, fate: "committed", at: now, leader });
  }

  const { entry } = findLastWrite(session, at) ?? {};
  const facts = entry && history.write(entry);
  const burst = history.lastBurst(at);
  if (!facts || !burst) return claims;

  const tookMs = burst.last === facts.index ? commitMs(facts) : undefined;
  return [...claims, { ...burst, ...entry, fate: "committed", leader: facts.leader, tookMs }];
}

export function isWriteAsTold(claim: WriteClaim, truth: WriteTruth): boolean {
  const { index, last, term, fate, at, leader, tookMs, rival } = claim;
  const winner = truth.wins.get(term)?.winner ?? "";
  const entries = Array.from({ length: last + 1 - index }, (_, n) =>
    truth.of({ index: index + n, term }),
  );
  if (leader !== undefined && leader !== winner) return false;

  if (fate === "lost") {
    const isReplaced = rival === undefined || (truth.of(rival)?.committedAt ?? Infinity) < Infinity;
    return isReplaced && entries.every((entry) => entry?.committedAt === Infinity);
  }

  const [first] = entries;
  const trueMs = (first?.committedAt ?? NaN) - (first?.storedAt.get(winner) ?? NaN);
  return (
    entries.every(
      (entry) => entry !== undefined && entry.committedAt <= WARM_UP_MS + at + STEP_MS,
    ) &&
    (tookMs === undefined || Math.abs(tookMs - trueMs) <= STEP_MS)
  );
}
