/** The lines of TiKV, whose Raft is a port of etcd's: one group for each region. */
import type { JsonObject } from "#viewer/core/base/index.ts";
import {
  type LinePattern,
  type LogFact,
  type LogRole,
  type LogSystem,
  lossIn,
} from "../log-fact.ts";
import {
  type FactsOf,
  LOST_MAJORITY,
  SHUTDOWN,
  STARTED,
  became,
  line,
  lostLink,
  owned,
  voted,
  gotVote,
  request,
  peer,
} from "./facts.ts";
import { RAFT } from "./etcd/etcd-library.ts";
import { TIKV_SIGNS } from "./tikv-signs.ts";

/** A field's value as a string. In JSON logs, ids are numbers and votes are booleans. */
const text = (value: unknown): string =>
  typeof value === "string" || typeof value === "number" || typeof value === "boolean"
    ? String(value)
    : "";

function regionLine(pattern: RegExp, factsOf: FactsOf): LinePattern {
  return {
    pattern,
    read: ([, ...words], fields) => {
      const id = text(fields["raft_id"] ?? fields["peer_id"]);
      const group = `region ${text(fields["region_id"]) || "?"}`;
      const facts = owned(factsOf(words, fields), undefined, group);
      if (facts.length === 0 || id === "") return facts;
      return [{ fact: { type: "named", name: peer(id) }, group }, ...facts];
    },
  };
}

/** A pattern for a line about a connection. The other store is named by its address, if given. */
function connection(pattern: RegExp, factOf: (other: string, fields: JsonObject) => LogFact) {
  return line(pattern, (_, fields) => {
    const store = text(fields["store_id"]);
    return store === "" ? [] : [factOf(text(fields["addr"]) || `store ${store}`, fields)];
  });
}

/** Raft lines that are ignored, because nearby lines show their outcome. */
const ROUTINE = new RegExp(
  String.raw`^(?:starting a new election|ignored a message with lower|` +
    String.raw`(?:\d+ )?\[(?:log_term|commit): |no leader(?: at term|;)|cannot campaign|` +
    "sen[td]s? MsgT|" +
    String.raw`\[term \d+\] (?:transfer leadership|abort prev))`,
);

/** Whether a line is about a real vote. A pre-vote has the same message, but another type field. */
const isRealVote = (fields: JsonObject): boolean =>
  !/PreVote/.test(text(fields["msg type"]) + text(fields["type"]));

const LINES: readonly LinePattern[] = [
  regionLine(/^became (follower|candidate|pre-candidate|leader) at term (\d+)/, ([role, term]) =>
    became(role as LogRole, term),
  ),
  regionLine(
    /^\[logterm.*\] (cast|rejected) vote (?:for|from) (\d+) .* at term (\d+)/,
    ([answer, other, term], fields) =>
      isRealVote(fields) ? voted(peer(other), answer === "cast", term) : [],
  ),
  regionLine(/^\[logterm.*\] ignored vote from (\d+)/, ([from], fields) => [
    isRealVote(fields) ? voted(peer(from), false) : { type: "pre-voted", other: peer(from) },
  ]),
  // This line is read only for its fields, which give the store's peer id in the region.
  regionLine(/^switched to configuration$/, () => [{ type: "mentions" }]),
  regionLine(/^received votes response/, (_, fields) => {
    const granted = text(fields["vote"]) === "true";
    return isRealVote(fields) ? gotVote(peer(text(fields["from"])), granted, fields["term"]) : [];
  }),
  regionLine(/^broadcasting vote request/, (_, fields) => {
    const others = text(fields["to"]).match(/\d+/g) ?? [];
    const term = Number(fields["term"]);
    return isRealVote(fields) ? others.map((other) => request("requested", peer(other), term)) : [];
  }),
  regionLine(/^received a message with higher term from (\d+)/, ([other]) => [
    { type: "outdated", other: peer(other) },
  ]),
  regionLine(/^\[term \d+\] starts to transfer leadership to (\d+)/, ([to]) => [
    { type: "transfer", to: peer(to) },
  ]),
  regionLine(/^\[term \d+\] received MsgTimeoutNow from (\d+)/, ([other]) => [
    { type: "was-handed", other: peer(other) },
  ]),
  regionLine(/^stepped down to follower since quorum is not active/, () => LOST_MAJORITY),
  regionLine(/^leader missing longer than/, () => [{ type: "follows" }]),
  regionLine(ROUTINE, () => []),
  // The remaining lines are about the whole store, and apply to all its regions.
  line(/^Welcome to TiKV/, () => STARTED),
  line(/^receive signal \w+, (?:stopping server|starting graceful)/, () => SHUTDOWN),
  line(/^put store to PD/, (_, fields) => {
    const name = /\baddress: \\?"((?:[\w.-]+|\[[\da-f:]+\]):\d+)/.exec(text(fields["store"]))?.[1];
    return name === undefined ? [] : [{ type: "named", name }];
  }),
  connection(/^(?:connection aborted|wait connect timeout)$/, (other, fields) => {
    const error = text(fields["receiver_err"]).replace("Socket closed", "EOF");
    return lostLink(other, lossIn(error));
  }),
  connection(/^connection established$/, (other) => ({ type: "reconnected", other })),
];

/**
 * Adapts an etcd pattern to TiKV 3.0 and older, which log etcd's lines with a region prefix and
 * different names for the vote messages.
 */
function oldLine({ pattern, read }: LinePattern): LinePattern {
  const words = pattern.source
    .slice(1)
    .replaceAll("MsgVoteResp", "MsgVoteResponse")
    .replaceAll(/Msg(?=(?:Pre)?Vote)/g, "MsgRequest");

  return {
    pattern: new RegExp(String.raw`^\[region \d+\] ${words}`),
    read: (found, fields) => {
      const group = /region \d+/.exec(found[0] ?? "")?.[0] ?? "";
      return read(found, fields).flatMap(({ fact, member }) => [
        { fact: { type: "named", name: peer(member) }, group },
        { fact: withPeers(fact), group },
      ]);
    },
  };
}

function withPeers(fact: LogFact): LogFact {
  if (fact.type === "transfer") return { ...fact, to: peer(fact.to) };
  return "other" in fact ? { ...fact, other: peer(fact.other) } : fact;
}

const OLD_LINES = RAFT.filter(({ pattern }) => /^\^\((?!.*voters=)/.test(pattern.source)).map(
  oldLine,
);

const STORE_WORDS = ["receive signal", "put store to", "connection established"];

export const TIKV: LogSystem = {
  name: "TiKV",
  knowsMembersBy: "peer ids",
  product: "tikv",
  words: ["term ", "term:", "vote", "quorum", "switched to", "Welcome to", ...STORE_WORDS],
  lines: [...LINES, ...OLD_LINES],
  signs: TIKV_SIGNS,
  logger: /\w\.rs:\d+[\]"]/,
  // raft_client.rs pauses for up to 5 s, and waits as long for a connection. A connection that
  // hangs is found by gRPC's keepalive within 13 s.
  complainsEveryMs: 30_000,
  groups: { metadata: [], kindOf: () => "region", logsStepDown: true },
  looksLikeRaft:
    /^(?:became [\w-]+ at term|received (?:votes|MsgT)|broadcasting vote|\[(?:logterm:|term) \d)/,
};
