/** The lines of RabbitMQ's Raft (Ra): a group for each quorum queue, and one for its metadata. */
import type { LinePattern, LogFact, LogRole, LogSystem, RemovalStep } from "../log-fact.ts";
import {
  type Facts,
  SHUTDOWN,
  became,
  follows,
  line,
  lostLink,
  owned,
  voted,
  request,
} from "./facts.ts";
import { GROUP, MEMBER, NODE, PROCESS, RABBITMQ_SIGNS, groupName } from "./rabbitmq-signs.ts";

const ROLES: Readonly<Record<string, LogRole>> = {
  follower: "follower",
  pre_vote: "pre-candidate",
  candidate: "candidate",
  leader: "leader",
};

const METADATA = "RabbitMQ metadata store";

function groupLine(rest: string, factsOf: (words: readonly string[]) => Facts): LinePattern {
  return {
    pattern: new RegExp(GROUP + rest),
    read: ([, queue, vhost, other, ...words]) =>
      owned(factsOf(words), undefined, groupName(queue, vhost, other)),
  };
}

/** A pattern for a line about the whole node, which applies to all its queues. */
function nodeLine(rest: string, read: (words: readonly string[]) => LogFact): LinePattern {
  return line(String.raw`${PROCESS}\s*${rest}`, ([, ...words]) => read(words));
}

function removalStep(rest: string, step: RemovalStep): LinePattern {
  return nodeLine(rest, ([leaving = ""]) => ({ type: "mentions", leaving, step }));
}

/**
 * A stricter `GROUP` that accepts only RabbitMQ's own names, since any program may log `word: `.
 */
const OURS = `${PROCESS}(?:queue '[^']*' in vhost '[^']*'|RabbitMQ metadata store|rabbit_\\w+):? `;
/** Raft lines that are ignored, because the next change of state shows their outcome. */
const ROUTINE = [
  "(?:pre_vote )?election (?:called|triggered)|(?:pre_)?vote granted|is not new",
  "(?:granting|declining) pre-vote|candidate |follower (?:ignored|got|rec|req|leader)",
  "leader (?:saw|received|cast|call)|Leader node|transfer leadership|await_condition",
  "receiv|resetting|install_snapshot|begin_accept|terminating|ra_log|recover",
].join("|");

