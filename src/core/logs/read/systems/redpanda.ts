/** The lines of Redpanda 21.11 to 25.1: a Raft group for each partition. Members have numbers. */
import type { LinePattern, LogFact, LogSystem, Loss, OwnedFact } from "../log-fact.ts";
import { NODE, RAFT, REDPANDA_SIGNS, SHARD, node } from "./redpanda-signs.ts";

const MAIN = String.raw`${SHARD}(?:main|redpanda::main) - \S+ - `;
const TERM = String.raw`\{?(\d+)`;
const PRE_VOTE = String.raw`(?:\[prev?-vote:? (\w+)\] )?`;

const named = (id: string | undefined): LogFact => ({ type: "named", name: node(id) });
const inTouch = (id: string | undefined): LogFact => ({ type: "reconnected", other: node(id) });

function lost(id: string | undefined, loss: Loss | undefined): LogFact {
  return { type: "trouble", trouble: "lost-connection", other: node(id), ...(loss && { loss }) };
}

function line(
  rest: string,
  factsOf: (words: readonly string[]) => readonly LogFact[],
): LinePattern {
  return {
    pattern: new RegExp(RAFT + rest),
    read: ([, group = "", ...words]) =>
      factsOf(words).map((fact): OwnedFact => {
        // A connection serves all groups.
        return fact.type === "reconnected" || ("trouble" in fact && "other" in fact)
          ? { fact }
          : { fact, group };
      }),
  };
}

function nodeLine(pattern: string, factsOf: (id?: string) => readonly LogFact[]): LinePattern {
  return {
    pattern: new RegExp(pattern),
    read: ([, id]) => factsOf(id).map((fact) => ({ fact })),
  };
}

/** What the reason for stepping down says beyond that. Most only mean that it was replaced. */
function stepDown(reason = ""): readonly LogFact[] {
  if (reason === "heartbeats_majority") return [{ type: "trouble", trouble: "lost-majority" }];
  if (reason === "leadership_transfer") return [{ type: "transferred" }];
  if (!/^external_stepdown|not voter|reconfiguration/.test(reason)) return [];
  return [{ type: "trouble", trouble: "resigned", why: reason.replace(/^external.*? - /, "") }];
}

/** The lines around these say what came of them. */
const ROUTINE = [
  "(?:[sS]ending (?:pre)?vote|[vV]ote failed|vote dispatch|no longer a candidate)",
  "Starting with voted_for|started raft|Recovered persistent|Current log offsets|Truncating",
  "current node priority|(?:Cannot|Unable to) transfer|transfer leadership|Stale append",
  "skipped matching|[uU]nable to replicate|finishing transition|demoting|leaving joint",
].join("|");

const LINES: readonly LinePattern[] = [
  line(`(?:becoming|became) the leader term: ?${TERM}`, ([term]) => [
    { type: "role", role: "leader", term: Number(term) },
  ]),
  // The reply names its recipient, which is the member that logs it.
  line(
    String.raw`${PRE_VOTE}vote reply from ${NODE} - \{term: ?${TERM}\}?, ` +
      String.raw`target_node(?:_id)?:? ?${NODE}, vote_granted: ?(\w+)`,
    ([isPreVote, other, term, self, answer]) => {
      const granted = answer === "true" || answer === "1";
      const vote = { other: node(other), term: Number(term), granted };
      const known = [named(self), inTouch(other)];
      return isPreVote === "true" ? known : [...known, { type: "received-vote", ...vote }];
    },
  ),
  line(`${PRE_VOTE}vote error from ${NODE} - (.*)`, ([, other, error = ""]) => {
    const isClosed = error.includes("disconnected_endpoint");
    return [
      { type: "mentions", other: node(other) },
      lost(other, isClosed ? "closed" : error.includes("timeout") ? "silent" : undefined),
    ];
  }),
  line(`Received vote request with larger term from node ${NODE}, received ${TERM}`, (words) => {
    const [other, term] = words;
    return [inTouch(other), { type: "was-requested", other: node(other), term: Number(term) }];
  }),
  line(`not granting vote to node ${NODE}`, ([other]) => [
    { type: "voted", other: node(other), granted: false },
  ]),
  line(`starting pre-vote leader election, current term: ${TERM}`, ([term]) => [
    { type: "role", role: "pre-candidate", term: Number(term) },
  ]),
  line(`Starting leadership transfer from ${NODE} to ${NODE}`, ([self, to]) => [
    named(self),
    { type: "transfer", to: node(to) },
  ]),
  line(
    String.raw`(?:\[(.*?)\] )?[sS]tepping down as leader in term ${TERM}` +
      `(?:.*? transfer to ${NODE})?`,
    ([reason, term, to]) => [
      ...(to === undefined ? stepDown(reason) : [{ type: "transfer", to: node(to) } as const]),
      { type: "role", role: "follower", term: Number(term) },
    ],
  ),
  line(`Node ${NODE} recovery failed`, ([other]) => [{ type: "mentions", other: node(other) }]),
  // It has no term, and the reply says whether the other one got it.
  line(`${PRE_VOTE}[sS]ending (?:pre)?vote request to ${NODE}`, ([, other]) => [
    { type: "mentions", other: node(other) },
  ]),
  line(`${PRE_VOTE}(?:${ROUTINE})`, () => []),
  nodeLine(String.raw`${SHARD}.* Closed unresponsive connection to \{?(\d+)`, (id) => [
    lost(id, "silent"),
  ]),
  nodeLine(String.raw`${MAIN}Redpanda v\d`, () => [{ type: "started" }]),
  nodeLine(String.raw`${MAIN}Starting Redpanda with node_id \{?(\d+)`, (id) => [
    { type: "raft-started" },
    named(id),
  ]),
  nodeLine(String.raw`${MAIN}(?:Stopping\.\.\.|Shutdown complete)`, () => [
    { type: "trouble", trouble: "shutdown" },
  ]),
];

export const REDPANDA: LogSystem = {
  name: "Redpanda",
  product: "redpanda",
  words: [
    ..."leader vote Vote Starting Stopping... Shutdown".split(" "),
    "Redpanda v#",
    "unresponsive conn",
  ],
  lines: LINES,
  signs: REDPANDA_SIGNS,
  logger: /\[shard +\d/,
  complainsEveryMs: 15_000,
  groups: { metadata: ["redpanda/controller/0"], kindOf: () => "partition", logsStepDown: true },
  looksLikeRaft: /\] raft - \[group_id:.*? - .*(?:\bleader(?:ship)?\b|[vV]ot(?:e|ing)\b|election)/,
};
