/**
 * Which findings are one fault? Several detectors notice a member that is cut off: first its
 * reports stop, then another exporter shows it on the far side of a partition, or shows that it
 * doesn't answer the leader. The first finding then ends only because better evidence has come. So
 * the later finding replaces the earlier one, and takes over its beginning.
 */
import { groupBy } from "#viewer/core/base/index.ts";
import { LATE_REPORT_MS, REACTION_MS, STAGGER_MS } from "#viewer/core/protocol/index.ts";
import { type StreamFinding, changeBy } from "../../../problems/index.ts";
import { type Absence, LATE_ROLE_MS } from "../../detect/incidents/index.ts";

/** A finding continues an earlier one if it begins at most this long after that one ended. */
const NEXT_FINDING_MS = STAGGER_MS + 1_000;

/** The findings, as the rules so far have left them. */
export interface Faults {
  readonly partitions: readonly StreamFinding[];
  readonly others: readonly StreamFinding[];
}

interface FaultEvidence {
  /** The partitions, as they were found. */
  readonly foundPartitions: readonly StreamFinding[];
  /** The findings that a member's reports were missing. */
  readonly losses: readonly StreamFinding[];
  /** The losses that have ended, by member. */
  readonly lossesOf: ReadonlyMap<string | undefined, readonly StreamFinding[]>;
}

/** A partition began when the reports of one side stopped. The exporter may be on either side. */
export function partitionContinuesLoss(faults: Faults, evidence: FaultEvidence): Faults {
  const continued = new Set<StreamFinding>();
  const partitions = faults.partitions.map((partition) => {
    const dated = backdated(partition, partition.members, evidence, continued);
    return dated === partition
      ? backdated(partition, partition.sides?.at(-1) ?? [], evidence, continued)
      : dated;
  });
  return { partitions, others: faults.others.filter((each) => !continued.has(each)) };
}

/** A partition already says that the members beyond it are out of reach. */
export function partOfPartition(
  { partitions, others }: Faults,
  { foundPartitions }: FaultEvidence,
): Faults {
  return {
    partitions,
    others: others.filter(
      (each) => !foundPartitions.some((partition) => isPartOf(partition, each)),
    ),
  };
}

/**
 * Moves back the beginning of a "no replies" finding. The cut may first have shown as a loss of
 * the member's reports, or as a loss of the leader's reports at that member's exporter.
 */
export function silenceContinuesLoss(
  { partitions, others }: Faults,
  evidence: FaultEvidence,
): Faults {
  const continued = new Set<StreamFinding>();
  const backdatedSilence = (silence: StreamFinding): StreamFinding => {
    const dated = backdated(silence, silence.members, evidence, continued);
    const mirrored = evidence.lossesOf
      .get(silence.others?.[0])
      ?.findLast((loss) => loss.others?.[0] === silence.members[0] && leadsInto(loss, silence));
    if (dated !== silence || mirrored === undefined) return dated;
    continued.add(mirrored);
    return { ...silence, from: mirrored.from, began: mirrored.began };
  };

  const all = others.map((each) => (each.detail === "no replies" ? backdatedSilence(each) : each));
  return { partitions, others: all.filter((each) => !continued.has(each)) };
}

/** A follower that can't call its leader first shows it as unreachable, until its calls are heard. */
export function oneWayContinuesLoss(
  { partitions, others }: Faults,
  { lossesOf }: FaultEvidence,
): Faults {
  const continued = new Set<StreamFinding>();
  const all = others.map((each) => {
    if (each.kind !== "cannot-forward") return each;
    const loss = lossesOf
      .get(each.others?.[0])
      ?.findLast(({ until = Infinity }) => Math.abs(each.from - until) <= 2 * NEXT_FINDING_MS);
    if (loss === undefined) return each;

    continued.add(loss);
    return loss.from < each.from ? { ...each, from: loss.from, began: changeBy(loss.from) } : each;
  });
  return { partitions, others: all.filter((each) => !continued.has(each)) };
}

/**
 * Drops the finding that a leader's link to a member is cut, if Raft's own messages show that
 * member as unreachable at the same time.
 */
export function repeatedLink({ partitions, others }: Faults): Faults {
  const isLeadersLink = ({ detail, links }: StreamFinding): boolean =>
    detail === "reported" && links !== undefined;
  if (!others.some(isLeadersLink)) return { partitions, others };

  const outages = groupBy(
    others.filter(({ kind, effect }) => kind === "unreachable" && effect !== "risk"),
    ({ members }) => members[0],
  );

  const isRepeated = ({ members, from, until = Infinity }: StreamFinding): boolean =>
    (outages.get(members[0]) ?? []).some(
      (outage) => outage.from < until && from < (outage.until ?? Infinity),
    );

  return {
    partitions,
    others: others.filter((each) => !(isLeadersLink(each) && isRepeated(each))),
  };
}

