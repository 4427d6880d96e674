/** The words for given logs and held election timers. */
import { countOf, listOf } from "#viewer/core/base/index.ts";
import { GIVEN_LIMITS, MAX_VOTERS, nameInSentence } from "#classroom/core/simulation/index.ts";

export const givenText = {
  open: "Given logs…",
  title: "New cluster, from given logs",
  field: "One line for each server: the terms of its entries.",
  example: "S1: 1 1 2 2\nS2: 1 1 2\nS3: 1 1 3",
  limits:
    `Up to ${MAX_VOTERS} servers with ${GIVEN_LIMITS.entries} entries each. A dash is an empty ` +
    "log. Not all logs that are accepted can occur in Raft.",
  read: (names: readonly string[]) => `${countOf(names.length, "server")}: ${listOf(names)}.`,
  start: "Start, paused",
  cancel: "Cancel",
  questions: ["Who can win the next election?", "Which entries are safe, and which are lost?"],
  edit: "Edit the entries",
  show: "Show the answers",
  hide: "Hide the answers",
  votesOf: "would get the vote of",
  votes: { granted: "would grant", refused: "would refuse", silent: "no reply" },
  ifTimedOut: (name: string) => `If ${nameInSentence(name)} timed out:`,
  verdict: (canWin: boolean) => (canWin ? "can win" : "can’t win"),
  fates: {
    safe: "safe",
    survives: "survives the next election",
    "may-survive": "may survive",
    lost: "lost whoever wins",
  },
  state: (term: number) =>
    `Each number is a term. All servers start as followers in term ${term}, and none knows what ` +
    "is committed. To play it out, time a server out and press Play.",
  hold: "Hold election timers",
  holdHint: "No election starts until you time a server out",
  timeout: { label: "Election timeout…", hint: "Change it for all servers, from now on" },
  shortest: "Shortest",
  timeoutRange: (heartbeat: number) =>
    `Each timeout is random, up to twice as long. Below the ${heartbeat} ms between heartbeats, ` +
    "followers start needless elections.",
  timeoutLimits: (tick: number) => `The timeout must be between ${tick} ms and 600 s.`,
  setTimeout: "Set the timeout",
} as const;
