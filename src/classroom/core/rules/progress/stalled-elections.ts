/** Explains why a test ends without a leader, although a majority can reach each other. */
import { countOf, listOf } from "#viewer/core/base/index.ts";
import { isBehind } from "#viewer/core/protocol/index.ts";
import type { MessageEvidence } from "#workbench/core/history/detect/violation.ts";
import { type Sent, hasArrived } from "../evidence/rpcs.ts";
import type { TermRecord, TermRecords } from "../safety/term-record.ts";
import { logPositionText } from "../safety/vote-rules.ts";

/** Where progress stopped. */
export interface Stall {
  readonly nodes: readonly string[];
  readonly proof: readonly MessageEvidence[];
  readonly sentence: (name: (uuid: string) => string) => string;
  readonly advice: string;
  /** Replaces the default title of the finding's kind. */
  readonly title?: string;
}

/**
 * The failed elections of the nodes in `majority`, oldest first. They go back to the time `from`,
 * or to the last election that had a winner.
 */
export function lastElections(
  terms: TermRecords,
  majority: readonly string[],
  from: number,
): readonly TermRecord[] {
  const failed: TermRecord[] = [];
  for (const record of terms.before(Infinity)) {
    const stood = majority.flatMap((node) => record.candidates.get(node) ?? []);
    if (stood.length === 0) continue;
    if (record.leader !== undefined || stood.every(({ at }) => at < from)) break;
    failed.unshift(record);
  }
  return failed;
}

export function whyElectionsFail(
  failed: readonly TermRecord[],
  majority: readonly string[],
  nodeCount: number,
): Stall {
  const first = failed[0]?.term;
  const last = failed.at(-1)?.term;
  const terms = first === last ? `term ${first}` : `terms ${first} to ${last}`;

  const why =
    unusedVotes(failed, nodeCount) ??
    needlessRefusal(failed) ??
    keptOldTerm(failed) ??
    onlyOutdated(failed, majority) ??
    splitVotes(failed);

  return {
    ...why,
    sentence: (name) =>
      `Nobody won the last ${countOf(failed.length, "election")}, in ${terms}. ` +
      why.sentence(name),
  };
}

function unusedVotes(failed: readonly TermRecord[], nodeCount: number): Stall | undefined {
  // Skip the last election unless it is the only one, because it may not be over.
  for (const { term, candidates, votes } of failed.length > 1 ? failed.slice(0, -1) : failed) {
    for (const node of candidates.keys()) {
      const own = [...votes.values()].filter(
        ({ candidate, proof }) => candidate === node && hasArrived(proof),
      );
      if (own.length * 2 <= nodeCount) continue;

      return {
        nodes: [node],
        proof: own.map(({ proof }) => proof),
        sentence: (name) =>
          `${name(node)} had ${own.length} of ${nodeCount} votes ` +
          `in term ${term}, but did not lead.`,
        advice: "Count the candidate's own vote, and don't wait for the replies of the others.",
      };
    }
  }

  return undefined;
}

/**
 * Finds a voter that refused a candidate for no reason. Logs don't change without a leader, so any
 * of the voter's own vote requests shows its log.
 */
function needlessRefusal(failed: readonly TermRecord[]): Stall | undefined {
  for (const { term, refusals, votes, requests } of failed) {
    for (const [voter, refused] of refusals) {
      const own = failed.flatMap((each) => each.requests.get(voter) ?? [])[0];
      for (const [candidate, proof] of votes.has(voter) || requests.has(voter) ? [] : refused) {
        const request = requests.get(candidate);
        const isEmpty = request?.index === 0 && term === 1;
        if (request === undefined || (own === undefined ? !isEmpty : isBehind(request, own))) {
          continue;
        }

        return {
          nodes: [voter, candidate],
          proof: [request.proof, proof, ...(own === undefined ? [] : [own.proof])],
          sentence: (name) =>
            `${name(voter)} refused ${name(candidate)} in term ${term}, though it voted for ` +
            "nobody else and its log was not ahead.",
          advice: "Clear votedFor when the term grows, and check how the logs are compared.",
        };
      }
    }
  }

  return undefined;
}

/**
 * Finds a voter that did not adopt a request's newer term. That takes two replies, because some
 * programs fill in a reply before they adopt the term.
 */
function keptOldTerm(failed: readonly TermRecord[]): Stall | undefined {
  const first = new Map<string, { readonly asked: number; readonly reply: Sent }>();
  for (const { term, refusals } of failed) {
    for (const [voter, refused] of refusals) {
      const reply = [...refused.values()].find(({ fields }) => (fields.term ?? term) < term);
      if (reply === undefined) continue;

      const { asked, reply: before } = first.get(voter) ?? { asked: term, reply };
      first.set(voter, { asked: term, reply });
      const kept = reply.fields.term ?? term;
      if (reply.at <= before.at || kept >= asked) continue;

      return {
        nodes: [voter],
        proof: [before, reply],
        sentence: (name) =>
          `${name(voter)} refused a request of term ${asked}, and later was still in term ${kept}.`,
        advice: "Take over a newer term from every request, also one that the node refuses.",
      };
    }
  }

  return undefined;
}

function onlyOutdated(
  failed: readonly TermRecord[],
  majority: readonly string[],
): Stall | undefined {
  const idle = majority.filter((node) => failed.every(({ candidates }) => !candidates.has(node)));
  const refusals = failed.flatMap((record) =>
    idle.flatMap((voter) =>
      [...(record.refusals.get(voter) ?? [])].map(([candidate, proof]) => ({
        record,
        voter,
        candidate,
        proof,
      })),
    ),
  );

  const last = refusals.at(-1);
  const request = last?.record.requests.get(last.candidate);
  if (last === undefined || refusals.length < failed.length / 2) return undefined;

  const voters = [...new Set(refusals.map(({ voter }) => voter))];
  const log = request === undefined ? "" : `, whose log ends with ${logPositionText(request)},`;

  return {
    nodes: [...voters, last.candidate],
    proof: [...(request === undefined ? [] : [request.proof]), last.proof],
    sentence: (name) =>
      `${name(last.candidate)}${log} was refused by ${listOf(voters.map(name))}, who never stood.`,
    advice:
      "Restart the election timer only if the vote is granted, and check how logs are compared.",
  };
}

function splitVotes(failed: readonly TermRecord[]): Stall {
  const last = failed.findLast(({ candidates }) => candidates.size > 1) ?? failed.at(-1);
  const nodes = [...(last?.candidates.keys() ?? [])];
  const isSplit = nodes.length > 1;
  const isOwn = nodes.every((node) => last?.votes.get(node)?.candidate === node);

  return {
    nodes,
    proof: nodes.flatMap((node) => last?.candidates.get(node) ?? []),
    sentence: (name) =>
      isSplit
        ? `${listOf(nodes.map(name))} each ${isOwn ? "voted for itself" : "stood"} ` +
          `in term ${last?.term}.`
        : `${listOf(nodes.map(name))} got too few votes.`,
    advice: isSplit
      ? "Draw a new random timeout for each election, and take over a newer term even to refuse."
      : "Ask all nodes at once, and don't wait for one that is cut off.",
  };
}
