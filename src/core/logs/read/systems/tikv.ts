/** The lines of TiKV, whose Raft is a port of etcd's: one group for each region. */
import {
  type LinePattern,
  type LogFact,
  type LogRole,
  type LogSystem,
  type OwnedFact,
  lossIn,
} from "../log-fact.ts";
import { RAFT } from "./etcd/etcd-library.ts";
import { TIKV_SIGNS } from "./tikv-signs.ts";

type Fields = Readonly<Record<string, unknown>>;

/** In JSON, ids are numbers and votes are booleans. */
const text = (value: unknown): string =>
  typeof value === "string" || typeof value === "number" || typeof value === "boolean"
    ? String(value)
    : "";
/** The members of a region are identified by number. */
const peer = (id: unknown): string => `peer:${text(id)}`;

function line(
  pattern: RegExp,
  factsOf: (words: readonly string[], fields: Fields) => readonly LogFact[],
): LinePattern {
  return {
    pattern,
    read: ([, ...words], fields) => {
      const id = text(fields["raft_id"] ?? fields["peer_id"]);
      const named: readonly LogFact[] = id === "" ? [] : [{ type: "named", name: peer(id) }];
      const group = `region ${text(fields["region_id"]) || "?"}`;
      const facts = factsOf(words, fields);
      return facts.length === 0
        ? []
        : [...named, ...facts].map((fact): OwnedFact => ({ fact, group }));
    },
  };
}

/** Lines of the store, which concern all its regions. */
function storeLine(pattern: RegExp, factsOf: (fields: Fields) => readonly LogFact[]): LinePattern {
  return { pattern, read: (_, fields) => factsOf(fields).map((fact) => ({ fact })) };
}

/** Other stores go by their addresses. */
function connection(pattern: RegExp, factOf: (other: string, fields: Fields) => LogFact) {
  return storeLine(pattern, (fields) => {
    const store = text(fields["store_id"]);
    return store === "" ? [] : [factOf(text(fields["addr"]) || `store ${store}`, fields)];
  });
}

/** The lines around these say what came of them. */
const ROUTINE = new RegExp(
  String.raw`^(?:starting a new election|ignored a message with lower|` +
    String.raw`(?:\d+ )?\[(?:log_term|commit): |no leader(?: at term|;)|cannot campaign|` +
    "sen[td]s? MsgT|" +
    String.raw`\[term \d+\] (?:transfer leadership|abort prev))`,
);

/** A pre-vote is logged in the same words as a vote. */
const isReal = (fields: Fields): boolean =>
  !/PreVote/.test(text(fields["msg type"]) + text(fields["type"]));

const LINES: readonly LinePattern[] = [
  line(/^became (follower|candidate|pre-candidate|leader) at term (\d+)/, ([role, term]) => [
    { type: "role", role: role as LogRole, term: Number(term) },
  ]),
  line(
    /^\[logterm.*\] (cast|rejected) vote (?:for|from) (\d+) .* at term (\d+)/,
    (words, fields) => {
      const [answer, other, term] = words;
      const granted = answer === "cast";
      return isReal(fields)
        ? [{ type: "voted", other: peer(other), term: Number(term), granted }]
        : [];
    },
  ),
  line(/^\[logterm.*\] ignored vote from (\d+)/, ([from], fields) => [
    isReal(fields)
      ? { type: "voted", other: peer(from), granted: false }
      : { type: "pre-voted", other: peer(from) },
  ]),
  // It says which peer of the region this store is.
  line(/^switched to configuration$/, () => [{ type: "mentions" }]),
  line(/^received votes response/, (_, fields) => {
    const [other, term] = [peer(fields["from"]), Number(fields["term"])];
    const granted = text(fields["vote"]) === "true";
    return isReal(fields) ? [{ type: "received-vote", other, term, granted }] : [];
  }),
  line(/^broadcasting vote request/, (_, fields) => {
    const others = text(fields["to"]).match(/\d+/g) ?? [];
    const term = Number(fields["term"]);
    return isReal(fields)
      ? others.map((other) => ({ type: "requested", other: peer(other), term }) as const)
      : [];
  }),
  line(/^received a message with higher term from (\d+)/, ([other]) => [
    { type: "outdated", other: peer(other) },
  ]),
  line(/^\[term \d+\] starts to transfer leadership to (\d+)/, ([to]) => [
    { type: "transfer", to: peer(to) },
  ]),
  line(/^\[term \d+\] received MsgTimeoutNow from (\d+)/, ([other]) => [
    { type: "was-handed", other: peer(other) },
  ]),
  line(/^stepped down to follower since quorum is not active/, () => [
    { type: "trouble", trouble: "lost-majority" },
  ]),
  line(/^leader missing longer than/, () => [{ type: "follows" }]),
  line(ROUTINE, () => []),
  storeLine(/^Welcome to TiKV/, () => [{ type: "started" }]),
  storeLine(/^receive signal \w+, (?:stopping server|starting graceful)/, () => [
    { type: "trouble", trouble: "shutdown" },
  ]),
  storeLine(/^put store to PD/, (fields) => {
    const name = /\baddress: \\?"((?:[\w.-]+|\[[\da-f:]+\]):\d+)/.exec(text(fields["store"]))?.[1];
    return name === undefined ? [] : [{ type: "named", name }];
  }),
  connection(/^(?:connection aborted|wait connect timeout)$/, (other, fields) => {
    const error = text(fields["receiver_err"]).replace("Socket closed", "EOF");
    return { type: "trouble", trouble: "lost-connection", other, ...lossIn(error) };
  }),
  connection(/^connection established$/, (other) => ({ type: "reconnected", other })),
];

/** Up to 3.0 the lines are etcd's, behind the region and with other names for the messages. */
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
  complainsEveryMs: 30_000,
  groups: { metadata: [], kindOf: () => "region", logsStepDown: true },
  looksLikeRaft:
    /^(?:became [\w-]+ at term|received (?:votes|MsgT)|broadcasting vote|\[(?:logterm:|term) \d)/,
};
