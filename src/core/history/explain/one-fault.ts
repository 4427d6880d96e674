/**
 * Merges the findings that describe the same failure. Several detectors notice a member that is cut
 * off: first its reports stop, then another exporter shows it on the far side of a partition, or
 * shows that it doesn't answer the leader. The first finding then ends only because better evidence
 * has come. So the later finding replaces the earlier one, and takes over its beginning.
 */
import { groupBy } from "../../base/index.ts";
import { type StreamFinding, changeBy } from "../../problems/index.ts";
import { LINK_MS } from "../detect/findings/unreachable.ts";

/** A finding continues an earlier one if it begins at most this long after that one ended. */
const NEXT_WITNESS_MS = LINK_MS + 1_000;
/** The reports of one change arrive within this time. */
const MOMENT_MS = 1_000;

/**
 * Returns the partitions (`splits`) and the `others`, with each failure only once. `losses` are the
 * findings that a member's reports were missing. They may date the other findings, whether or not
 * `others` includes them.
 */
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
  /**
   * Moves a finding's beginning back to when the reports of these members stopped, if it continues
   * such a loss for each of them.
   */
  const backdated = (finding: StreamFinding, members: readonly string[]): StreamFinding => {
    const earlier = members.flatMap(
      (uuid) => lossesOf.get(uuid)?.findLast((loss) => isContinuedBy(loss, finding)) ?? [],
    );
    const last = earlier.toSorted((a, b) => a.from - b.from).at(-1);
    if (last === undefined || earlier.length < members.length) return finding;
    // If somebody else came back in the meantime, the sides were others until then.
    const isContrary = ({ members: [uuid = ""], until = Infinity }: StreamFinding): boolean =>
      !members.includes(uuid) && last.from + LINK_MS < until && until <= finding.from;
    const contraryAt = finding.sides && losses.findLast(isContrary)?.until;
    if (contraryAt !== undefined)
      return { ...finding, from: contraryAt, began: changeBy(contraryAt) };
    if (splits.some(({ until = Infinity }) => last.from < until && until <= finding.from))
      return finding;
    for (const loss of earlier) continued.add(loss);
    return { ...finding, from: last.from, began: last.began };
  };
  const partitions = splits.map((split) => {
    // Try the members of both sides, since the exporter that lost reports may be on either.
    const dated = backdated(split, split.members);
    return dated === split ? backdated(split, split.sides?.at(-1) ?? []) : dated;
  });
  /**
   * Moves back the beginning of a "no replies" finding. The cut may first have shown as a loss of
   * the member's reports, or as a loss of the leader's reports at that member's exporter.
   */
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
  const distinct = withoutRepeatedLinks(rest.filter((each) => !continued.has(each)));
  return [...partitions, ...withLacksJoined(distinct).filter((each) => !isFleeting(each))];
}

/** Reports come one by one, so a silence that shows only for a moment may never have been. */
function isFleeting({ detail, from, until = Infinity }: StreamFinding): boolean {
  return (detail === "no replies" || detail === "unanswered") && until - from < MOMENT_MS;
}

/** A leader whose followers are back in reach, but don't answer it, still lacks the same majority. */
function withLacksJoined(findings: readonly StreamFinding[]): readonly StreamFinding[] {
  const lacks = findings
    .filter(({ kind }) => kind === "no-majority")
    .toSorted((a, b) => a.from - b.from);
  const joined = new Map<StreamFinding, readonly StreamFinding[]>();
  for (const [index, lack] of lacks.entries()) {
    const before = lacks[index - 1];
    if (before?.detail !== "out of reach" || lack.detail !== "unanswered") continue;
    const isNext = Math.abs(lack.from - (before.until ?? Infinity)) < NEXT_WITNESS_MS;
    if (isNext && before.others?.[0] === lack.others?.[0])
      joined.set(before, []).set(lack, [{ ...lack, from: before.from, began: before.began }]);
  }
  return findings.flatMap((each) => joined.get(each) ?? each);
}

/** Whether `later` is the same failure as `loss`, the finding that a member's reports stopped. */
function isContinuedBy(loss: StreamFinding, later: StreamFinding): boolean {
  // If the lost member was the leader, only a partition continues the loss. A "no replies" finding
  // can't date from then, because there was no other leader to reply to until one was elected.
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

/** Whether a finding about one member only repeats what a partition at the same time says. */
function isPartOf(split: StreamFinding, finding: StreamFinding): boolean {
  const {
    kind,
    detail,
    members: [uuid = ""],
    others: [other = ""] = [],
    from,
    until,
  } = finding;
  if (kind !== "unreachable" || detail === "down" || detail === "frozen") return false;
  const isApart = split.members.includes(uuid);
  const isBeyond = split.members.includes(other) && split.sides?.at(-1)?.includes(uuid) === true;
  const overlaps =
    from < (split.until ?? Infinity) &&
    (until === undefined ? split.until === undefined : until > split.from);
  // Keep the finding if a member of the largest side stops reporting well after the partition
  // began. That is a new failure, whichever exporter is watched.
  const fellOutLater = detail === "no reports" && !isApart && from > split.from + 2 * LINK_MS;
  const endedInIt =
    detail === "no replies" &&
    from < split.from - LINK_MS &&
    (until ?? Infinity) < split.from + LINK_MS;
  return (isApart || isBeyond) && overlaps && !fellOutLater && !endedInIt;
}

/**
 * Drops the finding that a leader's link to a member is cut, if Raft's own messages show that
 * member as unreachable at the same time.
 */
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