/**
 * A member can't answer its leader over a link that the source has cut. The cut tells that silence,
 * and costs a vote while the silence lasts. Only what outlasts the cut is a finding of its own.
 */
export function silenceOverCutLink({ partitions, others }: Faults): Faults {
  const cuts = others.filter(({ isReportedCut }) => isReportedCut);
  if (cuts.length === 0) return { partitions, others };

  const told = new Map<StreamFinding, StreamFinding | undefined>();
  for (const silence of others.filter(({ detail }) => detail === "no replies")) {
    let rest: StreamFinding | undefined = silence;
    for (const cut of cuts) {
      if (rest === undefined || !isSilencedBy(cut, rest)) continue;
      if (cut.until === undefined && rest.until === undefined) {
        told.set(cut, { ...rest, detail: "cut off", from: cut.from, began: cut.began });
      }
      rest = partAfter(cut, rest);
    }
    told.set(silence, rest);
  }

  return {
    partitions,
    others: others.flatMap((each) => (told.has(each) ? (told.get(each) ?? []) : each)),
  };
}

function partAfter(
  { until: healedAt = Infinity }: StreamFinding,
  silence: StreamFinding,
): StreamFinding | undefined {
  if ((silence.until ?? Infinity) <= healedAt + NEXT_FINDING_MS) return undefined;
  return { ...silence, from: healedAt, began: changeBy(healedAt) };
}

function isSilencedBy(cut: StreamFinding, silence: StreamFinding): boolean {
  const { members, others = [], from, until = Infinity } = silence;
  if (until <= cut.from) return false;
  const isDuring = cut.from - NEXT_FINDING_MS < from && from < (cut.until ?? Infinity);
  const isEnd = (uuid: string): boolean => uuid === cut.members[0] || uuid === cut.others?.[0];
  return isDuring && [...members, ...others].every(isEnd);
}

/** A leader whose followers are back in reach, but don't answer it, still lacks the same majority. */
export function sameLackOfMajority({ partitions, others }: Faults): Faults {
  const lacks = others
    .filter(({ kind }) => kind === "no-majority")
    .toSorted((a, b) => a.from - b.from);
  const joined = new Map<StreamFinding, readonly StreamFinding[]>();
  for (const [index, lack] of lacks.entries()) {
    const before = lacks[index - 1];
    if (before?.detail !== "out of reach" || lack.detail !== "unanswered") continue;
    const isNext = Math.abs(lack.from - (before.until ?? Infinity)) < NEXT_FINDING_MS;
    if (isNext && before.others?.[0] === lack.others?.[0]) {
      joined.set(before, []).set(lack, [{ ...lack, from: before.from, began: before.began }]);
    }
  }

  return { partitions, others: others.flatMap((each) => joined.get(each) ?? each) };
}

/** Reports come one by one, so a silence that shows only for a moment may never have been. */
export function fleetingSilence({ partitions, others }: Faults): Faults {
  return { partitions, others: others.filter((each) => !isFleeting(each)) };
}

function isFleeting({ detail, from, until = Infinity }: StreamFinding): boolean {
  return (detail === "no replies" || detail === "unanswered") && until - from < LATE_REPORT_MS;
}

/** A replaced leader lacks its majority also while its successor leads, and it is not judged. */
export function resumedLack(findings: readonly StreamFinding[]): readonly StreamFinding[] {
  const joined: StreamFinding[] = [];
  for (const finding of findings) {
    const isSameLack = ({ kind, term }: StreamFinding): boolean =>
      kind === finding.kind && term === finding.term;
    const index = finding.isResumed ? joined.findLastIndex(isSameLack) : -1;
    const first = joined[index];
    if (first === undefined) {
      joined.push(finding);
    } else {
      joined[index] = { ...finding, from: first.from, began: first.began };
    }
  }

  return joined;
}

/** A death that is dated by the member's last message tells the silence before its report too. */
export function silenceOfTheDead(
  findings: readonly StreamFinding[],
  absences: readonly Absence[],
): readonly StreamFinding[] {
  const isTold = ({ detail, members, from, until = Infinity }: StreamFinding): boolean =>
    detail === "no replies" &&
    absences.some(
      ({ uuid, how, begin, end = Infinity }) =>
        uuid === members[0] &&
        (how === "down" || how === "out of reach") &&
        begin <= from &&
        until <= end,
    );
  return findings.filter((each) => !isTold(each));
}

