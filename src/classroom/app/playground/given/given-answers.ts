/**
 * Words the answers about logs that the user has typed in: who can win, and which entries are safe.
 */
import { listOf, plural } from "#viewer/core/base/index.ts";
import {
  type CandidacyOutcome,
  type EntryFate,
  type NamedLogs,
  candidaciesOf,
  fatesOf,
  highestTermIn,
  isOnMajority,
  nameInSentence,
} from "#classroom/core/simulation/index.ts";
import { type SimulationState, reaches } from "../../simulation-view.ts";
import type { Words } from "../sentence/sentences.ts";

const UNSAFE_FATES: readonly (readonly [EntryFate, string])[] = [
  ["survives", "Survives the next election:"],
  ["may-survive", "May survive:"],
  ["lost", "Lost whoever wins:"],
];

/**
 * Whether the cluster is still as it was typed in, apart from crashes and cuts. Only then do the
 * answers apply.
 */
export function isAsGiven({ at, setup, nodes }: SimulationState): boolean {
  if (setup.logs === undefined || at > 0 || setup.broken.length > 0) return false;
  const term = highestTermIn(setup.logs);
  return nodes.every((node) => node.role === "follower" && node.term === term && !node.wiped);
}

export function namedLogsOf({ nodes, setup }: SimulationState): NamedLogs {
  const crashed = nodes.flatMap(({ status }, server) => (status === "stopped" ? [server] : []));
  return { names: nodes.map(({ name }) => name), logs: setup.logs ?? [], crashed };
}

/** How an election would end for each server. Servers that are down or cut off don't vote. */
export function candidaciesIn(state: SimulationState): readonly CandidacyOutcome[] {
  return candidaciesOf(state.setup.logs ?? [], (candidate, voter) => {
    const from = state.nodes[candidate];
    const to = state.nodes[voter];
    if (from?.status !== "running" || to?.status !== "running") return false;
    return from === to || (reaches(state, from, to) && reaches(state, to, from));
  });
}

/** Returns the table with each server's name in the form that sentences use. */
function withSentenceNames({ names, logs }: NamedLogs): NamedLogs {
  return { names: names.map(nameInSentence), logs };
}

export function answerWords(table: NamedLogs, candidacies: readonly CandidacyOutcome[]): Words {
  const { names, logs } = withSentenceNames(table);
  const winners = names.filter((_, server) => candidacies[server]?.canWin);
  const last = winners.pop() ?? "No server";
  const who = winners.length === 0 ? last : `${winners.join(", ")} or ${last}`;
  const fates = fatesOf(logs);
  const safe = Math.max(...fates.map((log) => log.lastIndexOf("safe") + 1));
  const holder = fates.findIndex((log) => log[safe - 1] === "safe");
  const hasRivals = fates.some((log) => log.slice(0, safe).some((fate) => fate !== "safe"));
  const whose = hasRivals ? `, as ${names[holder]} has ${safe === 1 ? "it" : "them"},` : "";
  const none = fates.flat().includes("survives") ? "No entry is known to be" : "No entry is";
  const which = [none, `Entry 1${whose} is`][safe] ?? `Entries 1 to ${safe}${whose} are`;

  return [`${who} can win the next election.`, `${which} safe.`];
}

/**
 * Lists the entries that aren't safe: which survive the next election, may survive, or are lost.
 */
export function fateWords(table: NamedLogs): readonly Words[] {
  const { names, logs } = withSentenceNames(table);
  const fates = fatesOf(logs);
  const down = names.filter((_, server) => table.crashed?.includes(server));

  const words = UNSAFE_FATES.flatMap(([fate, lead]): Words[] => {
    const entries = logs.flatMap((log, server) =>
      log.flatMap((term, at) => (fates[server]?.[at] === fate ? [{ term, index: at + 1 }] : [])),
    );
    const terms = [...new Set(entries.map(({ term }) => term))].toSorted((a, b) => a - b);

    // One range per term is enough. Logs that share an entry also share all earlier ones, so the
    // entries of one term with the same fate are adjacent.
    const runs = terms.map((term) => {
      const indexes = entries.filter((entry) => entry.term === term).map(({ index }) => index);
      const first = Math.min(...indexes);
      const last = Math.max(...indexes);
      return `${first === last ? first : `${first}–${last}`} (term ${term})`;
    });

    const count = new Set(entries.map(({ term, index }) => `${index} ${term}`)).size;
    return count === 0 ? [] : [[lead, `${plural(count, "entry", "entries")} ${runs.join(", ")}.`]];
  });

  const last = words.at(-1);
  if (down.length === 0 || last === undefined) return words;

  // The fates assume that crashed servers can return, so say that.
  return words.with(words.length - 1, [last[0], `${last[1]} ${listOf(down)} may still return.`]);
}

/** Why a server can't win, if others refuse it their votes. */
export function refusalWords(
  table: NamedLogs,
  candidacies: readonly CandidacyOutcome[],
  server: number,
): Words | undefined {
  const { names, logs } = withSentenceNames(table);
  const { canWin = true, votes = [] } = candidacies[server] ?? {};
  if (canWin || !votes.includes("refused")) return undefined;

  const refusing = (isSameTerm: boolean): readonly string[] =>
    names.filter(
      (_, n) => votes[n] === "refused" && (logs[n]?.at(-1) === logs[server]?.at(-1)) === isSameTerm,
    );

  const clause = (voters: readonly string[], what: string): readonly string[] =>
    voters.length === 0
      ? []
      : [`${listOf(voters)} ${voters.length === 1 ? "has" : "have"} ${what}.`];

  const reasons = [
    ...clause(refusing(false), "a later last term, which counts before length"),
    ...clause(refusing(true), "the same last term and a longer log"),
    ...clause(
      names.filter((_, n) => votes[n] === "silent"),
      "no way to reply",
    ),
  ];

  return [`${names[server]} can’t win.`, reasons.join(" ")];
}

/**
 * Warns of an entry that is on a majority but can still be lost, as in Figure 8 of the Raft paper.
 */
export function majorityWarning(table: NamedLogs): Words | undefined {
  const { names, logs } = withSentenceNames(table);
  for (const [server, { canWin, votes }] of candidaciesOf(logs).entries()) {
    if (!canWin) continue;
    for (const log of logs) {
      const at = log.findIndex(
        (term, place) => logs[server]?.[place] !== term && isOnMajority(logs, place + 1, term),
      );
      if (at === -1) continue;

      const voters = names.filter((_, n) => votes[n] === "granted" && logs[n]?.[at] === log[at]);
      return [
        `Entry ${at + 1} of term ${log[at]} is on a majority, yet not safe.`,
        `With all servers up and connected, ${names[server]} can win without it: its log ends in a later ` +
          `term than the ${voters.length === 1 ? "log" : "logs"} of ${listOf(voters)}.`,
      ];
    }
  }

  return undefined;
}
