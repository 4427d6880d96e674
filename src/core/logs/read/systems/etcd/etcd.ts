/** The lines of etcd 2.1 to 3.7, whose Raft names members by their ids. */
import { readDuration } from "../../log-time.ts";
import { type LinePattern, type LogSystem, type OwnedFact, lossIn } from "../../log-fact.ts";
import { addressIn } from "../../signs/sign.ts";
import { RAFT, by, line } from "./etcd-library.ts";
import { productWithEtcd } from "./etcd-products.ts";
import { ETCD_SIGNS } from "./etcd-signs.ts";

const text = (value: unknown): string => (typeof value === "string" ? value : "");
const other = (value: unknown): { readonly other?: string } =>
  text(value) === "" ? {} : { other: text(value) };
const lasting = (value: unknown): { readonly forMs?: number } => {
  const forMs = readDuration(value);
  return forMs === undefined ? {} : { forMs };
};

const lostConnection = (peer: unknown, error: unknown): readonly OwnedFact[] => {
  // A snapshot has a connection of its own, which may fail while the member's streams work.
  if (text(error).includes("on sendMsgSnap")) return [];
  const about = { ...other(peer), ...lossIn(text(error)) };
  return by(undefined, { type: "trouble", trouble: "lost-connection", ...about });
};
const change = (type: "added" | "removed" | "reconnected", member: unknown): readonly OwnedFact[] =>
  text(member) === "" ? [] : by(undefined, { type, other: text(member) });
const clockDrift = (peer: unknown, drift: unknown): readonly OwnedFact[] => {
  const about = { ...other(peer), ...lasting(drift) };
  return by(undefined, { type: "trouble", trouble: "clock-drift", ...about });
};