const LINES: readonly LinePattern[] = [
  nodeLine("Starting RabbitMQ", () => ({ type: "started", isLate: true })),
  // Count this as a start, because a boot may fail before it logs "Starting RabbitMQ".
  nodeLine("BOOT FAILED", () => ({ type: "started", isLate: true, hasFailed: true })),
  nodeLine(String.raw`node {2,}: ${NODE}$`, ([name = ""]) => ({ type: "named", name })),
  nodeLine("(?:SIGTERM received|RabbitMQ is asked to stop)", () => SHUTDOWN),
  nodeLine(String.raw`node ${NODE} down: (\w+)`, ([other = "", how]) =>
    lostLink(other, how === "net_tick_timeout" ? "silent" : "closed"),
  ),
  nodeLine(`(rabbit on )?node ${NODE} up$`, ([isRabbit, other = ""]) => ({
    type: "reconnected",
    other,
    ...(isRabbit && { isClustered: true }),
  })),
  // After a partition nobody announces the peer. But Mnesia finds that it has been running all along.
  line(`inconsistent_database, *running_partitioned_network, *${NODE}`, ([, other = ""]) => ({
    type: "reconnected",
    other,
    isClustered: true,
    isRunning: true,
  })),
  nodeLine(`rabbit on node ${NODE} down$`, ([other = ""]) => ({ type: "peer-down", other })),
  // From 4.0 on, this follows a successful removal. Until 4.1 it speaks of classic queues.
  nodeLine(`Will remove all (?:classic )?queues from node ${NODE}`, ([other = ""]) => ({
    type: "removed",
    other,
  })),
  removalStep(`Removing node ${NODE} from cluster`, "cluster"),
  removalStep(`Asked to remove all quorum queue replicas from node ${NODE}`, "queues"),
  removalStep(`Asked to remove all stream replicas from node ${NODE}`, "streams"),
  nodeLine(`Failed to remove remote (?:down )?node ${NODE} from Khepri`, ([other = ""]) => ({
    type: "not-removed",
    other,
  })),
  groupLine(String.raw`removing member \(replica\) on node ${NODE}`, ([other = ""]) => [
    { type: "mentions", other, replica: "dropped" },
  ]),
  groupLine(
    String.raw`failed to remove member \(replica\) on node ${NODE}(?:,| within) `,
    ([other = ""]) => [{ type: "mentions", other, replica: "kept" }],
  ),
  nodeLine("Waiting for Mnesia tables", () => ({ type: "mentions", store: "mnesia" })),
  nodeLine("Feature flags?:? `khepri_db`: ", () => ({ type: "mentions", store: "khepri" })),
  {
    pattern: new RegExp(`${PROCESS}Khepri clustering: Node ${NODE} successfully added`),
    read: () => owned({ type: "joined" }, undefined, METADATA),
  },
  // This is probably a leadership transfer, but the leader may be waiting for its write-ahead log.
  groupLine("leader -> await_condition", () => [{ type: "transfer", isLikely: true }]),
  groupLine(String.raw`\w+ -> (\w+) in term: (\d+)`, ([state = "", term]) => {
    const role = ROLES[state];
    return role === undefined ? [] : [became(role, term)];
  }),
  groupLine(`detected a new leader ${MEMBER} in term (\\d+)`, ([leader = "", term]) =>
    follows(leader, term),
  ),
  groupLine(`granting vote for ${MEMBER} .* for term (\\d+)`, ([other = "", term]) => [
    request("was-requested", other, term),
    voted(other, true, term),
  ]),
  groupLine(`declining vote (?:for|to) ${MEMBER} .*?term (\\d+)`, ([other = "", term]) => [
    voted(other, false, term),
  ]),
  groupLine(`leader saw \\w+ from ${MEMBER} for term \\d+,? abdicates`, ([other = ""]) => [
    { type: "outdated", other },
  ]),
  groupLine("leader not in new cluster", () => [
    { type: "trouble", trouble: "resigned", why: "it was removed from the group" },
    became("follower"),
  ]),
  groupLine(String.raw`(?:\w+ - )?Leader monitor down(?: with (\w+))?`, ([how]) => [
    { type: "follows", isDisconnected: true, ...(how === "shutdown" && { isShutDown: true }) },
  ]),
  // Register the group, because signs count only in groups that the history knows.
  groupLine("(?:term mismatch|follower did not have|.* unknown peer|terminating with [{r])", () => [
    { type: "mentions" },
  ]),
  line(`${OURS}(?:${ROUTINE})`, () => []),
];

export const RABBITMQ: LogSystem = {
  name: "RabbitMQ",
  namesStaleLeader: true,
  product: "rabbitmq",
  words: [
    ..."leader,Leader,term ,term:,vote,election,Starting,SIGTERM,asked to stop".split(","),
    "BOOT FAILED",
    "ully added to",
    " remove all ",
    "Removing node ",
    " from Khepri",
    "Waiting for Mnesia",
    "khepri_db`:",
    "rabbit on node",
    "running_partitioned",
    "(replica) on",
    "node           :",
    " down: ",
    " up\n",
    ' up"',
    " up\\n",
  ],
  lines: LINES,
  signs: RABBITMQ_SIGNS,
  logger: /<0\.\d+\.\d+>[ "\\]/,
  looksLikeRaft: new RegExp(
    String.raw`^<[\d.]+> .*: .* in term\b|${OURS}.*(?:[lL]eader\b|vote|\bterm\b|election)`,
  ),
  groups: {
    metadata: [METADATA],
    startsAlone: true,
    kindOf: (group) => (group.includes(" in ") ? "queue" : "Raft group"),
  },
  namesLeader: true,
  stallsSilently: true,
  connectsNodes: true,
};
