/** Detects impossible changes of role, and facts that break the rules of Raft's Figure 2. */
import type { Instant } from "../../../core/base/index.ts";
import type { NodeTracks } from "../../../core/history/fold/index.ts";
import { unproved } from "../rules/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  isCandidate,
  nameOf,
} from "../../../core/stream/cluster/index.ts";
import {
  type EventMessage,
  RaftFields,
  electionKindOf,
} from "../../../core/stream/protocol/index.ts";
import { type CheckResult, type CheckResults, LISTED_LIMIT } from "./findings.ts";

/** What is known of a stream only at its end. */
interface WholeStream {
  /** The reports of different nodes come in the order in which they were true. */
  readonly isInOrder: boolean;
  /** No role is left out, however short. A source that polls can't promise that. */
  readonly showsEachRole: boolean;
  /** Each report is a node's own, so its role and term belong together. */
  readonly hasMemberReports: boolean;
  /** The nodes of which messages prove that they voted twice in a term. */
  readonly doubleVoters: ReadonlySet<string>;
  /** It has turned out that no stopped instance reports as a running one. */
  readonly marksStoppedInstances: boolean;
}

interface RoleCheck {
  /**
   * `tracks`: the history up to and including this change. `isOneInstance`: no stopped instance of
   * the node reports in between.
   */
  readonly check: (change: ClusterChange, tracks: NodeTracks, isOneInstance: boolean) => void;
  readonly onEvent: (event: EventMessage) => void;
  /** Adds the findings whose level depends on the whole stream. */
  readonly finish: (stream: WholeStream) => void;
}

/** A change of role that Raft allows only by way of another role. */
interface Jump {
  readonly finding: CheckResult;
  /** The node's own reports leave no room for a candidacy, however seldom it is polled. */
  readonly isProved: boolean;
}

/** A node reports a vote for `candidate`, after one for another in the same term. */
interface ChangedVote {
  readonly finding: CheckResult;
  readonly candidate: string;
  readonly term: number | undefined;
  /** The candidate was seen to lead that term afterwards. */
  hasWon: boolean;
}

/** Vote requests are remembered of at most this many nodes. */
const CANDIDATES_LIMIT = 10_000;

export function createRoleCheck(all: CheckResults): RoleCheck {
  /** The nodes whose stopped instances may report too, and the first findings about each. */
  const mixed = new Map<string, CheckResult[]>();
  const findings: Pick<CheckResults, "add"> = {
    add(finding) {
      const held = mixed.get(finding.nodes[0] ?? "");
      if (held === undefined) all.add(finding);
      else if (held.length < LISTED_LIMIT) held.push(finding);
    },
  };
  const jumps: Jump[] = [];
  const changedVotes: ChangedVote[] = [];
  /** By node: the term in which it last asked for votes. */
  const askedIn = new Map<string, number | undefined>();
  let jumped = 0;
  let candidates = false;
  const checkRole = (at: Instant, before: ClusterNode, after: ClusterNode): void => {
    if (before.isInactive || after.isInactive || before.isStale) return;
    const term = after.raft?.term;
    const jump = (words: string, isProved: boolean): void => {
      // In a newer term, what came between may not have been reported.
      const isNewTerm = (before.raft?.term ?? 0) < (term ?? 0);
      const finding = findingOf(
        isNewTerm ? "noted" : "wrong",
        "role-out-of-turn",
        at,
        after,
        words,
      );
      jumped += 1;
      if (jumps.length < LISTED_LIMIT) jumps.push({ finding, isProved });
    };
    if (before.role === "follower" && after.role === "leader") {
      const isSameTerm = term !== undefined && term === before.raft?.term;
      const hasAsked = askedIn.has(after.uuid) && (askedIn.get(after.uuid) ?? term) === term;
      jump("became leader without having been candidate", isSameTerm && !hasAsked);
    } else if (before.role === "leader" && isCandidate(after)) {
      jump("stands for election although it leads", false);
    }
  };
  const noteLeader = (uuid: string, term: number | undefined): void => {
    for (const vote of changedVotes) vote.hasWon ||= vote.candidate === uuid && vote.term === term;
  };
  return {
    check({ at, before, after }, tracks, isOneInstance) {
      if (after === undefined) return;
      const { term, votedFor: candidate = "" } = after.raft ?? {};
      const isReport = (term ?? 0) > 0 && !after.isInactive;
      if (!isOneInstance && isReport && !mixed.has(after.uuid)) mixed.set(after.uuid, []);
      if (isCandidate(after)) candidates = true;
      if (after.role === "leader") noteLeader(after.uuid, term);
      if (after.hasSeveralRoles && before?.hasSeveralRoles !== true) {
        findings.add(
          findingOf("wrong", "role-out-of-turn", at, after, "claims more than one role"),
        );
      }
      if (before === undefined || !before.isDescribed) return;
      checkRole(at, before, after);
      checkFacts({ at, before, after }, findings);
      if (hasVotedTwice({ at, before, after }, tracks) && changedVotes.length < LISTED_LIMIT) {
        const finding = findingOf(
          "wrong",
          "raft-rule",
          at,
          after,
          `voted for two nodes in term ${term}`,
        );
        changedVotes.push({ finding, candidate, term, hasWon: false });
      }
    },
    onEvent(event) {
      if (electionKindOf(event.details) === "request" && askedIn.size < CANDIDATES_LIMIT)
        askedIn.set(event.source, new RaftFields(event).term);
    },
    finish({ isInOrder, showsEachRole, hasMemberReports, doubleVoters, marksStoppedInstances }) {
      for (const { finding, hasWon } of changedVotes) {
        if (finding.nodes.some((uuid) => doubleVoters.has(uuid))) continue;
        // The node may only have noted whom it follows, before that leader's own report came.
        findings.add(hasWon && !isInOrder ? asFollowing(finding) : finding);
      }
      const judged = jumps.map(({ finding, isProved }): CheckResult => {
        const isSure = showsEachRole || (isProved && hasMemberReports && !isInOrder);
        return candidates && isSure ? finding : { ...finding, level: "noted" };
      });
      // Without candidates in the stream every leader is such a case, so it is reported once.
      for (const finding of candidates ? judged : judged.slice(0, 1)) findings.add(finding);
      const [first] = judged;
      if (candidates && first !== undefined)
        for (let n = jumps.length; n < jumped; n += 1) findings.add(first);
      for (const held of mixed.values())
        for (const finding of marksStoppedInstances ? held : inDoubt(held)) all.add(finding);
    },
  };
}

