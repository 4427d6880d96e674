/** Finds what is wrong in any cluster from the facts of its members. */
import type { Evidence, FailingLink } from "#viewer/core/protocol/index.ts";
import { type ClusterFacts, type MemberFacts, type Symptom, isLeader } from "../cluster-facts.ts";

/** Wait this long before reporting, to ignore normal elections and slow requests. */
export const HOLD_MS = 3_000;
/** A member that was added needs this long to start. */
const JOIN_MS = 5_000;
/** A time by which any normal election is over. NATS's timeouts take up to 9 s. */
const electionMs = ({ program }: ClusterFacts): number => (program === "nats" ? 12_000 : 5_000);

/** All symptoms in one poll. `answered` has the ids of the members that have ever answered us. */
export function symptomsOf(
  facts: ClusterFacts,
  answered: ReadonlySet<string>,
  partitions: readonly Symptom[],
): readonly Symptom[] {
  const { members, symptoms: own = [] } = facts;
  if (noMemberAnswers(facts)) return [...own, noAnswer(members)];

  const explained = explainedIn(facts);
  const apart = new Set(partitions.flatMap((each) => each.members));
  const isSplit = own.some(({ kind }) => kind === "split-brain");
  const split = isSplit ? [] : splitBrain(facts);
  const sides = split.flatMap((each) => each.members);

  const ofMembers = members
    .filter(({ id }) => !explained.has(id) && !sides.includes(id))
    .filter((member) => !apart.has(member.id) || !answers(member))
    .flatMap((member) => troubleOf(member, members, answered.has(member.id)) ?? []);

  return [
    ...own,
    ...(isSplit ? [] : partitions),
    ...ofMembers,
    ...split,
    ...(isSplit || sides.length > 0 ? [] : noMajority(facts)),
  ];
}

export function noMemberAnswers({ members }: ClusterFacts): boolean {
  return members.length > 0 && !members.some(answers);
}

/** The members whose loss has a known cause. */
export function explainedIn({ symptoms = [] }: ClusterFacts): ReadonlySet<string> {
  return new Set(symptoms.filter(explainsLoss).flatMap(({ members }) => members));
}

function explainsLoss({ kind }: Symptom): boolean {
  return kind === "other-cluster" || kind === "certificate" || kind === "disk-full";
}

export function answers({ silent }: MemberFacts): boolean {
  return silent === undefined;
}

function isLost({ condition }: MemberFacts): boolean {
  return condition === "down" || condition === "isolated";
}

export function memberEvidence(member: MemberFacts): Evidence[] {
  const { name, id, settings, silent, leaderless, remark } = member;
  const text = silent ?? leaderless ?? remark;
  return text === undefined ? [] : [{ text, note: settings?.clientUrl ?? (name || id) }];
}

/**
 * The symptom when no member answers. We may be cut off ourselves, so `assessHealth` draws no
 * conclusion from it.
 */
function noAnswer(members: readonly MemberFacts[]): Symptom {
  return {
    kind: "unreachable",
    topic: "all",
    detail: "all",
    members: members.map(({ id }) => id),
    confidence: "proven",
    evidence: members.flatMap(memberEvidence),
    holdMs: HOLD_MS,
  };
}

function troubleOf(
  member: MemberFacts,
  members: readonly MemberFacts[],
  hasAnswered: boolean,
): Symptom | undefined {
  const { id, condition, silent, fault } = member;
  if (member.hasNotJoined !== true && silent === undefined && !isLost(member)) return undefined;

  const common = { members: [id], evidence: memberEvidence(member), confidence: "proven" } as const;
  if (member.hasNotJoined === true && condition !== "running") {
    return { ...common, kind: "not-joined", detail: "listed", holdMs: JOIN_MS };
  }

  const leader = members.find((other) => other !== member && isLeader(other));
  const lost = { ...common, kind: "unreachable", holdMs: HOLD_MS } as const;
  const linkFrom = (from: MemberFacts): FailingLink[] =>
    answers(from) ? [{ from: from.id, to: id }] : [];
  const informants = leader === undefined ? members : [leader];
  if (condition === "down") {
    return { ...lost, detail: fault ?? "down", links: informants.flatMap(linkFrom) };
  }

  if (condition === "isolated") {
    // Without a leader, a member that answers may not be cut off: the silent ones may all be down.
    if (leader === undefined && answers(member) && !members.every(answers)) return undefined;
    // A restarted member briefly seems cut off. A separate key keeps that from rewriting its
    // downtime.
    const own = answers(member) && { key: `cut off ${id}` };
    return { ...lost, ...own, detail: "cut off", links: leader ? linkFrom(leader) : [] };
  }

  if (condition === "running" || isLeader(member)) return undefined;
  if (member.isLostToLeader && leader) {
    return { ...lost, detail: "no reports", others: [leader.id], links: linkFrom(leader) };
  }

  // A member that has never answered may be fine: we may just lack its address or a route to it.
  if (!hasAnswered && (leader !== undefined || fault === undefined)) return undefined;
  return { ...lost, detail: "unanswered", effect: "risk", confidence: "probable" };
}

/** Reports two leaders. It allows an election's time for a deposed leader to step down first. */
function splitBrain(facts: ClusterFacts): readonly Symptom[] {
  const leaders = facts.members.filter((member) => answers(member) && isLeader(member));
  if (leaders.length < 2) return [];

  const evidence = leaders.map(({ name, term }) => ({
    text: `role: leader${term === undefined ? "" : `, term: ${term}`}`,
    note: name,
  }));

  const members = leaders.map(({ id }) => id);
  const isExplained = facts.symptoms?.some(
    ({ kind, members: [id = ""], from = facts.at }) =>
      (kind === "other-cluster" || kind === "forced-cluster") &&
      members.includes(id) &&
      facts.at - from < electionMs(facts),
  );

  const holdMs = isExplained === true ? 0 : electionMs(facts);
  return [{ kind: "split-brain", members, confidence: "proven", evidence, holdMs }];
}

function noMajority(facts: ClusterFacts): readonly Symptom[] {
  const voters = facts.members.filter(({ learner }) => !learner);
  const leaderless = voters.filter((member) => member.leaderless !== undefined);
  const isProven = voters.length > 0 && 2 * voters.filter(isLost).length >= voters.length;
  if (!isProven && (leaderless.length === 0 || facts.members.some(isLeader))) return [];

  const left = voters.filter(answers);
  const unled = voters.filter((member) => isLost(member) || leaderless.includes(member));

  // Enough voters are running, but we can't tell why they elect nobody.
  const isEnough = !isProven && 2 * left.length > voters.length;
  const detail = `no election succeeds, with ${left.length} of ${voters.length} voters running`;

  return [
    {
      kind: "no-majority",
      members: [],
      others: left.map(({ id }) => id),
      // It is only a risk if the other voters, which we may be unable to ask, could have a leader.
      effect: 2 * unled.length >= voters.length ? undefined : "risk",
      detail: isEnough ? detail : undefined,
      confidence: isProven ? "proven" : "probable",
      evidence: [...leaderless, ...voters.filter((member) => !answers(member))].flatMap(
        memberEvidence,
      ),
      holdMs: isProven ? HOLD_MS : electionMs(facts),
    },
  ];
}
