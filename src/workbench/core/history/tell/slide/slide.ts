/**
 * Makes all that a step of slow motion shows of the members, from the cut that the step names.
 *
 * For example, a has committed entry 2 with b's copy, and c has stored it too, but a later step will
 * tell that. The cut holds c just before its copy. So c is drawn with the log, the term and the value
 * that it had then, and the clients' table says "committed" because a's commit index covers entry 2.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type Cluster, countVoters } from "#viewer/core/cluster/index.ts";
import type { StepMessage } from "#viewer/core/picture/overlays/index.ts";
import { isLeaderKind, usualKindOf } from "#viewer/core/protocol/index.ts";
import {
  type MemberLog,
  type ReplicatedLogs,
  overlay,
  within,
} from "../../../stream/replicated-log/index.ts";
import { withClientReports } from "./client-reports.ts";
import { closeCut } from "./closed-cut.ts";
import { type ConsistentCut, earliest, latest } from "./consistent-cut.ts";
import type { DrawnMember } from "./drawn-member.ts";
import type { SlideSource } from "./slide-source.ts";

export interface Slide {
  /** The members with their roles, terms, values and requests. */
  readonly cluster: Cluster;
  readonly logs: ReplicatedLogs;
  /** The closed cut, with a position for every member. */
  readonly cut: ConsistentCut;
  /** The instant of the newest position. */
  readonly until: Instant;
}

export function slideAt(cut: ConsistentCut, source: SlideSource): Slide {
  const members = [...closeCut(cut, source).values()];
  const logs = logsOf(members, cut, source);
  const nodes = new Map(
    members.map((member) => [member.node.uuid, withClientReports(member, logs, source)]),
  );

  const { origin, nextOrder } = source.clusters.at(cut.moment.at);
  const counts = countVoters(nodes.values());
  return {
    cluster: { nodes, counts, isDescribed: true, nextOrder, ...(origin && { origin }) },
    logs,
    cut: { ...cut, positions: new Map(members.map(({ node, position }) => [node.uuid, position])) },
    until: instant(Math.max(cut.moment.at, ...members.map(({ position }) => position.at))),
  };
}

/** The logs, with entries on their way only to the members that these messages call. */
export function withSentOnly(
  logs: ReplicatedLogs,
  messages: readonly StepMessage[],
): ReplicatedLogs {
  const members = new Map(logs.members);
  for (const [member, log] of members) {
    const isCalled = messages.some(
      ({ target, details, isLost }) =>
        target === member && !isLost && isLeaderKind(usualKindOf(details) ?? ""),
    );
    if (!isCalled) members.set(member, { ...log, incomingIndex: 0 });
  }
  return { ...logs, members };
}

/** An entry is committed if a drawn commit index covers it, or if it was before every position. */
function logsOf(
  drawn: readonly DrawnMember[],
  { moment }: ConsistentCut,
  source: SlideSource,
): ReplicatedLogs {
  const positions = drawn.map(({ position }) => position);
  const before = source.logsAt(earliest(moment, ...positions)).committed.at(-1)?.last ?? 0;
  const newest = source.logsAt(latest(moment, ...positions));

  const members = new Map<string, MemberLog>();
  for (const { node, log } of drawn) if (log) members.set(node.uuid, log);

  const end = Math.max(
    Math.min(before, ...positions.map(({ mostCommitted = Infinity }) => mostCommitted)),
    ...[...members.values()].map(({ commitIndex = 0 }) => commitIndex),
  );
  const committed = [...members.values()].reduce(
    (known, { runs, commitIndex = 0 }) => overlay(within(runs, 1, commitIndex), known),
    within(newest.committed, 1, end),
  );

  return { ...newest, members, committed };
}