/** A member that was restarted may be heard a moment before its first report. That is no problem. */
export function heardWhileStarting(
  findings: readonly StreamFinding[],
  absences: readonly Absence[],
): readonly StreamFinding[] {
  return findings.filter((each) => !isStarting(each, absences));
}

function isStarting(finding: StreamFinding, absences: readonly Absence[]): boolean {
  const { detail, members, from, until = Infinity } = finding;
  if (detail !== "no reports" || until - from >= LATE_ROLE_MS) return false;
  return absences.some(
    ({ uuid, how, end }) => uuid === members[0] && how === "down" && end === from,
  );
}

/**
 * Moves a finding's beginning back to when the reports of these members stopped, if it continues
 * such a loss for each of them. It adds those losses to `continued`.
 */
function backdated(
  finding: StreamFinding,
  members: readonly string[],
  { foundPartitions, losses, lossesOf }: FaultEvidence,
  continued: Set<StreamFinding>,
): StreamFinding {
  const earlier = members.flatMap(
    (uuid) =>
      lossesOf
        .get(uuid)
        ?.findLast((loss) => !continued.has(loss) && isContinuedBy(loss, finding)) ?? [],
  );
  const last = earlier.toSorted((a, b) => a.from - b.from).at(-1);
  if (last === undefined || earlier.length < members.length) return finding;

  // If somebody else came back in the meantime, the sides were others until then.
  const isContrary = ({ members: [uuid = ""], until = Infinity }: StreamFinding): boolean =>
    !members.includes(uuid) && last.from + STAGGER_MS < until && until <= finding.from;
  const contraryAt = finding.sides && losses.findLast(isContrary)?.until;
  if (contraryAt !== undefined) {
    return { ...finding, from: contraryAt, began: changeBy(contraryAt) };
  }

  if (foundPartitions.some(({ until = Infinity }) => last.from < until && until <= finding.from)) {
    return finding;
  }

  // A viewer soon hears of the far side of a partition. Members that it long missed may have been
  // frozen, unless that time is from a past, in which it had yet to ask them.
  const wasLongMissed = last.ended === undefined && finding.from - last.from > REACTION_MS;
  if (finding.sides !== undefined && wasLongMissed) {
    return { ...finding, began: changeBy(finding.from) };
  }

  for (const loss of earlier) continued.add(loss);
  return { ...finding, from: last.from, began: last.began };
}

/** Whether `later` is the same failure as `loss`, the finding that a member's reports stopped. */
function isContinuedBy(loss: StreamFinding, later: StreamFinding): boolean {
  if (later.sides !== undefined) return leadsInto(loss, later);

  // A "no replies" finding can't date from before the election of the leader that it names.
  const hasSameLeader = loss.ledBy?.includes(later.others?.[0] ?? "") ?? true;
  return loss.wasLeader !== true && hasSameLeader && leadsInto(loss, later);
}

function leadsInto(loss: StreamFinding, later: StreamFinding): boolean {
  const until = loss.until ?? Infinity;
  return (
    loss.from < later.from &&
    later.from - until <= NEXT_FINDING_MS &&
    until < (later.until ?? Infinity)
  );
}

/** Whether a finding about one member only repeats what a partition at the same time says. */
function isPartOf(partition: StreamFinding, finding: StreamFinding): boolean {
  const {
    kind,
    detail,
    members: [uuid = ""],
    others: [other = ""] = [],
    from,
    until,
  } = finding;
  if (kind !== "unreachable" || detail === "down" || detail === "frozen") return false;

  const isApart = partition.members.includes(uuid);
  const isBeyond =
    partition.members.includes(other) && partition.sides?.at(-1)?.includes(uuid) === true;
  const overlaps =
    from < (partition.until ?? Infinity) &&
    (until === undefined ? partition.until === undefined : until > partition.from);

  // Keep the finding if a member of the largest side stops reporting well before or after the
  // partition began. That is another failure, whichever exporter is watched.
  const isAtOtherTime =
    from < partition.from - STAGGER_MS || from > partition.from + 2 * STAGGER_MS;
  const isOtherFailure = detail === "no reports" && !isApart && isAtOtherTime;
  const endedInIt =
    detail === "no replies" &&
    from < partition.from - STAGGER_MS &&
    (until ?? Infinity) < partition.from + STAGGER_MS;

  return (isApart || isBeyond) && overlaps && !isOtherFailure && !endedInIt;
}
