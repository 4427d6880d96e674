/**
 * The lines of hashicorp/raft 0.1 to 1.7: Consul, Nomad, Vault, rqlite. Up to 1.1.1 values are part
 * of the sentence; later they follow as `key=value`, or are fields in JSON.
 */
import {
  type LinePattern,
  type LogFact,
  type LogRole,
  type LogSystem,
  lossIn,
} from "../../log-fact.ts";
import {
  type Facts,
  LEAVING,
  LOST_MAJORITY,
  SHUTDOWN,
  STARTED,
  became,
  lostLink,
  owned,
  voted,
  gotVote,
} from "../facts.ts";
import { HASHICORP_SIGNS } from "./hashicorp-signs.ts";
import { fieldText } from "./json-fields.ts";

/**
 * Looks up keys in a line's `key=value` pairs and fields, and returns the first non-empty value.
 */
type ValueOf = (...keys: readonly string[]) => string;

const SERVER = /^\{\w+ (\S+) (\S+)\}/;
const PAIR = /\s([\w-]+)=(?:"([^"]*)"|(\S*))/g;

/**
 * A pattern whose `factsOf` can look up values by key. `words` has the whole message, then the
 * capture groups.
 */
function line(
  pattern: RegExp,
  factsOf: (words: readonly string[], valueOf: ValueOf) => Facts,
): LinePattern {
  return {
    pattern,
    read: (words, fields) => {
      let pairs: ReadonlyMap<string, string> | undefined;
      const valueOf: ValueOf = (...keys) => {
        pairs ??= pairsIn(words[0] ?? "");
        for (const key of keys) {
          const value = pairs.get(key) ?? fieldText(fields[key]);
          if (value !== "") return value;
        }
        return "";
      };

      return owned(factsOf(words, valueOf));
    },
  };
}

function pairsIn(message: string): ReadonlyMap<string, string> {
  const pairs = new Map<string, string>();
  // Loop with `exec`, because `matchAll` would copy the pattern at each call.
  for (let pair = PAIR.exec(message); pair !== null; pair = PAIR.exec(message)) {
    pairs.set(pair[1] ?? "", pair[2] ?? pair[3] ?? "");
  }
  return pairs;
}

function sameMember(id: string, address: string): readonly LogFact[] {
  return id === "" || address === "" ? [] : [{ type: "members", names: [id], also: [address] }];
}

/**
 * Builds a fact about `server`, which is an id, an address or `{Voter server-b 10.0.0.2:8300}`. The
 * last form also gives a fact that links the id to the address.
 */
function about(server: string, factOf: (other: string) => LogFact): readonly LogFact[] {
  const [, id = server, address = ""] = SERVER.exec(server) ?? [];
  if (id === "") return [];
  if (address === "" || !server.startsWith("{Voter ")) {
    return [...sameMember(id, address), factOf(id)];
  }
  return [{ type: "members", names: [id], also: [address], areVoters: true }, factOf(id)];
}

function membersIn(text: string): readonly LogFact[] {
  const all = [...text.matchAll(/Suffrage:(\w+) ID:(\S+) Address:([^\s}]+)/g)];
  const names = all.map(([, , id = ""]) => id);
  const also = all.map(([, , , address = ""]) => address);
  const learners = all.flatMap(([, suffrage, id = ""]) => (suffrage === "Voter" ? [] : id));
  return names.length === 0 ? [] : [{ type: "members", names, also, learners }];
}

const inTerm = (term: string): { readonly term?: number } =>
  Number(term) > 0 ? { term: Number(term) } : {};

const STATE =
  /^(?:(?:Node at \S+ )?\[\w+\] )?entering (follower|candidate|leader) state(?: in term (\d+))?/i;
const FAILED =
  /^failed to (?:heartbeat|make requestVote RPC|appendEntries)(?: to (\{.*?\}|\S+): )?/i;
/**
 * The products' shutdown lines. Only some signals count, as others just reload the configuration.
 */
const STOPPING = new RegExp(
  String.raw`^(?:[\w.]+: |==> )?(?:Caught:? signal[:= ]+(?:terminated|interrupt)|` +
    "[Rr]equesting shutdown|shutting down (?:server|raft sub-system)|" +
    'received signal "(?:interrupt|terminated|\\w+", shutting down)|' +
    "(?:Vault|OpenBao) shutdown triggered)",
);

