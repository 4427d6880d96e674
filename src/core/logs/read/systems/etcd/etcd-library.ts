/** The lines of etcd's Raft library, which Docker Swarm, Dgraph and TiDB's PD write too. */
import type { LinePattern, LogFact, LogRole, OwnedFact } from "../../log-fact.ts";

export const by = (member: string | undefined, fact: LogFact): readonly OwnedFact[] => [
  member === undefined ? { fact } : { fact, member },
];

/** The beginning of a line: ID, TERM and TIME each stand for one value, which `read` gets. */
export function line(text: string): RegExp {
  // Where line ends were lost, the next line's year follows a term at once.
  const TERM = String.raw`(\d+?)(?=\D|$|\d{4}[-/]\d\d[-/])`;
  const values = { ID: "([0-9a-f]+)", TERM, TIME: "([0-9.a-zµ]+)" };
  return new RegExp(`^${text.replaceAll(/ID|TERM|TIME/g, (name) => values[name as "ID"])}`);
}

/** Only configurations have decimal ids. */
function fromDecimal(ids: string): readonly string[] {
  return (ids.match(/\d+/g) ?? []).map((id) => BigInt(id).toString(16));
}

/** Another line tells of the same, or they change nothing. */
const NO_NEWS = [
  "is starting a new election",
  "no leader at",
  ".* MsgPreVote",
  "has received ",
  "ignored a .* with lower term",
  "not forwarding to leader",
  "cannot campaign",
  String.raw`(?:\(leader \w+\) )?A tick missed to fire`,
  "is unpromotable",
  "ignoring conf change",
  "sen[dst]+ MsgTimeoutNow",
  "abort previous transfer",
  "(?:starts|finished) leadership transfer",
  "transfer leadership to .* in progress",
  ".*(?:restored?|ignored|commit to) snapshot",
];

export const RAFT: readonly LinePattern[] = [
  {
    pattern: line(String.raw`ID became (follower|candidate|pre-candidate|leader) at term TERM`),
    read: ([, id, role, term]) =>
      by(id, { type: "role", role: role as LogRole, term: Number(term) }),
  },
  {
    pattern: line(String.raw`raft\.node: ID elected leader ID at term TERM`),
    read: ([, id, leader = "", term]) => by(id, { type: "follows", leader, term: Number(term) }),
  },
  {
    pattern: line(String.raw`raft\.node: ID changed leader from ID to ID at term TERM`),
    read: ([, id, lost = "", leader = "", term]) =>
      by(id, { type: "follows", leader, lost, term: Number(term) }),
  },
  {
    pattern: line(String.raw`raft\.node: ID lost leader ID at term TERM`),
    read: ([, id, lost = "", term]) => by(id, { type: "follows", lost, term: Number(term) }),
  },
  {
    pattern: line(String.raw`ID \[.*\] sent (?:MsgVote|vote) request to ID at term TERM`),
    read: ([, id, to = "", term]) => by(id, { type: "requested", other: to, term: Number(term) }),
  },
  {
    pattern: line(String.raw`ID \[.*\] received a MsgVote message .* from ID \[term: TERM\]`),
    read: ([, id, from = "", term]) =>
      by(id, { type: "was-requested", other: from, term: Number(term) }),
  },
  {
    pattern: line(String.raw`ID \[term:? \d+\] received a (\w+) message with higher term from ID`),
    read: ([, id, kind = "", other = ""]) =>
      by(id, { type: "outdated", other, ...(kind.endsWith("Resp") && { isReply: true }) }),
  },
  {
    pattern: line(String.raw`ID \[term:? \d+\] received MsgTimeoutNow from ID`),
    read: ([, id, from = ""]) => by(id, { type: "was-handed", other: from }),
  },
  {
    // The term in this line is its own, not that of the request.
    pattern: line(String.raw`ID \[.*\] ignored (?:MsgVote|vote) from ID`),
    read: ([, id, from = ""]) => by(id, { type: "voted", other: from, granted: false }),
  },
  {
    pattern: line(
      String.raw`ID \[.*\] (\w+)(?: MsgVote| vote)? (?:for|from) ID \[.*\] at term TERM`,
    ),
    read: ([, id, word, whom = "", term]) => {
      const granted = word === "cast" || word === "voted";
      return by(id, { type: "voted", other: whom, term: Number(term), granted });
    },
  },
  {
    pattern: line(String.raw`ID received (?:MsgVoteResp|vote)( rejection)? from ID at term TERM`),
    read: ([, id, rejection, from = "", term]) =>
      by(id, {
        type: "received-vote",
        other: from,
        term: Number(term),
        granted: rejection === undefined,
      }),
  },
  {
    pattern: line(String.raw`ID \[.*\] (?:ignored|rejected|cast) MsgPreVote (?:from|for) ID`),
    read: ([, id, from = ""]) => by(id, { type: "pre-voted", other: from }),
  },
  {
    pattern: line("ID forgetting leader ID at term TERM"),
    read: ([, id, lost = "", term]) => by(id, { type: "follows", lost, term: Number(term) }),
  },
  { pattern: line(String.raw`ID (?:\[.*?\] )?(?:${NO_NEWS.join("|")})`), read: () => [] },
  {
    pattern: line(String.raw`ID stepped down to follower since quorum is not active`),
    read: ([, id]) => by(id, { type: "trouble", trouble: "lost-majority" }),
  },
  {
    pattern: line(String.raw`ID \[term:? \d+\] starts to transfer leadership to ID`),
    read: ([, id, to = ""]) => by(id, { type: "transfer", to }),
  },
  {
    pattern: line(String.raw`newRaft ID \[peers: \[([0-9a-f, ]*)\]`),
    read: ([, id, peers = ""]) => {
      const names = peers.split(/[, ]+/).filter((name) => name !== "");
      return [...by(id, { type: "raft-started" }), ...by(id, { type: "members", names })];
    },
  },
  {
    pattern: line(String.raw`ID switched to configuration voters=\(([0-9 ]*)\)`),
    read: ([whole = "", id, voters = ""]) => {
      const learners = fromDecimal(/ learners=\(([0-9 ]*)\)/.exec(whole)?.[1] ?? "");
      return by(id, { type: "members", names: [...fromDecimal(voters), ...learners], learners });
    },
  },
];
