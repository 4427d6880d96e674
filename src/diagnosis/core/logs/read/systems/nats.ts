/** The lines of nats-server 2.2 and newer. Without debug output they show only who leads. */
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import {
  type LinePattern,
  type LogFact,
  type LogRole,
  type LogSystem,
  lossIn,
} from "../log-fact.ts";
import {
  type FactsOf,
  LEAVING,
  LOST_MAJORITY,
  SHUTDOWN,
  STARTED,
  became,
  owned,
  gotVote,
  request,
  peer,
} from "./facts.ts";
import { CLOSED_ROUTE, META, NATS_SIGNS, ROUTE } from "./nats-signs.ts";

const DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

/** Computes a server's Raft id from its name, as NATS does. */
export function natsPeerId(name: string): string {
  const bytes = sha256(utf8ToBytes(name)).subarray(0, 8);
  return Array.from(bytes, (byte) => DIGITS.charAt(byte % DIGITS.length)).join("");
}

function metaLine(pattern: RegExp | string, factsOf: FactsOf): LinePattern {
  return {
    pattern: new RegExp(pattern),
    read: (found, fields) => owned(factsOf(found, fields), undefined, META),
  };
}

/** A pattern for a debug line, which begins with the server's Raft id and the group. */
function debug(rest: string, factOf: (words: readonly string[]) => LogFact): LinePattern {
  return {
    pattern: new RegExp(String.raw`^RAFT \[(\S+) - (\S+)\] ${rest}`),
    read: ([, id, group, ...words]) =>
      owned([{ type: "named", name: peer(id), isSole: true }, factOf(words)], undefined, group),
  };
}

const LOST = { type: "trouble", trouble: "lost-connection", isAddress: true } as const;

/**
 * Raft lines that are ignored. Other lines show their outcome, or they name their stream only by an
 * internal id.
 */
const ROUTINE = [
  "Leader falling behind|Detected another leader|Stepping down|Being asked|Term higher",
  "Not (?:switching|current|sending)|Ignoring|(?:Multi p|P)roposal ignored|Cancel|Catch",
  "(?:Rejected )?AppendEntry|Received append entry|Update peers|Sending a voteResponse",
  "Wrong index|Error writing term|Request from follower|Need to send snapshot",
].join("|");

