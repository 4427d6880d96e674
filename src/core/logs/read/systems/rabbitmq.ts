/** The lines of RabbitMQ's Raft (Ra): a group for each quorum queue, and one for its metadata. */
import type { LinePattern, LogFact, LogRole, LogSystem, OwnedFact } from "../log-fact.ts";
import { GROUP, MEMBER, NODE, PROCESS, RABBITMQ_SIGNS, groupName } from "./rabbitmq-signs.ts";

const ROLES: Readonly<Record<string, LogRole>> = {
  follower: "follower",
  pre_vote: "pre-candidate",
  candidate: "candidate",
  leader: "leader",
};

function line(
  rest: string,
  factsOf: (words: readonly string[]) => readonly LogFact[],
): LinePattern {
  return {
    pattern: new RegExp(GROUP + rest),
    read: ([, queue, vhost, other, ...words]) =>
      factsOf(words).map((fact): OwnedFact => ({ fact, group: groupName(queue, vhost, other) })),
  };
}

/** Lines of the node, which concern all its queues. */
function nodeLine(rest: string, read: (words: readonly string[]) => LogFact): LinePattern {
  return {
    pattern: new RegExp(String.raw`${PROCESS}\s*${rest}`),
    read: ([, ...words]) => [{ fact: read(words) }],
  };
}

/** Other programs also put a word and a colon first. */
const OURS = `${PROCESS}(?:queue '[^']*' in vhost '[^']*'|RabbitMQ metadata store|rabbit_\\w+):? `;
/** The next change of state says what came of these. */
const ROUTINE = [
  "(?:pre_vote )?election (?:called|triggered)|(?:pre_)?vote granted|is not new",
  "(?:granting|declining) pre-vote|candidate |follower (?:ignored|got|rec|req|leader)",
  "leader (?:saw|received|cast|call)|Leader node|transfer leadership|await_condition",
  "receiv|resetting|install_snapshot|begin_accept|terminating|ra_log|recover",
].join("|");

const LINES: readonly LinePattern[] = [
  // A start may fail before it is announced.
  nodeLine("(?:Starting RabbitMQ|BOOT FAILED)", () => ({ type: "started", isLate: true })),
  nodeLine(String.raw`node {2,}: ${NODE}$`, ([name = ""]) => ({ type: "named", name })),
  nodeLine("(?:SIGTERM received|RabbitMQ is asked to stop)", () => ({
    type: "trouble",
    trouble: "shutdown",
  })),
  nodeLine(String.raw`node ${NODE} down: (\w+)`, ([other = "", how]) => {
    const loss = how === "net_tick_timeout" ? "silent" : "closed";
    return { type: "trouble", trouble: "lost-connection", other, loss };
  }),
  nodeLine(`(?:rabbit on )?node ${NODE} up$`, ([other = ""]) => ({ type: "reconnected", other })),
  // It waits until another one leads, or for its write-ahead log.
  line("leader -> await_condition", () => [{ type: "transfer", isLikely: true }]),
  line(String.raw`\w+ -> (\w+) in term: (\d+)`, ([state = "", term]) => {
    const role = ROLES[state];
    return role === undefined ? [] : [{ type: "role", role, term: Number(term) }];
  }),
  line(`detected a new leader ${MEMBER} in term (\\d+)`, ([leader = "", term]) => [
    { type: "follows", leader, term: Number(term) },
  ]),
  line(`granting vote for ${MEMBER} .* for term (\\d+)`, ([other = "", term]) => [
    { type: "was-requested", other, term: Number(term) },
    { type: "voted", other, term: Number(term), granted: true },
  ]),
  line(`declining vote (?:for|to) ${MEMBER} .*?term (\\d+)`, ([other = "", term]) => [
    { type: "voted", other, term: Number(term), granted: false },
  ]),
  line(`leader saw \\w+ from ${MEMBER} for term \\d+,? abdicates`, ([other = ""]) => [
    { type: "outdated", other },
  ]),
  line("leader not in new cluster", () => [
    { type: "trouble", trouble: "resigned", why: "it was removed from the group" },
    { type: "role", role: "follower" },
  ]),
  line(String.raw`(?:\w+ - )?Leader monitor down(?: with (\w+))?`, ([how]) => [
    { type: "follows", isDisconnected: true, ...(how === "shutdown" && { isShutDown: true }) },
  ]),
  // A telling line counts only in a group that the history knows.
  line("(?:term mismatch|follower did not have|.* unknown peer|terminating with [{r])", () => [
    { type: "mentions" },
  ]),
  { pattern: new RegExp(`${OURS}(?:${ROUTINE})`), read: () => [] },
];

export const RABBITMQ: LogSystem = {
  name: "RabbitMQ",
  namesStaleLeader: true,
  product: "rabbitmq",
  words: [
    ..."leader,Leader,term ,term:,vote,election,Starting,SIGTERM,asked to stop".split(","),
    "BOOT FAILED",
    "node           :",
    " down: ",
    " up\n",
    ' up"',
    " up\\n",
  ],
  lines: LINES,
  signs: RABBITMQ_SIGNS,
  logger: /<0\.\d+\.\d+> /,
  looksLikeRaft: new RegExp(
    String.raw`^<[\d.]+> .*: .* in term\b|${OURS}.*(?:[lL]eader\b|vote|\bterm\b|election)`,
  ),
  groups: {
    metadata: ["RabbitMQ metadata store"],
    kindOf: (group) => (group.includes(" in ") ? "queue" : "Raft group"),
  },
  namesLeader: true,
};
