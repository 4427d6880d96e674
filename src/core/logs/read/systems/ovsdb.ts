/** The lines of clustered OVSDB, the database of Open vSwitch and OVN, from 2.9 to 4.0. */
import {
  type LinePattern,
  type LogFact,
  type LogSystem,
  type OwnedFact,
  lossIn,
} from "../log-fact.ts";
import { ADDRESS, OVSDB_SIGNS, POLL, wasBusy } from "./ovsdb-signs.ts";

const one = (...facts: readonly LogFact[]): readonly OwnedFact[] => facts.map((fact) => ({ fact }));

/** Ports from here on are mostly those of clients. */
const FIRST_CLIENT_PORT = 32_768;

const LINES: readonly LinePattern[] = [
  {
    pattern: /^local server ID is (\w+)/,
    read: ([, name = ""]) => one({ type: "started" }, { type: "named", name, isSole: true }),
  },
  {
    pattern: /^term (\d+): (?:\d+ ms timeout expired, )?starting election( \(pre-vote\))?/,
    read: ([, term, pre]) =>
      one({
        type: "role",
        role: pre === undefined ? "candidate" : "pre-candidate",
        term: Number(term),
      }),
  },
  {
    pattern: /^term (\d+): elected leader by(?: \S+ of (\d+) servers)?/,
    read: ([, term, servers]) =>
      one({
        type: "role",
        role: "leader",
        term: Number(term),
        ...(servers === "1" && { isSole: true }),
      }),
  },
  // ovn-northd and ovn-controller log connections and signals in the same words as a server.
  {
    pattern: /^OVN (?:[NS]B IDL reconnected|internal version)/,
    read: () => one({ type: "client" }),
  },
  {
    pattern: /^server (\w+) is leader for term (\d+)/,
    read: ([, leader = "", term]) => one({ type: "follows", leader, term: Number(term) }),
  },
  {
    // The server that sent this reply has a higher term than the leader had.
    pattern: /^rejecting term \d+ < current term \d+ received in append_reply .* server (\w+)/,
    read: ([, other = ""]) => one({ type: "outdated", other }),
  },
  {
    pattern: /^leader for term (\d+) changed from \w+ to (\w+)/,
    read: ([, term, leader = ""]) => one({ type: "follows", leader, term: Number(term) }),
  },
  {
    pattern: /^(\w{4}): (starting to leave|finished leaving) cluster/,
    read: ([, name = "", stage]) =>
      one(
        { type: "named", name },
        stage === "finished leaving"
          ? { type: "removed", other: name }
          : { type: "trouble", trouble: "resigned", why: "it is leaving the cluster" },
      ),
  },
  {
    pattern: /^(?:rejecting (?:term|append_req)|rejected append_reply|ignoring (?:pre-)?vote re)/,
    read: () => [],
  },
  {
    pattern: /^transferring leadership to (\w+) because/,
    read: ([, to = ""]) => one({ type: "transfer", to }),
  },
  { pattern: /^Transferring leadership/, read: () => one({ type: "transfer" }) },
  {
    pattern: /^received leadership transfer from (\w+) in term/,
    read: ([, other = ""]) => one({ type: "was-handed", other }),
  },
  {
    pattern: new RegExp(String.raw`^starting to add server (\w+) \(\w+ at ${ADDRESS}\)`),
    read: ([, name = "", address = ""]) => one({ type: "members", names: [name], also: [address] }),
  },
  {
    pattern: new RegExp(`^${ADDRESS}: learned server ID (\\w+)`),
    read: ([, address = "", name = ""]) =>
      Number(/\d+$/.exec(address)?.[0]) < FIRST_CLIENT_PORT
        ? one({ type: "members", names: [name], also: [address] })
        : [],
  },
  {
    pattern: /^server (\w+) (added to|removed from) configuration/,
    read: ([, other = "", change]) =>
      one({ type: change === "added to" ? "added" : "removed", other }),
  },
  {
    pattern: new RegExp(
      `^${ADDRESS}: (?:connection (?:closed by peer|dropped|attempt)|no response to inactivity)`,
    ),
    read: ([whole = "", other = ""]) =>
      one({ type: "trouble", trouble: "lost-connection", other, ...lossIn(whole) }),
  },
  {
    pattern: new RegExp(`^${ADDRESS}: connected$`),
    read: ([, other = ""]) => one({ type: "reconnected", other }),
  },
  {
    pattern: POLL,
    read: (found) =>
      one({
        type: "trouble",
        trouble: "stood-still",
        forMs: Number(found[1]),
        ...(wasBusy(found) && { isBusy: true }),
      }),
  },
  {
    pattern: /^disconnected from the cluster \(election timeout\)/,
    read: () => one({ type: "trouble", trouble: "lost-majority" }),
  },
  {
    // Its tools give up waiting with SIGALRM, and write to the same journal.
    pattern: /^terminating with signal (?!14\b)/,
    read: () => one({ type: "trouble", trouble: "shutdown" }),
  },
];

export const OVSDB: LogSystem = {
  name: "OVSDB",
  product: "ovsdb",
  words: [
    "leader",
    "term ",
    "term:",
    "server ID",
    "OVN internal",
    "starting",
    "configuration",
    "connect",
    "inactiv",
    "poll interval",
    "election",
    "signal",
    "vote",
    "leave cluster",
    "leaving cluster",
  ],
  lines: LINES,
  signs: OVSDB_SIGNS,
  logger: /\|(?:raft|ovsdb_log)\|/,
  looksLikeRaft: /^(?:term \d+: |(?:this )?server (?:\w{4} )?(?:is leader|changed its vote))/,
  namesLeader: true,
};
