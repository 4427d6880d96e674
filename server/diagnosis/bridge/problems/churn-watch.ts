/** Detects leader churn. It leaves out handovers and crashes, which polls show only indirectly. */
import { Churn } from "#workbench/core/history/detect/findings/index.ts";
import { HANDOVER_MS } from "#workbench/core/history/explain/index.ts";
import { type ClusterFacts, type MemberFacts, type Symptom, isLeader } from "../cluster-facts.ts";
import { answers } from "./symptoms.ts";

/** Within this time, a leader that has handed over either follows its successor or stops. */
const FOLLOWS_MS = 1_000;

interface LeaderChange {
  readonly at: number;
  readonly before: MemberFacts;
  readonly after: MemberFacts;
}

export function createChurnWatch(): (facts: ClusterFacts) => readonly Symptom[] {
  let last: MemberFacts | undefined;
  let lostAt: number | undefined;

  /** A leader change that is not counted yet, because it was quick enough to be a handover. */
  let quick: LeaderChange | undefined;
  let recent: readonly LeaderChange[] = [];
  let hasStopped = false;
  const churn = new Churn();

  const count = (change: LeaderChange): void => {
    recent = [...recent.slice(-1), change];
    churn.add({ begin: change.at, uuid: change.after.id, former: change.before.id });
  };

  const follow = ({ at, members }: ClusterFacts): void => {
    const [leader] = members.filter(isLeader).toSorted((a, b) => (b.term ?? 0) - (a.term ?? 0));
    const isSame = leader?.id === last?.id;
    const former = members.find(({ id }) => id === last?.id);
    hasStopped ||= former === undefined || former.fault === "refused";

    // Count a silent leader as lost at once, although the others name it until they time out.
    if (leader === undefined || (isSame && last?.silent === undefined && !answers(leader))) {
      lostAt ??= at;
      return;
    }

    if (last !== undefined && !isSame && !hasStopped) {
      const change = { at, before: last, after: leader };
      if (at - (lostAt ?? at) >= HANDOVER_MS) {
        count(change);
      } else {
        quick = change;
      }
    }

    last = leader;
    lostAt = undefined;
    hasStopped = false;
  };

  return (facts) => {
    const { at, members } = facts;
    if (quick !== undefined) {
      const { before, after } = quick;
      const former = members.find(({ id }) => id === before.id);
      if (former === undefined || hasGivenWay(former)) {
        quick = undefined;
      } else if (at - quick.at >= FOLLOWS_MS) {
        if (members.some((member) => member.id === after.id && isLeader(member))) count(quick);
        quick = undefined;
      }
    }

    if (members.some(answers)) {
      follow(facts);
    } else {
      last = undefined;
    }

    const newest = recent.at(-1);
    churn.advance(at);
    const run = churn.findings.find(({ until }) => until === undefined);
    if (run === undefined || newest === undefined) return [];

    const evidence = recent.map(({ at, before, after }) => ({
      text: `leader: ${after.name}`,
      note: `after ${before.name}`,
      at,
    }));

    const times = {
      from: run.from,
      count: run.count,
      lastAt: newest.at,
      forMs: newest.at - run.from,
    };

    return [{ kind: "churn", members: [], confidence: "proven", evidence, ...times }];
  };
}

function hasGivenWay(former: MemberFacts): boolean {
  if (!answers(former)) return former.fault !== "timed out" || former.condition === "running";
  return former.role === "follower" && former.leaderless === undefined;
}
