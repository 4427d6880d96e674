/** Detects impossible changes of role, and facts that break the rules of Raft's Figure 2. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { NodeTracks } from "#workbench/core/history/detect/tracks/index.ts";
import { unproved } from "../rules/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  isCandidate,
  nameOf,
} from "#viewer/core/cluster/index.ts";
import { type EventMessage, RaftFields, electionKindOf } from "#viewer/core/protocol/index.ts";
import { type CheckResult, type CheckResults, LISTED_LIMIT } from "./findings.ts";

/** What is known of a stream only at its end. */
interface WholeStream {
  /** The reports of different nodes come in the order in which they were true. */
  readonly isInOrder: boolean;
  /** No role is left out, however short. A source that polls can't promise that. */
  readonly showsEachRole: boolean;
  /** Each report is a node's own, so its role and term belong together. */
  readonly hasMemberReports: boolean;
  /** The nodes whose messages prove that they voted twice in a term. */
  readonly doubleVoters: ReadonlySet<string>;
  /** Stopped instances report the role "down", so all other reports can be trusted. */
  readonly marksStoppedInstances: boolean;
}

interface RoleCheck {
  /**
   * Checks one change of a node. `tracks` is the history up to and including the change.
   * `isOneInstance` means that no stopped instance's reports are mixed with the node's.
   */
  readonly check: (change: ClusterChange, tracks: NodeTracks, isOneInstance: boolean) => void;
  readonly onEvent: (event: EventMessage) => void;
  /** Adds the findings whose level depends on the whole stream. */
  readonly finish: (stream: WholeStream) => void;
}

/** A change of role that Raft allows only by way of another role. */
interface Jump {
  readonly finding: CheckResult;
  /** The node went from follower to leader within one term, and never asked for votes in it. */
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

/** The most nodes whose vote requests are remembered. */
const CANDIDATES_LIMIT = 10_000;

export function createRoleCheck(all: CheckResults): RoleCheck {
  /** Findings that are held back, by node, because a stopped instance may have caused them. */
  const mixed = new Map<string, CheckResult[]>();
  const findings: Pick<CheckResults, "add"> = {
    add(finding) {
      const held = mixed.get(finding.nodes[0] ?? "");
      if (held === undefined) {
        all.add(finding);
      } else if (held.length < LISTED_LIMIT) {
        held.push(finding);
      }
    },
  };

  const jumps: Jump[] = [];
  const changedVotes: ChangedVote[] = [];

  /** The term in which each node last asked for votes. */
  const askedIn = new Map<string, number | undefined>();
  let jumped = 0;
  let candidates = false;

  const checkRole = (at: Instant, before: ClusterNode, after: ClusterNode): void => {
    if (before.isInactive || after.isInactive || before.isStale) return;
    const term = after.raft?.term;

    const jump = (words: string, isProved: boolean): void => {
      // A jump into a newer term is only a note: the roles in between may not have been reported.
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
      if (electionKindOf(event.details) === "request" && askedIn.size < CANDIDATES_LIMIT) {
        askedIn.set(event.source, new RaftFields(event).term);
      }
    },
    finish({ isInOrder, showsEachRole, hasMemberReports, doubleVoters, marksStoppedInstances }) {
      for (const { finding, hasWon } of changedVotes) {
        if (finding.nodes.some((uuid) => doubleVoters.has(uuid))) continue;
        // If the second candidate won, the node may only have stored its new leader in `votedFor`.
        findings.add(hasWon && !isInOrder ? asFollowing(finding) : finding);
      }

      const judged = jumps.map(({ finding, isProved }): CheckResult => {
        const isSure = showsEachRole || (isProved && hasMemberReports && !isInOrder);
        return candidates && isSure ? finding : { ...finding, level: "noted" };
      });

      // If the stream never shows candidates, every election is a jump. Report only the first then.
      for (const finding of candidates ? judged : judged.slice(0, 1)) findings.add(finding);
      const [first] = judged;
      if (candidates && first !== undefined) {
        for (let n = jumps.length; n < jumped; n += 1) findings.add(first);
      }

      for (const held of mixed.values()) {
        for (const finding of marksStoppedInstances ? held : inDoubt(held)) all.add(finding);
      }
    },
  };
}

function asFollowing(finding: CheckResult): CheckResult {
  const sentence = `Not proved: ${finding.sentence} The second won, so it may only follow that one.`;
  return { ...finding, level: "noted", sentence };
}

/**
 * Keeps one finding of each kind and level, as a note. Two instances that report in turn would
 * cause a flood of them.
 */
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
  // A change to the term's leader is no second vote: many programs store the leader in `votedFor`.
  const claim = tracks.nodes.get(second)?.lastClaim;
  const isLeader = claim !== undefined && claim.term === is?.term;
  return was?.term === is?.term && first !== "" && second !== "" && first !== second && !isLeader;
}

/** Reports a term or a commit index that has decreased. */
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

  // A node that reports its own state has an inferred role only right after a `start` line.
  const hasRestarted = before.otherWords.includes("inferred");
  if (is.commitIndex !== undefined && is.commitIndex < (was.commitIndex ?? -1) && !hasRestarted) {
    // This is only a note, because the commit index is volatile and a restart resets it.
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
