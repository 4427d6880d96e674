/** The lines of etcd's Raft library, which Docker Swarm, Dgraph and TiDB's PD write too. */
import type { LinePattern, LogRole } from "../../log-fact.ts";
import {
  type Facts,
  LOST_MAJORITY,
  became,
  follows,
  owned,
  voted,
  gotVote,
  request,
} from "../facts.ts";

/** Builds a pattern for the start of a message. ID, TERM and TIME each become a capture group. */
export function messagePattern(text: string): RegExp {
  // Stop before a date: if line breaks were lost, the next line's year directly follows the term.
  const TERM = String.raw`(\d+?)(?=\D|$|\d{4}[-/]\d\d[-/])`;
  const values = { ID: "([0-9a-f]+)", TERM, TIME: "([0-9.a-zµ]+)" };
  return new RegExp(`^${text.replaceAll(/ID|TERM|TIME/g, (name) => values[name as "ID"])}`);
}

/** A pattern whose first capture group is the writer's id. `factsOf` gets the other groups. */
function raftLine(text: string, factsOf: (values: string[], whole: string) => Facts): LinePattern {
  return {
    pattern: messagePattern(text),
    read: (found) => owned(factsOf(found.slice(2), found[0] ?? ""), found[1]),
  };
}

function lostLeader([lost = "", term]: readonly string[]): Facts {
  return { type: "follows", lost, term: Number(term) };
}

/** Converts the decimal ids of a configuration line to hexadecimal, which all other lines use. */
function fromDecimal(ids: string): readonly string[] {
  return (ids.match(/\d+/g) ?? []).map((id) => BigInt(id).toString(16));
}

/** Raft lines that are ignored, because they change nothing or repeat another line. */
const ROUTINE = [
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
  "failed to transfer leadership",
  "(?:starts|finished) leadership transfer",
  "transfer leadership to .* in progress",
  ".*(?:restored?|ignored|commit to) snapshot",
];

export const RAFT: readonly LinePattern[] = [
  raftLine("ID became (follower|candidate|pre-candidate|leader) at term TERM", ([role, term]) =>
    became(role as LogRole, term),
  ),
  raftLine(String.raw`raft\.node: ID elected leader ID at term TERM`, ([leader = "", term]) =>
    follows(leader, term),
  ),
  raftLine(
    String.raw`raft\.node: ID changed leader from ID to ID at term TERM`,
    ([lost = "", leader = "", term]) => ({ type: "follows", leader, lost, term: Number(term) }),
  ),
  raftLine(String.raw`raft\.node: ID lost leader ID at term TERM`, lostLeader),
  raftLine(
    String.raw`ID \[.*\] sent (?:MsgVote|vote) request to ID at term TERM`,
    ([to = "", term]) => request("requested", to, term),
  ),
  raftLine(
    String.raw`ID \[.*\] received a MsgVote message .* from ID \[term: TERM\]`,
    ([from = "", term]) => request("was-requested", from, term),
  ),
  raftLine(
    String.raw`ID \[term:? \d+\] received a (\w+) message with higher term from ID`,
    ([kind = "", other = ""]) => ({
      type: "outdated",
      other,
      ...(kind.endsWith("Resp") && { isReply: true }),
    }),
  ),
  raftLine(String.raw`ID \[term:? \d+\] received MsgTimeoutNow from ID`, ([from = ""]) => ({
    type: "was-handed",
    other: from,
  })),
  // Ignore this line's term, which is the writer's own rather than the request's.
  raftLine(String.raw`ID \[.*\] ignored (?:MsgVote|vote) from ID`, ([from = ""]) =>
    voted(from, false),
  ),
  raftLine(
    String.raw`ID \[.*\] (\w+)(?: MsgVote| vote)? (?:for|from) ID \[.*\] at term TERM`,
    ([word, whom = "", term]) => voted(whom, word === "cast" || word === "voted", term),
  ),
  raftLine(
    "ID received (?:MsgVoteResp|vote)( rejection)? from ID at term TERM",
    ([rejection, from = "", term]) => gotVote(from, rejection === undefined, term),
  ),
  raftLine(
    String.raw`ID \[.*\] (?:ignored|rejected|cast) MsgPreVote (?:from|for) ID`,
    ([from = ""]) => ({ type: "pre-voted", other: from }),
  ),
  raftLine("ID forgetting leader ID at term TERM", lostLeader),
  raftLine(String.raw`ID (?:\[.*?\] )?(?:${ROUTINE.join("|")})`, () => []),
  raftLine("ID stepped down to follower since quorum is not active", () => LOST_MAJORITY),
  raftLine(String.raw`ID \[term:? \d+\] starts to transfer leadership to ID`, ([to = ""]) => ({
    type: "transfer",
    to,
  })),
  raftLine(String.raw`newRaft ID \[peers: \[([0-9a-f, ]*)\]`, ([peers = ""]) => {
    const names = peers.split(/[, ]+/).filter((name) => name !== "");
    return [{ type: "raft-started" }, { type: "members", names }];
  }),
  raftLine(
    String.raw`ID switched to configuration voters=\(([0-9 ]*)\)`,
    ([voters = ""], whole) => {
      const learners = fromDecimal(/ learners=\(([0-9 ]*)\)/.exec(whole)?.[1] ?? "");
      return { type: "members", names: [...fromDecimal(voters), ...learners], learners };
    },
  ),
];
