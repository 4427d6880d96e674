/** The lines of Redpanda 21.11 to 25.1: a Raft group for each partition. Members have numbers. */
import type { LinePattern, LogFact, LogSystem } from "../log-fact.ts";
import {
  type Facts,
  LOST_MAJORITY,
  SHUTDOWN,
  STARTED,
  became,
  line,
  lostLink,
  node,
  owned,
  voted,
  gotVote,
  request,
} from "./facts.ts";
import { NODE, RAFT, REDPANDA_SIGNS, SHARD } from "./redpanda-signs.ts";

const MAIN = String.raw`${SHARD}(?:main|redpanda::main) - \S+ - `;
const TERM = String.raw`\{?(\d+)`;
const PRE_VOTE = String.raw`(?:\[prev?-vote:? (\w+)\] )?`;

const named = (id: string | undefined): LogFact => ({ type: "named", name: node(id) });
const inTouch = (id: string | undefined): LogFact => ({ type: "reconnected", other: node(id) });

/** Whether a fact is about a connection. Connections are shared, so such a fact gets no group. */
const isOfLink = (fact: LogFact): boolean =>
  fact.type === "reconnected" || ("trouble" in fact && "other" in fact);

function groupLine(rest: string, factsOf: (words: readonly string[]) => Facts): LinePattern {
  return {
    pattern: new RegExp(RAFT + rest),
    read: ([, group = "", ...words]) =>
      owned(factsOf(words)).map(({ fact }) => ({
        fact,
        group: isOfLink(fact) ? undefined : group,
      })),
  };
}

/**
 * The facts in a leader's reason for stepping down. Most reasons only mean that it was replaced.
 */
function stepDown(reason = ""): readonly LogFact[] {
  if (reason === "heartbeats_majority") return [LOST_MAJORITY];
  if (reason === "leadership_transfer") return [{ type: "transferred" }];
  if (!/^external_stepdown|not voter|reconfiguration/.test(reason)) return [];

  // The reason goes into a sentence, so it ends before anything that is not a plain word.
  const [why = ""] = /^[a-z_ -]{0,60}/.exec(reason.replace(/^external.*? - /, "")) ?? [];
  return [{ type: "trouble", trouble: "resigned", why: why.trim() || "no reason is known" }];
}

/** Raft lines that are ignored, because nearby lines show their outcome. */
const ROUTINE = [
  "(?:[sS]ending (?:pre)?vote|[vV]ote failed|vote dispatch|no longer a candidate)",
  "Starting with voted_for|started raft|Recovered persistent|Current log offsets|Truncating",
  "current node priority|(?:Cannot|Unable to) transfer|transfer leadership|Stale append",
  "skipped matching|[uU]nable to replicate|finishing transition|demoting|leaving joint",
].join("|");

const LINES: readonly LinePattern[] = [
  groupLine(`(?:becoming|became) the leader term: ?${TERM}`, ([term]) => became("leader", term)),
  // The reply names its recipient, which is the member that logs it.
  groupLine(
    String.raw`${PRE_VOTE}vote reply from ${NODE} - \{term: ?${TERM}\}?, ` +
      String.raw`target_node(?:_id)?:? ?${NODE}, vote_granted: ?(\w+)`,
    ([isPreVote, other, term, self, answer]) => {
      const granted = answer === "true" || answer === "1";
      const known = [named(self), inTouch(other)];
      return isPreVote === "true" ? known : [...known, gotVote(node(other), granted, term)];
    },
  ),
  groupLine(`${PRE_VOTE}vote error from ${NODE} - (.*)`, ([, other, error = ""]) => {
    const isClosed = error.includes("disconnected_endpoint");
    return [
      { type: "mentions", other: node(other) },
      lostLink(node(other), isClosed ? "closed" : error.includes("timeout") ? "silent" : undefined),
    ];
  }),
  groupLine(
    `Received vote request with larger term from node ${NODE}, received ${TERM}`,
    ([other, term]) => [inTouch(other), request("was-requested", node(other), term)],
  ),
  groupLine(`not granting vote to node ${NODE}`, ([other]) => voted(node(other), false)),
  groupLine(`starting pre-vote leader election, current term: ${TERM}`, ([term]) =>
    became("pre-candidate", term),
  ),
  groupLine(`Starting leadership transfer from ${NODE} to ${NODE}`, ([self, to]) => [
    named(self),
    { type: "transfer", to: node(to) },
  ]),
  groupLine(
    String.raw`(?:\[(.*?)\] )?[sS]tepping down as leader in term ${TERM}` +
      `(?:.*? transfer to ${NODE})?`,
    ([reason, term, to]) => [
      ...(to === undefined ? stepDown(reason) : [{ type: "transfer", to: node(to) } as const]),
      became("follower", term),
    ],
  ),
  groupLine(`Node ${NODE} recovery failed`, ([other]) => [
    { type: "mentions", other: node(other) },
  ]),
  // Note only that the peer exists. The line has no term, and the reply is logged separately.
  groupLine(`${PRE_VOTE}[sS]ending (?:pre)?vote request to ${NODE}`, ([, other]) => [
    { type: "mentions", other: node(other) },
  ]),
  // The fact has no group: a start doesn't make the leaders of all partitions unknown.
  line(
    `${RAFT}Starting with voted_for .* term ${TERM}.* initial_state`,
    ([, storedFor = "", term]) => ({
      type: "mentions",
      storedFor,
      term: Number(term),
    }),
  ),
  line(String.raw`${SHARD}cluster - \S+ - Node draining has completed`, () => ({
    type: "mentions",
    isDrained: true,
  })),
  groupLine(`${PRE_VOTE}(?:${ROUTINE})`, () => []),
  line(String.raw`${SHARD}.* Closed unresponsive connection to \{?(\d+)`, ([, id]) =>
    lostLink(node(id), "silent"),
  ),
  line(String.raw`${MAIN}Redpanda v\d`, () => STARTED),
  line(String.raw`${MAIN}Starting Redpanda with node_id \{?(\d+)`, ([, id]) => [
    { type: "raft-started" },
    named(id),
  ]),
  line(String.raw`${MAIN}(?:Stopping\.\.\.|Shutdown complete)`, () => SHUTDOWN),
];

export const REDPANDA: LogSystem = {
  name: "Redpanda",
  product: "redpanda",
  words: [
    ..."leader vote Vote Starting Stopping... Shutdown".split(" "),
    "Redpanda v#",
    "unresponsive conn",
    "Node draining has",
  ],
  lines: LINES,
  signs: REDPANDA_SIGNS,
  logger: /\[shard +\d/,
  // `default_backoff_policy` pauses for up to 15 s, and the next call then has yet to time out.
  complainsEveryMs: 20_000,
  storesTerm: "with a vote",
  groups: { metadata: ["redpanda/controller/0"], kindOf: () => "partition", logsStepDown: true },
  looksLikeRaft: /\] raft - \[group_id:.*? - .*(?:\bleader(?:ship)?\b|[vV]ot(?:e|ing)\b|election)/,
};
