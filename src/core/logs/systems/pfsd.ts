/** The lines of pfsd's own Raft, as in its source of 2016. They name no other member. */
import type { LinePattern, LogFact, LogSystem } from "../log-fact.ts";

function line(pattern: RegExp, ...facts: readonly LogFact[]): LinePattern {
  return { pattern, read: () => facts.map((fact) => ({ fact })) };
}

const LINES: readonly LinePattern[] = [
  line(/^Starting new election$/, { type: "role", role: "candidate" }),
  {
    pattern: /^Started leading for term +(\d+)/,
    read: ([, term]) => [{ fact: { type: "role", role: "leader", term: Number(term) } }],
  },
  line(/^(?:Stopped leading$|Stopping election, higher term)/, { type: "role", role: "follower" }),
  line(/^Exiting (?:election timeout|heartbeat) loop$/, { type: "trouble", trouble: "shutdown" }),
  line(/^(?:Node elected leader with|Sending RequestVote RPCs|Vote granted\. Current votes)/),
  line(/^Exiting (?:election|elction managment|leading managment) loop$/),
];

export const PFSD: LogSystem = {
  name: "pfsd",
  words: ["election", "leading", "heartbeat"],
  lines: LINES,
  looksLikeRaft: /^(?:Started leading|Node elected leader) /,
};
