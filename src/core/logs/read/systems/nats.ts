/** The lines of nats-server 2.2 and newer. Without debug output they show only who leads. */
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import {
  type LinePattern,
  type LogFact,
  type LogRole,
  type LogSystem,
  type OwnedFact,
  lossIn,
} from "../log-fact.ts";
import { CLOSED_ROUTE, META, NATS_SIGNS, ROUTE } from "./nats-signs.ts";

const one = (fact: LogFact, group = META): readonly OwnedFact[] => [{ fact, group }];

const DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

/** A server's id in Raft follows from its name. */
export function natsPeerId(name: string): string {
  const bytes = sha256(utf8ToBytes(name)).subarray(0, 8);
  return Array.from(bytes, (byte) => DIGITS.charAt(byte % DIGITS.length)).join("");
}

const peer = (id: string | undefined): string => `peer:${id}`;

/** A line of debug output, which begins with the server's id in Raft, and the group. */
function debug(rest: string, factOf: (words: readonly string[]) => LogFact): LinePattern {
  return {
    pattern: new RegExp(String.raw`^RAFT \[(\S+) - (\S+)\] ${rest}`),
    read: ([, id, group, ...words]) => [
      ...one({ type: "named", name: peer(id), isSole: true }, group),
      ...one(factOf(words), group),
    ],
  };
}

const LOST = { type: "trouble", trouble: "lost-connection", isAddress: true } as const;

/** Other lines say what came of these. A stream's warnings have only its id, which says nothing. */
const ROUTINE = [
  "Leader falling behind|Detected another leader|Stepping down|Being asked|Term higher",
  "Not (?:switching|current|sending)|Ignoring|(?:Multi p|P)roposal ignored|Cancel|Catch",
  "(?:Rejected )?AppendEntry|Received append entry|Update peers|Sending a voteResponse",
  "Wrong index|Error writing term|Request from follower|Need to send snapshot",
].join("|");

const LINES: readonly LinePattern[] = [
  { pattern: /^Starting nats-server/, read: () => one({ type: "started" }) },
  {
    pattern: /^(?:Can't start monitoring|Error listening on).*address already in use/,
    read: () => one({ type: "port-taken" }),
  },
  {
    pattern: /^ *(?:Server )?Name: +(\S+)/,
    needsTime: true,
    read: ([, name = ""]) => [
      ...one({ type: "named", name: peer(natsPeerId(name)), isSole: true }),
      ...one({ type: "named", name }),
    ],
  },
  {
    pattern: /^Self is new JetStream cluster metadata leader/,
    read: () => one({ type: "role", role: "leader" }),
  },
  {
    // `name/cluster`. Without the slash the name may be cut off, so the line counts as unread.
    pattern: /^JetStream cluster new metadata leader: ([^/\s]+)\//,
    read: ([, leader = ""]) => [
      ...one({ type: "members", names: [leader], also: [peer(natsPeerId(leader))] }),
      ...one({ type: "follows", leader }),
    ],
  },
  {
    pattern: /^Listening for route connections on (?!0\.0\.0\.0|\[::\]|:)(\S+)/,
    read: ([, name = ""]) => one({ type: "named", name }),
  },
  {
    pattern: new RegExp(`${ROUTE}Route connection created`),
    read: ([, other = ""]) => one({ type: "reconnected", other, isAddress: true }),
  },
  {
    pattern: CLOSED_ROUTE,
    read: ([, address = "", how, name]) => {
      const loss = how === "Client Closed" ? "closed" : "silent";
      return one({ ...LOST, other: name ?? address, isRoute: true, loss });
    },
  },
  {
    pattern: /^Error trying to connect to route.*: dial tcp (\S+:\d+): (.*)/,
    read: ([, other = "", error = ""]) => one({ ...LOST, other, ...lossIn(error) }),
  },
  { pattern: /^JetStream cluster no metadata leader/, read: () => one({ type: "follows" }) },
  {
    pattern: /^JetStream cluster new remote metadata leader/,
    read: () => one({ type: "role", role: "follower" }),
  },
  {
    // A telling line counts only in a group that the history knows.
    pattern: /JetStream has not established contact with a meta|^Waiting for routing to be/,
    read: () => one({ type: "mentions" }),
  },
  {
    pattern: /^RAFT \[\S+ - _meta_\] (?:(Leader falling behind)|Detected another leader)/,
    read: ([, isBehind]) => [
      ...(isBehind ? one({ type: "trouble", trouble: "resigned", why: "it fell behind" }) : []),
      ...one({ type: "role", role: "follower" }),
    ],
  },
  {
    pattern: /^Transfer of (?:stream|consumer) leader for '([^']+)' to '([^']+)'/,
    read: ([, group, to = ""]) => one({ type: "transfer", to }, group),
  },
  debug("Switching to (follower|candidate|leader)", ([role]) => ({
    type: "role",
    role: role as LogRole,
  })),
  debug(String.raw`Sending out voteRequest \{term:(\d+)`, ([term]) => ({
    type: "role",
    role: "candidate",
    term: Number(term),
  })),
  debug(String.raw`Received a voteRequest &\{term:(\d+) .*candidate:(\w+)`, ([term, id]) => ({
    type: "was-requested",
    other: peer(id),
    term: Number(term),
  })),
  // Its term is the one that the voter had before.
  debug(String.raw`Received a voteResponse .*peer:(\w+) granted:(\w+)`, ([id, granted]) => ({
    type: "received-vote",
    other: peer(id),
    granted: granted === "true",
  })),
  debug(String.raw`Selected "(\w+)" for new leader`, ([id]) => ({
    type: "transfer",
    to: peer(id),
  })),
  {
    // The leader itself logs this.
    pattern: /^JetStream cluster new (?:stream|consumer) leader for '([^']+)'/,
    read: ([, group]) => one({ type: "role", role: "leader" }, group),
  },
  {
    pattern: /^JetStream cluster (?:stream|consumer) '([^']+)' has NO quorum, stalled/,
    read: ([, group]) => one({ type: "trouble", trouble: "lost-majority" }, group),
  },
  {
    pattern:
      /^(?:Initiating Shutdown|Entering lame duck mode|Trapped "(?:interrupt|terminated)" signal)/,
    read: () => one({ type: "trouble", trouble: "shutdown" }),
  },
  {
    // The server goes on, but all its Raft groups stop.
    pattern: /^JetStream out of .*DISABLED|^Initiating JetStream Shutdown/,
    read: () => one({ type: "trouble", trouble: "shutdown" }),
  },
  { pattern: /^Starting JetStream$/, read: () => one({ type: "raft-started" }) },
  { pattern: /^Restarting JetStream$/, read: () => one({ type: "started" }) },
  { pattern: new RegExp(String.raw`^RAFT \[.*?\] (?:${ROUTINE})`), read: () => [] },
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
    // `account > stream > consumer`; debug lines have ids such as `S-R3F-IcgE1bel` instead.
    kindOf: (group) => [undefined, "stream", "consumer"][group.split(" > ", 3).length - 1],
  },
  namesLeader: true,
};