function asFollowing(finding: CheckResult): CheckResult {
  const sentence = `Not proved: ${finding.sentence} The second won, so it may only follow that one.`;
  return { ...finding, level: "noted", sentence };
}

/** Two instances that report in turn make many such findings: one of each kind says it. */
function inDoubt(findings: readonly CheckResult[]): readonly CheckResult[] {
  const firsts = findings.filter(
    ({ kind, level }, n) =>
      findings.findIndex((each) => each.kind === kind && each.level === level) === n,
  );
  return firsts.map((each) =>
    each.level === "noted" ? each : { ...each, level: "noted", sentence: unproved(each.sentence) },
  );
}

interface DescribedChange {
  readonly at: Instant;
  readonly before: ClusterNode;
  readonly after: ClusterNode;
}

function hasVotedTwice({ before, after }: DescribedChange, tracks: NodeTracks): boolean {
  const was = before.raft;
  const is = after.raft;
  const first = was?.votedFor ?? "";
  const second = is?.votedFor ?? "";
  // Many programs also note there whom they follow.
  const claim = tracks.nodes.get(second)?.lastClaim;
  const isLeader = claim !== undefined && claim.term === is?.term;
  return was?.term === is?.term && first !== "" && second !== "" && first !== second && !isLeader;
}

/** Reports facts that go back. */
function checkFacts(
  { at, before, after }: DescribedChange,
  findings: Pick<CheckResults, "add">,
): void {
  const was = before.raft;
  const is = after.raft;
  if (was === undefined || is === undefined || was === is) return;
  const rule = (words: string, level: CheckResult["level"] = "wrong"): void =>
    findings.add(findingOf(level, "raft-rule", at, after, words));
  if ((is.term ?? 0) < (was.term ?? 0) && is.term !== undefined) {
    rule(`went back from term ${was.term} to ${is.term}`);
  }
  // Only a `start` line gives a node that reports its facts an inferred role.
  const hasRestarted = before.otherWords.includes("inferred");
  if (is.commitIndex !== undefined && is.commitIndex < (was.commitIndex ?? -1) && !hasRestarted) {
    // The commit index is volatile: a restarted node counts from 0.
    rule(`went back from commit index ${was.commitIndex} to ${is.commitIndex}`, "noted");
  }
}

function findingOf(
  level: CheckResult["level"],
  kind: CheckResult["kind"],
  at: Instant,
  node: ClusterNode,
  words: string,
): CheckResult {
  const { uuid } = node;
  return { level, kind, at, sentence: `${nameOf(node)} ${words}.`, nodes: [uuid] };
}