const SERVER: readonly LinePattern[] = [
  {
    // Match the earliest startup line, so that no line of a new process confirms old state.
    pattern: line(
      "(?:recognized and used environment|Running:(?! [a-z/])|Running http and grpc server|" +
        "etcd Version: |" +
        "Welcome to Placement Driver)",
    ),
    read: () => by(undefined, { type: "started" }),
  },
  {
    // The first line of version 2.0. From 3.4 on it comes late, and has no URL.
    pattern: line("(?:etcd: )?listening for peers on http"),
    read: () => by(undefined, { type: "started" }),
  },
  {
    pattern: /^(?:listen tcp .*|(?:discovery|creating peer listener|run server) failed)$/,
    read: ([whole = ""], { error = whole }) =>
      text(error).endsWith("address already in use") ? by(undefined, { type: "port-taken" }) : [],
  },
  {
    pattern: line(String.raw`starting an etcd server$`),
    read: (_, { name, "initial-cluster": cluster }) => {
      const pairs = text(cluster).matchAll(/([^,=]+)=\w+:\/\/([^,/]+)/g);
      const labels = Array.from(pairs, ([, label = "", address = ""]) => [label, address] as const);
      return [
        ...by(undefined, { type: "started" }),
        ...(text(name) === "" ? [] : by(undefined, { type: "named", name: text(name), labels })),
      ];
    },
  },
  {
    pattern: line(String.raw`name = (\S+)$`),
    read: ([, name = ""]) => [
      ...by(undefined, { type: "started" }),
      ...by(undefined, { type: "named", name }),
    ],
  },
  {
    pattern: line(String.raw`(?:leader )?failed to send out heartbeat on time(?:.* for TIME)?`),
    read: ([, late], fields) => {
      const forMs = lasting(late ?? fields["exceeded-duration"]);
      return by(undefined, { type: "trouble", trouble: "late-heartbeat", ...forMs });
    },
  },
  {
    pattern: line(String.raw`(?:slow fdatasync|sync duration of TIME, expected less than)`),
    read: ([, took], fields) =>
      by(undefined, { type: "trouble", trouble: "slow-disk", ...lasting(took ?? fields["took"]) }),
  },
  {
    // Reads are slow whenever there is no leader: they say nothing of the member.
    pattern: line(String.raw`(?:apply request|request .*) took too long(?: \(TIME)?`),
    read: ([whole = "", took], fields) =>
      text(fields["prefix"]).startsWith("read-only") || whole.startsWith('request "key:')
        ? []
        : by(undefined, {
            type: "trouble",
            trouble: "slow-apply",
            ...lasting(took ?? fields["took"]),
          }),
  },
  {
    pattern: line(String.raw`(?:peer|the connection with) (?:ID )?became inactive`),
    read: ([whole, peer], fields) =>
      lostConnection(peer ?? fields["peer-id"], fields["error"] ?? whole),
  },
  {
    pattern: line(String.raw`lost (?:the )?TCP streaming connection with (?:remote )?peer(?: ID)?`),
    read: ([whole, peer], fields) =>
      lostConnection(peer ?? fields["remote-peer-id"], fields["error"] ?? whole),
  },
  {
    pattern: line("(?:failed to (?:read|dial|write)|error posting to) ID(?: on |: )"),
    read: ([whole, peer]) => lostConnection(peer, whole),
  },
  {
    pattern: line(String.raw`(?:peer|the connection with) (?:ID )?became active`),
    read: ([, peer], fields) => change("reconnected", peer ?? fields["peer-id"]),
  },
  {
    // A stale stream may be closed after the peer became active again. Then it is read anew.
    pattern: line("established (?:a )?TCP streaming connection with (?:remote )?peer(?: ID)?"),
    read: ([whole = "", peer], fields) =>
      whole.endsWith("reader)") || "stream-reader-type" in fields
        ? change("reconnected", peer ?? fields["remote-peer-id"])
        : [],
  },
  {
    pattern: line(String.raw`added member(?!.* from store)(?: ID)?`),
    read: ([whole, peer], fields) => {
      const address = addressIn(JSON.stringify(fields["added-peer-peer-urls"] ?? whole));
      return change("added", peer ?? fields["added-peer-id"]).map(({ fact }) => ({
        fact: { ...fact, ...(address !== undefined && { address }) },
      }));
    },
  },
  {
    pattern: line("recovered/added member from store"),
    read(_, fields) {
      const address = addressIn(JSON.stringify(fields["recovered-remote-peer-urls"] ?? ""));
      const about = { ...other(fields["recovered-remote-peer-id"]), ...(address && { address }) };
      return by(undefined, { type: "mentions", ...about });
    },
  },
  {
    // Unlike “added member”, it never says this of itself.
    pattern: line(String.raw`starting peer ID\.\.\.`),
    read: ([, peer]) => by(undefined, { type: "mentions", ...other(peer) }),
  },
  {
    pattern: line(String.raw`removed member(?: ID)?`),
    read: ([, peer], fields) => change("removed", peer ?? fields["removed-remote-peer-id"]),
  },
  {
    pattern: line(String.raw`(?:received .*signal[;,]? shutting down|closing etcd server$)`),
    read: () => by(undefined, { type: "trouble", trouble: "shutdown" }),
  },
  {
    pattern: line("prober found high clock drift"),
    read: (_, fields) => clockDrift(fields["remote-peer-id"], fields["clock-drift"]),
  },
  {
    pattern: line(String.raw`the clock difference against peer ID is too high \[TIME`),
    read: ([, peer, drift]) => clockDrift(peer, drift),
  },
];

/** In a file that mixes several members, only this field says who wrote a line. */
function withLocalMember({ pattern, read }: LinePattern): LinePattern {
  return {
    pattern,
    read: (found, fields) =>
      read(found, fields).flatMap(({ fact }) =>
        by(text(fields["local-member-id"]) || undefined, fact),
      ),
  };
}

export const ETCD: LogSystem = {
  name: "etcd",
  knowsMembersBy: "ids",
  product: productWithEtcd,
  words: [
    "leader",
    "term ",
    "term:",
    "newRaft",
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
    "long (#s",
  ],
  lines: [...RAFT, ...SERVER.map(withLocalMember)],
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
