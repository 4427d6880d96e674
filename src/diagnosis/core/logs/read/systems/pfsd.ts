/** The lines of pfsd's own Raft (master of 2017). Only the leader logs the term and who leads. */
import type { LinePattern, LogFact, LogSystem } from "../log-fact.ts";
import { SHUTDOWN, STARTED, became, line } from "./facts.ts";

const NODE = /nodes:<ip:"([^"]*)" port:"(\d+)"[^>]*? node_id:"([^"]+)"/g;

function membersIn(text: string): readonly LogFact[] {
  const nodes = [...text.matchAll(NODE)];
  const names = nodes.map(([, ip, port]) => `${ip}:${port}`);
  return [{ type: "members", names, also: nodes.map(([, , , id = ""]) => id), learners: [] }];
}

const LINES: readonly LinePattern[] = [
  line(/^main: Peer address: (\S+)/, ([, name = ""]) => [
    STARTED,
    { type: "named", name, isSole: true },
  ]),
  line(/^RaftNetworkServer started/, () => [{ type: "raft-started" }]),
  // This doesn't match `type:FutureConfiguration`, which is only the first half of a change.
  line(/^New configuration applied: (nodes:.*)/, ([, nodes = ""]) => membersIn(nodes)),
  line(/^Starting new election$/, () => became("candidate")),
  line(/^Started leading for term +(\d+)/, ([, term]) => became("leader", term)),
  line(/^(?:Stopped leading$|Stopping election, higher term|Node not included in current)/, () =>
    became("follower"),
  ),
  line(
    /^(?:main: SIG(?:TERM|HUP) received\.|Exiting (?:election timeout|heartbeat) loop$)/,
    () => SHUTDOWN,
  ),
  // Use pings as signs of life. "Got response from" won't do, as it is logged for failed calls too.
  line(/^pnetserver: Got Ping from Node:.*globals\.Node=([^)\s]+)/, ([, other = ""]) => [
    { type: "pinged", other, isAddress: true },
  ]),
  line(/^pnetclient: Can't ping (\S+)/, ([, other = ""]) => [
    { type: "trouble", trouble: "lost-connection", other, isAddress: true },
  ]),
  line(/^(?:Node elected leader with|Sending RequestVote RPCs|Vote granted\. Current votes)/),
  line(/^Configuration change requested/),
  line(/^New configuration applied: /),
  line(/^Exiting (?:election|(?:elction|leading|configuration) managment) loop$/),
];

export const PFSD: LogSystem = {
  name: "pfsd",
  product: () => ({ program: undefined, process: "pfsd" }),
  words: [
    "election",
    "leading",
    "Vote RPCs",
    "Current votes",
    "leader with",
    "heartbeat",
    "configuration",
    "Peer address",
    "intercom: #-",
    "RaftNetworkServer",
    "SIGTERM",
    "SIGHUP",
    "Got Ping",
    "t ping ",
  ],
  lines: LINES,
  looksLikeRaft: /^(?:(?:Start|Stop)\w+ (?:new )?(?:leading|election)|Node elected leader )/,
  // A minute between pings, and some seconds more for each address that does not answer.
  paceMs: 90_000,
  changesPort: true,
  // Election timeouts are 3 to 6 s, and times have whole seconds.
  candidacyMs: 8_000,
};
