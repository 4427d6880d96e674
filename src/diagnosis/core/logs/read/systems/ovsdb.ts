/** The lines of clustered OVSDB, the database of Open vSwitch and OVN, from 2.9 to 4.0. */
import { type LinePattern, type LogSystem, lossIn } from "../log-fact.ts";
import { LOST_MAJORITY, SHUTDOWN, STARTED, became, follows, line, lostLink } from "./facts.ts";
import { ADDRESS, OVSDB_SIGNS, POLL, wasBusy } from "./ovsdb-signs.ts";
import { FIRST_CLIENT_PORT } from "../sign.ts";

const LINES: readonly LinePattern[] = [
  line(/^local server ID is (\w+)/, ([, name = ""]) => [
    STARTED,
    { type: "named", name, isSole: true },
  ]),
  line(
    /^term (\d+): (?:\d+ ms timeout expired, )?starting election( \(pre-vote\))?/,
    ([, term, pre]) => became(pre === undefined ? "candidate" : "pre-candidate", term),
  ),
  line(/^term (\d+): elected leader by(?: \S+ of (\d+) servers)?/, ([, term, servers]) => ({
    ...became("leader", term),
    ...(servers === "1" && { isSole: true }),
  })),
  // Recognise ovn-northd and ovn-controller as clients, since their other lines look like a
  // server's.
  line(/^OVN (?:[NS]B IDL reconnected|internal version)/, () => ({ type: "client" })),
  line(/^server (\w+) is leader for term (\d+)/, ([, leader = "", term]) => follows(leader, term)),
  // The server that sent this reply has a higher term than the leader had.
  line(
    /^rejecting term \d+ < current term \d+ received in append_reply .* server (\w+)/,
    ([, other = ""]) => ({ type: "outdated", other }),
  ),
  line(/^leader for term (\d+) changed from \w+ to (\w+)/, ([, term, leader = ""]) =>
    follows(leader, term),
  ),
  line(/^(\w{4}): (starting to leave|finished leaving) cluster/, ([, name = "", stage]) => [
    { type: "named", name },
    stage === "finished leaving"
      ? { type: "removed", other: name }
      : { type: "trouble", trouble: "resigned", why: "it is leaving the cluster" },
  ]),
  line(/^(?:rejecting (?:term|append_req)|rejected append_reply|ignoring (?:pre-)?vote re)/),
  line(/^transferring leadership to (\w+) because/, ([, to = ""]) => ({ type: "transfer", to })),
  line(/^Transferring leadership/, () => ({ type: "transfer" })),
  line(/^received leadership transfer from (\w+) in term/, ([, other = ""]) => ({
    type: "was-handed",
    other,
  })),
  line(
    String.raw`^starting to add server (\w+) \(\w+ at ${ADDRESS}\)`,
    ([, name = "", address = ""]) => ({ type: "members", names: [name], also: [address] }),
  ),
  line(`^${ADDRESS}: learned server ID (\\w+)`, ([, address = "", name = ""]) =>
    Number(/\d+$/.exec(address)?.[0]) < FIRST_CLIENT_PORT
      ? { type: "members", names: [name], also: [address] }
      : [],
  ),
  line(/^server (\w+) (added to|removed from) configuration/, ([, other = "", change]) => ({
    type: change === "added to" ? "added" : "removed",
    other,
  })),
  line(
    `^${ADDRESS}: (?:connection (?:closed by peer|dropped|attempt)|no response to inactivity)`,
    ([whole = "", other = ""]) => lostLink(other, lossIn(whole)),
  ),
  line(`^${ADDRESS}: connected$`, ([, other = ""]) => ({ type: "reconnected", other })),
  line(POLL, (found) => ({
    type: "trouble",
    trouble: "stood-still",
    forMs: Number(found[1]),
    ...(wasBusy(found) && { isBusy: true }),
  })),
  line(/^disconnected from the cluster \(election timeout\)/, () => LOST_MAJORITY),
  // Exclude SIGALRM (14): OVSDB's tools time out with it, and write to the same journal.
  line(/^terminating with signal (?!14\b)/, () => SHUTDOWN),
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
