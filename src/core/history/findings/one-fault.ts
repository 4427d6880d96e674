/**
 * Tells one fault once. Several detectors notice a member that is cut off: first its reports stop,
 * then another exporter shows it on the far side, or shows that it doesn't answer the leader. The
 * first finding then ends only because the witness has changed. So the later finding takes the
 * place of the earlier one, and begins when that began.
 */
import { groupBy } from "../../base/index.ts";
import type { StreamFinding } from "../../problems/index.ts";
import { LINK_MS } from "./unreachable.ts";

/** The next witness needs up to this long to show what the last one did. */
const NEXT_WITNESS_MS = LINK_MS + 1_000;

/** `losses`: the times in which members' reports were missing, whether or not `others` has them. */
export function withoutDuplicateFindings(
  splits: readonly StreamFinding[],
  others: readonly StreamFinding[],
  losses: readonly StreamFinding[],
): readonly StreamFinding[] {
  const lossesOf = groupBy(
    losses.filter(({ until }) => until !== undefined),
    ({ members }) => members[0],
  );
  const continued = new Set<StreamFinding>();
  /** Dates a finding by the losses of these members, if each of them has one that it continues. */
  const backdated = (finding: StreamFinding, members: readonly string[]): StreamFinding => {
    const earlier = members.flatMap(
      (uuid) => lossesOf.get(uuid)?.findLast((loss) => isContinuedBy(loss, finding)) ?? [],
    );
    const last = earlier.toSorted((a, b) => a.from - b.from).at(-1);
    if (last === undefined || earlier.length < members.length) return finding;
    for (const loss of earlier) continued.add(loss);
    return { ...finding, from: last.from, began: last.began };
  };
  const partitions = splits.map((split) => {
    // The exporter that lost them may be on either side.
    const dated = backdated(split, split.members);
    return dated === split ? backdated(split, split.sides?.at(-1) ?? []) : dated;
  });
  /** The exporter that noticed a cut link first may be that of the member that doesn't answer. */
  const backdatedSilence = (silence: StreamFinding): StreamFinding => {
    const dated = backdated(silence, silence.members);
    const mirrored = lossesOf
      .get(silence.others?.[0])
      ?.findLast((loss) => loss.others?.[0] === silence.members[0] && leadsInto(loss, silence));
    if (dated !== silence || mirrored === undefined) return dated;
    continued.add(mirrored);
    return { ...silence, from: mirrored.from, began: mirrored.began };
  };
  const rest = others
    .filter((each) => !splits.some((split) => isPartOf(split, each)))
    .map((each) => (each.detail === "no replies" ? backdatedSilence(each) : each));
  return [...partitions, ...withoutRepeatedLinks(rest.filter((each) => !continued.has(each)))];
}

function isContinuedBy(loss: StreamFinding, later: StreamFinding): boolean {
  // A member that led until it was lost can't have failed to answer its successor since then.
  if (loss.wasLeader === true && later.sides === undefined) return false;
  return leadsInto(loss, later);
}

function leadsInto(loss: StreamFinding, later: StreamFinding): boolean {
  const until = loss.until ?? Infinity;
  return (
    loss.from < later.from &&
    later.from - until <= NEXT_WITNESS_MS &&
    until < (later.until ?? Infinity)
  );
}

/** Whether a finding about one member says what a partition of that time says too. */
function isPartOf(split: StreamFinding, finding: StreamFinding): boolean {
  const {
    kind,
    detail,
    members: [uuid = ""],
    others: [other = ""] = [],
    from,
    until,
  } = finding;
  if (kind !== "unreachable" || detail === "down") return false;
  const isApart = split.members.includes(uuid);
  const isBeyond = split.members.includes(other) && split.sides?.at(-1)?.includes(uuid) === true;
  const overlaps =
    from < (split.until ?? Infinity) &&
    (until === undefined ? split.until === undefined : until > split.from);
  // If a far member's own side loses it later, that is news, whichever exporter is watched.
  const fellOutLater = detail === "no reports" && !isApart && from > split.from + 2 * LINK_MS;
  return (isApart || isBeyond) && overlaps && !fellOutLater;
}

/** Leaves out a leader's cut link if Raft's own messages have shown that the member is out. */
function withoutRepeatedLinks(findings: readonly StreamFinding[]): readonly StreamFinding[] {
  const isLeadersLink = ({ detail, links }: StreamFinding): boolean =>
    detail === "reported" && links !== undefined;
  if (!findings.some(isLeadersLink)) return findings;
  const outages = groupBy(
    findings.filter(({ kind, effect }) => kind === "unreachable" && effect !== "risk"),
    ({ members }) => members[0],
  );
  const isRepeated = ({ members, from, until = Infinity }: StreamFinding): boolean =>
    (outages.get(members[0]) ?? []).some(
      (outage) => outage.from < until && from < (outage.until ?? Infinity),
    );
  return findings.filter((each) => !(isLeadersLink(each) && isRepeated(each)));
}
