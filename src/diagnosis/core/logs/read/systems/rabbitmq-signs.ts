/** Patterns for the lines in which RabbitMQ reports a problem. */
import { type Sign, type SignPattern, tellsOf } from "../sign.ts";

/** A line's prefix: the log level, which 3.9 cuts to four letters, and the Erlang process id. */
export const PROCESS = String.raw`^(?:\[\w{4}\] )?(?:<[\d.]+> )?`;
/** The prefix that names a Raft group. Captures a queue and its vhost, or another group's name. */
export const GROUP =
  PROCESS + String.raw`(?:queue '([^']*)' in vhost '([^']*)'|(RabbitMQ metadata store|\S+)): `;
/** Captures a node name such as `rabbit@a`. Erlang quotes names that have a hyphen or a dot. */
export const NODE = String.raw`'?([^\s'@]+@[\w.-]*\w)'?`;
/** Captures the node from a group member's id, such as `{'%2F_orders','rabbit@a'}`. */
export const MEMBER = String.raw`\{'?[^,]*'?,\s*'?([^'}]+)'?\}`;

export function groupName(queue?: string, vhost?: string, other = ""): string {
  return queue === undefined ? other : `${queue} in ${vhost}`;
}

function inGroup(rest: string, signOf: (word?: string) => Partial<Sign> = () => ({})) {
  return {
    pattern: new RegExp(GROUP + rest),
    read: ([, queue, vhost, other, word]: readonly string[]) => ({
      ...signOf(word),
      group: groupName(queue, vhost, other),
    }),
  };
}

/** The meanings of socket errors, for which Erlang prints only the codes. */
const SOCKET_ERRORS: Readonly<Record<string, string>> = {
  eaddrinuse: "address already in use",
  eaddrnotavail: "cannot assign requested address",
};

/**
 * "a thinks it's clustered with b" is written by a, if it boots after b has forgotten it. It is
 * written by b, if that was reset and asks to join a. Only then is it a line of its own, or follows
 * a word of joining.
 */
const JOINING = new RegExp(
  String.raw`${PROCESS}(?:(?:Mnesia|Khepri): n|N)ode \S+ thinks|auto-cluster|join_cluster`,
);

