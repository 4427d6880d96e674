/** The lines of etcd 2.1 to 3.7, whose Raft names members by their ids. */
import {
  type LinePattern,
  type LogFact,
  type LogSystem,
  type Trouble,
  lossIn,
} from "../../log-fact.ts";
import { readDuration } from "../../log-time.ts";
import { addressIn } from "../../sign.ts";
import { type Facts, type FactsOf, SHUTDOWN, STARTED, owned } from "../facts.ts";
import { RAFT, messagePattern } from "./etcd-library.ts";
import { productWithEtcd } from "./etcd-products.ts";
import { ETCD_SIGNS } from "./etcd-signs.ts";

const text = (value: unknown): string => (typeof value === "string" ? value : "");
const other = (value: unknown): { readonly other?: string } =>
  text(value) === "" ? {} : { other: text(value) };

const lostConnection = (peer: unknown, error: unknown): Facts => {
  // A snapshot has a connection of its own, which may fail while the member's streams work.
  if (text(error).includes("on sendMsgSnap")) return [];
  const about = { ...other(peer), loss: lossIn(text(error)) };
  return { type: "trouble", trouble: "lost-connection", ...about };
};
const change = (type: "removed" | "reconnected", member: unknown): Facts =>
  text(member) === "" ? [] : { type, other: text(member) };
const troubleWithDuration = (trouble: Trouble, time: unknown, peer?: unknown): LogFact => {
  return { type: "trouble", trouble, forMs: readDuration(time), ...other(peer) };
};

/**
 * A pattern for a line of the etcd server. Its `local-member-id` field, if any, names the writer.
 */
function serverLine(words: string, factsOf: FactsOf): LinePattern {
  return {
    pattern: messagePattern(words),
    read: (found, fields) =>
      owned(factsOf(found, fields), text(fields["local-member-id"]) || undefined),
  };
}