const LINES: readonly LinePattern[] = [
  metaLine(/^Starting nats-server/, () => STARTED),
  metaLine(/^(?:Can't start monitoring|Error listening on).*address already in use/, () => ({
    type: "port-taken",
  })),
  {
    ...metaLine(/^ *(?:Server )?Name: +(\S+)/, ([, name = ""]) => [
      { type: "named", name: peer(natsPeerId(name)), isSole: true },
      { type: "named", name },
    ]),
    needsTime: true,
  },
  metaLine(/^Self is new JetStream cluster metadata leader/, () => became("leader")),
  // The leader is given as `name/cluster`. Without the slash, the name may have been cut off.
  metaLine(/^JetStream cluster new metadata leader: ([^/\s]+)\//, ([, leader = ""]) => [
    { type: "members", names: [leader], also: [peer(natsPeerId(leader))] },
    { type: "follows", leader },
  ]),
  metaLine(/^Listening for route connections on (?!0\.0\.0\.0|\[::\]|:)(\S+)/, ([, name = ""]) => ({
    type: "named",
    name,
  })),
  metaLine(`${ROUTE}Route connection created`, ([, other = ""]) => ({
    type: "reconnected",
    other,
    isAddress: true,
  })),
  metaLine(CLOSED_ROUTE, ([, address = "", how, name]) => {
    const loss = how === "Client Closed" ? "closed" : "silent";
    return { ...LOST, other: name ?? address, isRoute: true, loss };
  }),
  metaLine(
    /^Error trying to connect to route.*: dial tcp (\S+:\d+): (.*)/,
    ([, other = "", error = ""]) => ({ ...LOST, other, loss: lossIn(error) }),
  ),
  metaLine(/^JetStream cluster no metadata leader/, () => ({ type: "follows" })),
  metaLine(/^JetStream cluster new remote metadata leader/, () => became("follower")),
  // Register the metadata group, because signs count only in groups that the history knows.
  metaLine(/JetStream has not established contact with a meta|^Waiting for routing to be/, () => ({
    type: "mentions",
  })),
  metaLine(
    /^RAFT \[\S+ - _meta_\] (?:(Leader falling behind)|Detected another leader)/,
    ([, isBehind]) =>
      isBehind
        ? [{ type: "trouble", trouble: "resigned", why: "it fell behind" }, became("follower")]
        : became("follower"),
  ),
  {
    pattern: /^Transfer of (?:stream|consumer) leader for '([^']+)' to '([^']+)'/,
    read: ([, group, to = ""]) => owned({ type: "transfer", to }, undefined, group),
  },
  debug("Switching to (follower|candidate|leader)", ([role]) => became(role as LogRole)),
  debug(String.raw`Sending out voteRequest \{term:(\d+)`, ([term]) => became("candidate", term)),
  debug(String.raw`Received a voteRequest &\{term:(\d+) .*candidate:(\w+)`, ([term, id]) =>
    request("was-requested", peer(id), term),
  ),
  // Ignore the response's term, which is the voter's term from before the request.
  debug(String.raw`Received a voteResponse .*peer:(\w+) granted:(\w+)`, ([id, granted]) =>
    gotVote(peer(id), granted === "true"),
  ),
  debug(String.raw`Selected "(\w+)" for new leader`, ([id]) => ({
    type: "transfer",
    to: peer(id),
  })),
  {
    // The leader itself logs this.
    pattern: /^JetStream cluster new (?:stream|consumer) leader for '([^']+)'/,
    read: ([, group]) => owned(became("leader"), undefined, group),
  },
  {
    pattern: /^JetStream cluster (?:stream|consumer) '([^']+)' has NO quorum, stalled/,
    read: ([, group]) => owned(LOST_MAJORITY, undefined, group),
  },
  metaLine(/^(?:Initiating Shutdown|Trapped "(?:interrupt|terminated)" signal)/, () => SHUTDOWN),
  // The server sends its clients away for up to two minutes before it shuts down.
  metaLine(/^Entering lame duck mode/, () => LEAVING),
  // The server goes on, but all its Raft groups stop.
  metaLine(/^JetStream out of .*DISABLED|^Initiating JetStream Shutdown/, () => SHUTDOWN),
  metaLine(/^Starting JetStream$/, () => ({ type: "raft-started" })),
  metaLine(/^Restarting JetStream$/, () => STARTED),
  metaLine(String.raw`^RAFT \[.*?\] (?:${ROUTINE})`, () => []),
];

export const NATS: LogSystem = {
  name: "NATS",
  knowsMembersBy: "names",
  product: "nats",
  dialsItself: true,
  rejoinsSilently: true,
  retry: /\(attempt (?!1\))/,
  words: [
    "leader",
    "Self is new",
    "Starting",
    "Restarting Jet",
    "Name:",
    "Node:",
    "RAFT",
    "connect",
    "quorum",
    "Shutdown",
    "lame duck",
    "signal",
  ],
  lines: LINES,
  signs: NATS_SIGNS,
  logger: /\] (?:.*JetStream|RAFT \[)|\[FTL\] Error listening on /,
  looksLikeRaft: new RegExp(
    String.raw`^RAFT \[.*\] (?:Switching|Evicted|Unsafe|.*(?:\bleader\b|[vV]ote|\bterm \d))|` +
      "^JetStream cluster .*(?:leader|quorum)|^Self is new",
  ),
  groups: {
    metadata: [META],
    // Groups are named `account > stream > consumer`. Debug lines use ids such as `S-R3F-IcgE1bel`.
    kindOf: (group) => [undefined, "stream", "consumer"][group.split(" > ", 3).length - 1],
  },
  namesLeader: true,
};