/** Excludes "adding server" with `tcp/`, which only Consul's clients log. */
const ADDING = new RegExp(
  String.raw`(?:(?:Adding|Removing) LAN server|adding server(?!.*tcp/)):? ` +
    String.raw`(?:server=|name=)?"?([^\s"]+) ` +
    String.raw`(?:\(Addr: (?:tcp/)?|addr=)([^\s)]+)`,
);

/** Links a server's name in the gossip pool to its address, without the region that Nomad adds. */
function gossipName([whole = "", name = "", address = ""]: readonly string[]): readonly LogFact[] {
  const label = whole.includes("LAN") ? name : name.replace(/\.[^.]+$/, "");
  return [{ type: "mentions", labels: [[label, address]] }];
}

/** Raft lines that are ignored, because they change nothing or repeat another line. */
const ROUTINE = new RegExp(
  "^(?:election timeout reached|pre-vot(?:e|ing) |asking for (?:pre-)?vote|" +
    "(?:calculated )?votes needed|duplicate requestVote|newer term discovered|lost leadership|" +
    "received a requestPreVote|(?:added|removed|updating) peer|" +
    "no known peers|leadership transfer in progress)",
  "i",
);

const SEALED: LogFact = { type: "trouble", trouble: "sealed" };

const LINES: readonly LinePattern[] = [
  line(/^initial configuration/i, ([whole = ""], valueOf) => [
    {
      type: "raft-started",
      ...((/index=0\b/.test(whole) || valueOf("index") === "0") && { isNew: true }),
    },
    ...membersIn(whole.includes("Suffrage") ? whole : valueOf("servers")),
  ]),
  line(/^==> Starting (?:Consul|Nomad) agent/, () => STARTED),
  // Vault starts sealed. Its banner goes to stdout, and so may be missing from its log.
  line(/^(?:==> (?:Vault|OpenBao) server conf|proxy environment)/, () => [STARTED, SEALED]),
  // Vault also seals itself after initialisation, when it has generated the root token.
  line(/^core: (?:vault is sealed|root token generated)/, () => SEALED),
  // Vault's clients may log the same words, so JSON must name the module.
  line(/^(?:vault is sealed|root token generated)$/, (_, valueOf) =>
    valueOf("@module", "module") === "core" ? SEALED : [],
  ),
  line(/^Node name: '([^']+)'/, ([, name = ""]) => [{ type: "named", name }]),
  line(/^Server: false\b/, () => [{ type: "client" }]),
  line(ADDING, gossipName),
  line(/^(?:(?:Adding|Removing) LAN|adding) server$/, ([whole], valueOf) => {
    const server = valueOf("server") || `${valueOf("name")} addr=${valueOf("addr")}`;
    const found = ADDING.exec(`${whole} ${server}`);
    return found === null ? [] : gossipName(found);
  }),
  line(STATE, ([whole = "", state = "", term], valueOf) => {
    const role = state.toLowerCase() as LogRole;
    const change: LogFact = { type: "role", role, ...inTerm(term ?? valueOf("term")) };
    const name = /Node at (\S+) \[/.exec(`${whole} ${valueOf("node", "follower", "leader")}`)?.[1];
    // Skip the leader in JSON logs. They never give a member's own address, so none would match it.
    if (name === undefined) return [change];
    const own: readonly LogFact[] = [{ type: "named", name, isSole: true }, change];
    const leader = /\(Leader: "(.*)"\)/.exec(whole)?.[1] ?? valueOf("leader-address", "leader");
    if (role !== "follower" || leader === "") return own;
    return [...own, ...sameMember(valueOf("leader-id"), leader), { type: "follows", leader }];
  }),
  line(/^new leader elected, stepping down/i, () => became("follower")),
  line(/^(?:[\w.]+: )?cluster leadership (acquired|lost)$/, ([, change]) => [
    { type: "noticed", leads: change === "acquired" },
  ]),
  line(/^(?:stepping down as Leader before shutdown|[Rr]emoved ourself)/, () => [
    { type: "noticed", leads: false },
  ]),
  line(/^election won(.*tally: 1$)?/i, ([, one], valueOf) => [
    {
      type: "noticed",
      leads: true,
      isTally: true,
      ...inTerm(valueOf("term")),
      ...((one || valueOf("tally") === "1") && { isSole: true }),
    },
  ]),
  line(/^voting for self/, (_, valueOf) =>
    about(valueOf("id"), (name) => ({ type: "named", name })),
  ),
  line(/^vote granted(?:[:.]|$| from (\S+?)\.? (?:in term (\d+))?)/i, ([, from, term], valueOf) =>
    about(from ?? valueOf("from"), (other) =>
      gotVote(other, true, inTerm(term ?? valueOf("term")).term),
    ),
  ),
  line(/^rejecting (pre-)?vote(?: request|(?= from))(?: from (\S+))?/i, ([, pre, from], valueOf) =>
    about(from ?? valueOf("from", "candidate"), (other) =>
      pre === undefined ? voted(other, false) : { type: "pre-voted", other },
    ),
  ),
  line(/^heartbeat timeout (?:from "(.*)" )?reached/i, ([, from], valueOf) => {
    const address = from ?? valueOf("last-leader-addr", "last-leader");
    const id = valueOf("last-leader-id");
    const lost = id || address;
    return [...sameMember(id, address), { type: "follows", ...(lost !== "" && { lost }) }];
  }),
  // A non-voter logs this once when it loses its leader, instead of starting an election.
  line(/^(?:heartbeat timeout reached, )?not part of (?:a )?stable configuration/i, () => [
    { type: "follows" },
  ]),
  line(/^failed to contact quorum of nodes/i, () => LOST_MAJORITY),
  line(/^failed to contact(?::|$| (\S+) in )/i, ([, server], valueOf) =>
    about(server ?? valueOf("server-id"), (other) => lostLink(other, "silent")),
  ),
  line(FAILED, ([whole = "", server], valueOf) => {
    const error = valueOf("error");
    // A closed connection during a vote request doesn't show that the peer is down. It may have
    // been closed long ago while idle, or reset by a running server that rejected the certificate.
    const isIdle = /requestVote.*\b(?:EOF|broken pipe|reset by peer)\b/.test(`${whole} ${error}`);
    const loss = isIdle ? undefined : lossIn(error || whole);
    return about(server ?? valueOf("target", "peer"), (other) => lostLink(other, loss));
  }),
  line(/^peer (?:(.+) )?has newer term/, ([, server], valueOf) =>
    about(server ?? valueOf("peer"), (other) => ({ type: "outdated", other })),
  ),
  line(/^pipelining replication(?: to peer (.+))?/, ([, server], valueOf) => [
    ...about(server?.startsWith("{") ? "" : (server ?? ""), (other) => ({
      type: "mentions",
      other,
    })),
    ...about(server ?? valueOf("peer"), (other) => ({ type: "reconnected", other })),
  ]),
  // In a pasted excerpt, this may be the only line that names the other members.
  line(/^aborting pipeline replication(?: to peer (.+))?/, ([, server], valueOf) => {
    const [, id = "", address = ""] = SERVER.exec(server ?? valueOf("peer")) ?? [];
    return id === "" ? [] : [...sameMember(id, address), { type: "mentions", other: id }];
  }),
  line(/^starting leadership transfer/, (_, valueOf) => {
    const to = valueOf("id", "address");
    // Version 1.1 logs a pointer instead of the name.
    return [{ type: "transfer", ...(/^(?!0x|<nil>)./.test(to) && { to }) }];
  }),
  line(/^(?:core: )?stepping down from active operation/, () => [{ type: "transfer" }]),
  line(/^(?:[\w.]+: )?successfully transferred leadership/i, () => [{ type: "transferred" }]),
  line(/^updating configuration(?: with (\w+) \(([^,]+),)?/i, ([whole = "", how, id], valueOf) => {
    // JSON logs give the command as a number: 2 is DemoteVoter, 3 RemoveServer and 4 Promote.
    const command = how ?? valueOf("command");
    const members = membersIn(whole.includes("Suffrage") ? whole : valueOf("servers"));
    if (/^(?:DemoteVoter|2|Promote|4|)$/.test(command)) return members;
    const type = /^(?:RemoveServer|3)$/.test(command) ? "removed" : "added";
    return [...members, ...about(id ?? valueOf("server-id"), (other) => ({ type, other }))];
  }),
  line(
    // Some versions misspell "server" as "sever".
    /^unable to get address for ser?ver(?: id (\S+), using fallback address (\S+):)?/i,
    ([, id, address], valueOf) => sameMember(id ?? valueOf("id"), address ?? valueOf("fallback")),
  ),
  // These errors have many causes, so they are only listed among the warnings.
  line(/^failed to (?:take snapshot|get log|commit logs|append to logs)\b/i, () => [
    { type: "mentions" },
  ]),
  // A server that leaves waits for its removal and for open calls, and only then shuts down.
  line(/^(?:[\w.]+: |==> )?(?:Gracefully shutting down|server starting leave)/, () => LEAVING),
  line(STOPPING, () => SHUTDOWN),
  // JSON logs give the signal as a number: 2 is SIGINT, and 15 SIGTERM.
  line(/^Caught$/, (_, valueOf) =>
    /^(?:2|15|interrupt|terminated)$/.test(valueOf("signal")) ? SHUTDOWN : [],
  ),
  line(ROUTINE, () => []),
  // Only a Consul client has this logger.
  line(
    /^(agent\.client[.\w]*: )?(?:shutting down client|RPC failed to server|serf: |memberlist: )/,
    ([, logger], valueOf) =>
      (logger ?? valueOf("@module")).startsWith("agent.client") ? [{ type: "client" }] : [],
  ),
];

/** Lets a pattern accept the `raft ` that older versions of Weaviate put before each message. */
function afterName<Line extends { readonly pattern: RegExp }>(line: Line): Line {
  const { source, flags } = line.pattern;
  return { ...line, pattern: new RegExp(source.replace(/^\^/, "^(?:raft )?"), flags) };
}

/** Recognises the products that use this library, by their logger names and ports. */
const LOGGERS = [
  ["nomad", /\bnomad(?:\.raft|:)|:4647\b/],
  ["vault", /\b(?:storage\.raft|ha\.raft|core:)|:8201\b/],
  ["consul", /\bagent(?:\.server|:)/],
  // Rule out Weaviate first, as it uses Consul's port. A host name in `.consul` proves nothing
  // either.
  [undefined, /weaviate|build_git_commit|\baction"?[:=]"?(?:raft|bootstrap)/],
  ["consul", /(?<!\.)\bconsul\b|:8300\b/],
] as const;

export const HASHICORP: LogSystem = {
  name: "hashicorp/raft",
  knowsMembersBy: "addresses",
  sharesHosts: true,
  product: (lines, [first]) => ({
    program: LOGGERS.find(([, pattern]) => pattern.test(lines))?.[0],
    ...(/^(?:open)?bao\b/.test(first?.program ?? "") && { process: "bao" }),
    ...(lines.includes("[rqlited]") && { process: "rqlited" }),
  }),
  words: [
    "entering",
    "configuration",
    "Node name",
    "Server: false",
    "agent.client",
    "ing LAN server",
    "adding server",
    "Starting",
    "proxy env",
    "is sealed",
    "root token",
    "vote",
    "Vote",
    "voting",
    "election",
    "heartbeat",
    "contact",
    "ppendEntries",
    "newer term",
    "pipelining",
    "aborting pipe",
    "leader",
    "stepping down",
    "ed ourself",
    "signal",
    "shutdown",
    "starting leave",
    "get address for",
    "ailed to take snap",
    "ailed to get log",
    "ailed to commit logs",
    "ailed to append to",
    "shutting down",
  ],
  lines: LINES.map(afterName),
  signs: HASHICORP_SIGNS.map(afterName),
  logger: new RegExp(
    String.raw`\] +(?:(?:agent\.server|nomad|storage)\.(?:raft|snapshot|fsm)|raft|snapshot):|` +
      "Error (?:starting agent\\b.*(?:Consul server|server setup)|initializing listener of type)",
  ),
  // Only a leader changes the configuration, or logs that a follower accepts its entries.
  leadersOnly: ["added", "removed", "reconnected"],
  onlyLeadersLogNewerTerm: true,
  stepsDown: true,
  announcesStepDown: true,
  namesPeersOnExit: true,
  // replication.go pauses for up to 10.24 s. Consul and Vault then allow 10 s each for connecting
  // and for the reply. The rest is a margin for programs with longer timeouts.
  complainsEveryMs: 45_000,
  looksLikeRaft: new RegExp(
    String.raw`^(?:entering \w+ state|election [a-z]|heartbeat timeout|Node at \S+ \[|` +
      String.raw`(?:\w+ ){0,3}(?:pre-|request(?:Pre)?)?vot(?:e|ing)\b|.*\bnewer term\b)`,
    "i",
  ),
};