const SERVER: readonly LinePattern[] = [
  // Match the earliest startup line, so that no line of a new process confirms old state.
  serverLine(
    "(?:recognized and used environment|Running:(?! [a-z/])|Running http and grpc server|" +
      "etcd Version: |" +
      "Welcome to Placement Driver)",
    () => STARTED,
  ),
  // This is etcd 2.0's first line. The pattern excludes 3.4 and newer, which log it late, without a
  // URL.
  serverLine("(?:etcd: )?listening for peers on http", () => STARTED),
  serverLine(
    "(?:listen tcp .*|(?:discovery|creating peer listener|run server) failed)$",
    ([whole = ""], { error = whole }) =>
      text(error).endsWith("address already in use") ? { type: "port-taken" } : [],
  ),
  serverLine("starting an etcd server$", (_, { name, "initial-cluster": cluster }) => {
    const pairs = text(cluster).matchAll(/([^,=]+)=\w+:\/\/([^,/]+)/g);
    const labels = Array.from(pairs, ([, label = "", address = ""]) => [label, address] as const);
    return text(name) === "" ? STARTED : [STARTED, { type: "named", name: text(name), labels }];
  }),
  serverLine(String.raw`name = (\S+)$`, ([, name = ""]) => [STARTED, { type: "named", name }]),
  serverLine(
    "(?:leader )?failed to send out heartbeat on time(?:.* for TIME)?",
    ([, late], fields) =>
      troubleWithDuration("late-heartbeat", late ?? fields["exceeded-duration"]),
  ),
  serverLine("(?:slow fdatasync|sync duration of TIME, expected less than)", ([, took], fields) =>
    troubleWithDuration("slow-disk", took ?? fields["took"]),
  ),
  // Ignore slow reads. They happen whenever there is no leader, so they don't show a slow member.
  serverLine(
    String.raw`(?:apply request|request .*) took too long(?: \(TIME)?`,
    ([whole = "", took], fields) =>
      text(fields["prefix"]).startsWith("read-only") || whole.startsWith('request "key:')
        ? []
        : troubleWithDuration("slow-apply", took ?? fields["took"]),
  ),
  serverLine("(?:peer|the connection with) (?:ID )?became inactive", ([whole, peer], fields) =>
    lostConnection(peer ?? fields["peer-id"], fields["error"] ?? whole),
  ),
  serverLine(
    "lost (?:the )?TCP streaming connection with (?:remote )?peer(?: ID)?",
    ([whole, peer], fields) =>
      lostConnection(peer ?? fields["remote-peer-id"], fields["error"] ?? whole),
  ),
  serverLine("(?:failed to (?:read|dial|write)|error posting to) ID(?: on |: )", ([whole, peer]) =>
    lostConnection(peer, whole),
  ),
  serverLine("(?:peer|the connection with) (?:ID )?became active", ([, peer], fields) =>
    change("reconnected", peer ?? fields["peer-id"]),
  ),
  // Count a new stream reader as a reconnection, because a stale stream may be reported as lost
  // after the peer became active again.
  serverLine(
    "established (?:a )?TCP streaming connection with (?:remote )?peer(?: ID)?",
    ([whole = "", peer], fields) =>
      whole.endsWith("reader)") || "stream-reader-type" in fields
        ? change("reconnected", peer ?? fields["remote-peer-id"])
        : [],
  ),
  serverLine("added member(?!.* from store)(?: ID)?", ([whole, peer], fields) => {
    const address = addressIn(JSON.stringify(fields["added-peer-peer-urls"] ?? whole));
    const id = text(peer ?? fields["added-peer-id"]);
    return id === "" ? [] : { type: "added", other: id, ...(address && { address }) };
  }),
  serverLine("recovered/added member from store", (_, fields) => {
    const address = addressIn(JSON.stringify(fields["recovered-remote-peer-urls"] ?? ""));
    const about = { ...other(fields["recovered-remote-peer-id"]), ...(address && { address }) };
    return { type: "mentions", ...about };
  }),
  serverLine("(?:ID|started) as single-node;", () => ({ type: "mentions", isSole: true })),
  // Unlike "added member", this line never names the writer itself.
  serverLine(String.raw`starting peer ID\.\.\.`, ([, peer]) => ({
    type: "mentions",
    ...other(peer),
  })),
  serverLine("removed member(?: ID)?", ([, peer], fields) =>
    change("removed", peer ?? fields["removed-remote-peer-id"]),
  ),
  serverLine("(?:received .*signal[;,]? shutting down|closing etcd server$)", () => SHUTDOWN),
  serverLine("prober found high clock drift", (_, fields) =>
    troubleWithDuration("clock-drift", fields["clock-drift"], fields["remote-peer-id"]),
  ),
  serverLine(
    String.raw`the clock difference against peer ID is too high \[TIME`,
    ([, peer, drift]) => troubleWithDuration("clock-drift", drift, peer),
  ),
];

export const ETCD: LogSystem = {
  name: "etcd",
  knowsMembersBy: "ids",
  product: productWithEtcd,
  words: [
    "leader",
    "term ",
    "term:",
    "newRaft",
    "single-node",
    " MsgVote",
    " MsgPreVote",
    "configuration",
    "starting",
    "Running",
    "Welcome to Pl",
    "Version: ",
    "for peers on",
    "used environment",
    "already in use",
    "name =",
    "name\u{a0}=",
    "heartbeat",
    "quorum",
    "fdatasync",
    "sync duration",
    "became",
    "on stream",
    "error posting",
    "connect",
    "d member",
    "signal",
    "closing",
    "clock",
    'took":"#s',
    'took": "#s',
    'took":"#m#',
    'took": "#m#',
    "long (#s",
  ],
  lines: [...RAFT, ...SERVER],
  looksLikeRaft: new RegExp(
    String.raw`^(?:raft\.node: |[0-9a-f]{6,16} .*\b(?:term:? \d|leader|vote|Msg[A-Z]|` +
      String.raw`configuration)|[0-9a-f]{1,5} (?:became |\[(?:log)?term))`,
  ),
  signs: ETCD_SIGNS,
  logger: new RegExp(
    String.raw`(?:\| |"caller":"|\t)(?:etcd\w+|wal|backend|mvcc|raft\w*|membership|snap)[:/]|` +
      String.raw`\| (?:embed|pkg/\w+):|etcd\[\d+\]:|:\d\d \S+ etcd: |etcdmain[:/]|` +
      String.raw`go\.etcd\.io/etcd/server|\[PD:server:`,
  ),
  namesLeader: true,
  announcesStepDown: true,
  listsMembers: "one by one",
  sharesAlarms: true,
  renewsIds: true,
};