export const RABBITMQ_SIGNS: readonly SignPattern[] = [
  tellsOf("unreachable", {
    sample: "[info] <0.9.0> node 'rabbit@b' down: net_tick_timeout",
    words: ["down: net_tick", "down: conn", "down: disc"],
    pattern: new RegExp(String.raw`${PROCESS}node ${NODE} down: (\w+)`),
    read: ([, peer, how]) => ({
      peer,
      address: peer?.split("@")[1],
      fault: how === "net_tick_timeout" ? "timed out" : "closed",
    }),
  }),
  tellsOf("corrupt", {
    sample: "[error] <0.9.0> exception exit: wal_checksum_validation_failure",
    words: ["wal_checksum_v", "crc_check_f", "CRC check d", "unknown_wal_f", "not_a_dets_f"],
    pattern:
      /wal_checksum_valid|segment_crc_check_f|Unable to recover WAL|unknown_wal_f|not_a_dets/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("disk-full", {
    sample: "[error] <0.9.0> exception exit: {badmatch,{error,enospc}}",
    pattern: /\benospc\b/,
  }),
  tellsOf("corrupt", {
    // Ra failed to parse its write-ahead log. Exclude system errors, such as `{error,eacces}`.
    sample: "[error] <0.9.0> {{case_clause,{ok,<<0>>}},[{ra_log_wal,open_existing,1",
    words: ["ra_log_wal,open_ex"],
    pattern: /(?:case_clause|badmatch),(?!\{error,e).*ra_log_wal,open_existing/,
    read: () => ({ basis: "inferred", lastsUntilRestart: true }),
  }),
  tellsOf("quota", {
    sample: "[warning] <0.9.0> disk resource limit alarm set on node 'rabbit@b'.",
    pattern: new RegExp(`(disk|memory) resource limit alarm (set|cleared) .*node ${NODE}`),
    read: ([, what, change, peer]) => ({
      peer,
      detail: what,
      ...(change === "cleared" && { isOver: true }),
    }),
  }),
  tellsOf("quota", {
    // A restart clears a node's alarms, although no line says so.
    sample: "[info] <0.9.0>  Starting RabbitMQ 4.2.5 on Erlang 27.3.4",
    pattern: /Starting RabbitMQ \d/,
    read: () => ({ isOver: true, basis: "supporting" }),
  }),
  tellsOf("behind", {
    // One such line is normal. A follower that is stuck repeats it every 30 s.
    sample: "[info] <0.9.0> queue 'q' in vhost '/': follower did not have entry at 7",
    words: ["term mismatch", "not have entry"],
    ...inGroup(
      "(?:term mismatch - follower|follower did not have entry)(?:.* leader \\{[^,]*,'?([^'}]+))?",
      (leader) => ({ leader, detail: "resend", basis: "inferred", fades: true }),
    ),
  }),
  tellsOf("not-a-member", {
    sample: "[warning] <0.9.0> q: leader saw pre_vote_rpc for unknown peer {q,'rabbit@d'}",
    ...inGroup(`leader saw \\w+ for unknown peer ${MEMBER}`, (peer) => ({
      peer,
      basis: "inferred",
      fades: true,
    })),
  }),
  tellsOf("not-a-member", {
    sample:
      "[error] <0.9.0> Node 'rabbit@a' thinks it's clustered with node 'rabbit@b', but " +
      "'rabbit@b' disagrees",
    pattern: new RegExp(String.raw`${NODE} thinks it\\?'s clustered with node ${NODE}`),
    read: ([whole = "", thinker, dissident]) => {
      const refusal = { kind: "not-a-member", isOwn: true, lastsUntilRestart: true } as const;
      const atBoot = { ...refusal, peer: dissident };
      const atJoin = { ...refusal, peer: thinker, detail: "still listed" };
      return JOINING.test(whole)
        ? { ...atJoin, reversed: atBoot }
        : { ...atBoot, reversed: atJoin };
    },
  }),
  tellsOf("not-joined", {
    sample:
      "[error] <0.9.0> ** Connection attempt from node 'rabbit@d' rejected. Invalid challenge " +
      "reply. **",
    // Exclude the command-line tools, which connect as Erlang nodes too.
    pattern: new RegExp(`from node (?!'?rabbitmqcli)${NODE} rejected. Invalid challenge`),
    read: ([, peer]) => ({ peer, detail: "cookie", basis: "inferred" }),
  }),
  tellsOf("lost-data", {
    // This is weak evidence: a node that was down when the queue was declared logs it too.
    sample:
      "[warning] <0.9.0> Quorum queue recovery: configured member of queue 'q' in vhost '/' " +
      "was not found on this node. Starting member as a new one.",
    pattern: /Starting member as a new one/,
    read: () => ({ basis: "inferred", needsNoLeader: true }),
  }),
  tellsOf("forced-cluster", {
    sample: "[warning] <0.9.0> q: Forcing cluster change. New cluster #{}",
    ...inGroup("Forcing cluster change"),
  }),
  tellsOf("no-majority", {
    sample: "[error] <0.9.0>     exit:timeout_waiting_for_leader",
    words: ["timeout_waiting_for_l", "timeout_waiting_for_k"],
    pattern: /timeout_waiting_for_(?:leader|khepri)/,
    read: () => ({ basis: "inferred" }),
  }),
  tellsOf("crash", {
    // Only one queue's member has crashed, and the node restarts it.
    sample: "[error] <0.9.0> ** State machine '%2F_q' terminating",
    words: ["State machine '%2F"],
    pattern: /State machine '%2F\S+ terminating/,
    read: ([whole = ""]) => ({
      detail: whole.slice(whole.indexOf("State")),
      lastsUntilRestart: true,
      needsNoLeader: true,
    }),
  }),
  tellsOf("crash", {
    // This line gives the reason for a failed start, a few lines after `BOOT FAILED`.
    sample: "[error] <0.9.0> Error during startup: {error,failed_to_prepare_configuration}",
    words: ["#> exit:", "#> error:", "#> throw:", "BOOT FAILED", "Error during startup"],
    pattern: /^(?:\[\w{4}\] )?<[\d.]+> ((?:Error during startup: |exit:|error:|throw:)\S.*)/,
    // Drop the detail if it is only the opening of a multi-line error.
    read: ([, detail]) => ({
      detail: detail?.endsWith("{error,") ? undefined : detail,
      isFatal: true,
    }),
  }),
  tellsOf("crash", {
    // The innermost reason in a multi-line startup error. A node that keeps running may log it too.
    sample: "[error] <0.9.0>                 eaddrinuse}}}},",
    words: ["eaddrinuse}", "eaddrnotavail}"],
    pattern: /^(?:\[\w{4}\] )?<[\d.]+> +(?:\S*,)?(eaddrinuse|eaddrnotavail)\}+,?$/,
    read: ([, code = ""]) => ({
      detail: `${code} (${SOCKET_ERRORS[code]})`,
      isFatal: true,
      needsDowntime: true,
    }),
  }),
  tellsOf("unreachable", {
    sample: "[error] <0.9.0> ** Node 'rabbit@b' not responding **",
    words: ["not responding *"],
    pattern: new RegExp(String.raw`\*\* Node ${NODE} not responding`),
    read: ([, peer]) => ({
      peer,
      address: peer?.split("@")[1],
      fault: "timed out",
      basis: "hinted",
    }),
  }),
  tellsOf("not-joined", {
    sample:
      "[error] <0.9.0> Peer discovery: could not discover and join another node; proceeding as " +
      "a standalone node",
    words: ["discovery: could", "while waiting for Mn"],
    pattern: /(Peer discovery: could not (?:discover|auto-cl).*|Error while waiting for Mnesia.*)/,
    read: ([, detail]) => ({ detail, basis: "hinted" }),
  }),
];
