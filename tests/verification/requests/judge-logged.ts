/**
 * Holds the sum of a burst, and what is said of an uncommitted entry or one with two terms, against
 * the true entries. No two writes in view may share a name.
 */
import { sumUpBurst } from "#workbench/app/clicker/burst-step.ts";
import { StopFinder } from "#workbench/app/clicker/stops.ts";
import { logInView } from "#workbench/app/replicated-log/log-in-view.ts";
import { findDrawnWrite } from "#workbench/app/slow-motion/index.ts";
import { type AppState, type Session, situationInView } from "#workbench/app/store/index.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import { describeWaitingWrite } from "#workbench/app/summary/write-summary.ts";
import { writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import { type Instant, entryOf, instant, memoizeWeak } from "#viewer/core/base/index.ts";
import { BURST_PAUSE_MS } from "#workbench/core/history/detect/replicated-log/index.ts";
import {
  type EntryId,
  type SettledWrites,
  type WriteFacts,
  letterOf,
  nameIn,
} from "#workbench/core/stream/replicated-log/index.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import { endOf } from "../laws/stream.ts";
import type { Judgement } from "./judge.ts";
import type { LoggedTrial } from "./logged-trials.ts";
import type { Copy, TrueEntry } from "./relabelling-cluster.ts";

/** Words that the page shows at `at`, in the replay of `entry` if it is in one. */
export interface Told {
  readonly text: string;
  readonly at: number;
  readonly entry?: EntryId;
}

interface Claim {
  readonly words: RegExp;
  holds(trial: LoggedTrial, told: Told, numbers: readonly number[]): boolean;
}

const LOOK_EVERY_MS = 250;
/** Logs are polled, so the page may be this far behind. */
const DELAY_MS = 1_000;
/** The teacher reaches the end of a write's replay this long after it opened. */
const TALK_MS = 10_000;

const RANGE = String.raw`\d+ (?:writes, entries|entries,) \d+ to \d+`;

export const LOGGED_CLAIMS: Readonly<Record<string, Claim>> = {
  "sum of a burst": {
    words: new RegExp(RANGE),
    holds: (trial, told, [count, first = 0, last = 0]) => {
      const entries = entriesIn(trial, told, first, last);
      const writes = entries.filter(({ isWrite }) => isWrite || !told.text.includes("writes"));
      return entries.length === last - first + 1 && writes.length === count;
    },
  },
  "one burst": {
    words: new RegExp(`${RANGE}.* in one burst`),
    holds: (trial, told, [, first = 0, last = 0]) =>
      entriesIn(trial, told, first, last).every(
        ({ committedAt }, n, all) =>
          committedAt - (all[n - 1]?.committedAt ?? committedAt) < BURST_PAUSE_MS + DELAY_MS,
      ),
  },
  "burst committed": {
    words: new RegExp(`${RANGE}.* committed`),
    holds: (trial, told, [, first = 0, last = 0]) =>
      entriesIn(trial, told, first, last).every(({ committedAt }) => committedAt <= told.at),
  },
  "not yet committed": {
    words: /entry \d+.*not yet committed/,
    holds: (trial, told, [index]) => index === told.entry?.index && isOpenWrite(trial, told),
  },
  "can't commit": { words: /but can't commit it/, holds: isOpenWrite },
  // A name stands for one write, and a write has one name.
  names: {
    words: /^Names: /,
    holds(_trial, { text }) {
      const pairs = text
        .split(" ")
        .slice(1)
        .map((pair) => pair.split("="));
      return [0, 1].every((side) => new Set(pairs.map((pair) => pair[side])).size === pairs.length);
    },
  },
  "same entry": {
    words: /Entry \d+ is the same under terms [^:]+/,
    holds: (trial, { at }, [index = 0, ...terms]) =>
      copiesAround(trial, index, at).some((copies) => {
        const named = copies.filter(({ label }) => terms.includes(label));
        const areHeld = terms.every((term) => named.some(({ label }) => label === term));
        return (
          areHeld && hasTwoLabels(named) && new Set(named.map(({ entry }) => entry)).size === 1
        );
      }),
  },
  "same write": {
    words: /holder's term\. It is the same (?:write|entry)/,
    holds: (trial, { at, entry: { index = 0, term } = {} }) =>
      copiesAround(trial, index, at).some((copies) =>
        hasTwoLabels(copies.filter(({ entry }) => entry.term === term)),
      ),
  },
};

export function readLogged({ stream, entries, moments }: LoggedTrial): readonly Told[] {
  const viewed = new ViewedPage(stream);
  const { live, store } = viewed.page;
  viewed.show(0);
  const finder = new StopFinder(live, instant(0));
  const open: { readonly entry: EntryId; readonly at: number }[] = [];
  const told: Told[] = [];
  const firstNames = new Map<string, string>();

  for (let at = LOOK_EVERY_MS; at <= endOf(stream); at += LOOK_EVERY_MS) {
    viewed.show(at);
    open.push(...finder.take(live, instant(at)).flatMap((s) => (s.type === "write" ? s : [])));
    while (open[0] && at - open[0].at >= TALK_MS) {
      const { entry } = open.shift()!;
      told.push({ text: sumOf(live, entry, finder.endOfBurst(entry)), at, entry });

      const takenAt = replicatedLogOf(live).write(entry)?.appended?.at ?? instant(0);
      const drawn = findDrawnWrite(live, takenAt);
      if (drawn?.entry) {
        told.push({ text: `${drawn.lead} ${drawn.rest}`, at: takenAt, entry: drawn.entry });
      }
    }

    const state = store.getState();
    const waiting = describeWaitingWrite(state, situationInView(state, instant(at)));
    if (waiting) told.push({ text: waiting.words, at, entry: waiting.entry });

    if (at % DELAY_MS !== 0) continue;
    const names = listNames(state, live, instant(at), firstNames);
    if (names.length > 0) told.push({ text: `Names: ${names.join(" ")}`, at });

    if (!moments) continue;
    told.push({ text: logInView(store.getState())?.caption?.rest ?? "", at });
  }

  // Most entries are stored alike by all, so only some of those are replayed.
  for (const { index, term } of moments ? entries : []) {
    const isRelabelled = moments!.some(({ logs }) => hasTwoLabels(copiesAt(logs, index)));
    if (!isRelabelled && index % 10 !== 0) continue;

    const entry = { index, term };
    for (const { headline, explanation, at, write } of writeReplayOf(live, entry)?.steps ?? []) {
      told.push({ text: `${headline} ${explanation}`, at: write?.until ?? at, entry });
    }
  }

  return told;
}

export function judgeLogged(trial: LoggedTrial, told = readLogged(trial)): Judgement {
  const judgement: Judgement = { read: [], mistakes: [] };
  for (const each of told) {
    for (const [kind, claim] of Object.entries(LOGGED_CLAIMS)) {
      const found = claim.words.exec(each.text);
      if (found === null) continue;
      judgement.read.push(kind);
      if (claim.holds(trial, each, found[0].match(/\d+/g)?.map(Number) ?? [])) continue;
      judgement.mistakes.push(`false "${kind}", at ${each.at} ms: ${each.text}`);
    }
  }
  return judgement;
}

/** As on the page, a card's write is looked up once. */
const cardFacts = memoizeWeak(
  (_session: Session) => new Map<SettledWrites, WriteFacts | never[]>(),
);

/** Lists the lettered writes of the grid and of the cards as `M=12/1`, also by their first names. */
function listNames(
  state: AppState,
  session: Session,
  at: Instant,
  firstNames: Map<string, string>,
): readonly string[] {
  const history = replicatedLogOf(session);
  const logs = history.logsAt(at);
  const picture = logInView(state);
  const inCells = (picture?.type === "cells" ? picture.rows : [])
    .flatMap(({ cells }) => cells)
    .flatMap(({ name, entry, overwritten }) => [name && entry, overwritten])
    .flatMap((entry) => (entry ? { ...entry, ...nameIn(logs, entry) } : []));
  const onCards = history
    .lostWrites()
    .flatMap((lost) => entryOf(cardFacts(session), lost, () => history.write(lost) ?? []));

  const pairs = [...inCells, ...onCards].flatMap((write) => {
    const name = letterOf(write, write);
    if (name === undefined) return [];
    const id = `${write.index}/${write.term}`;
    return [name, entryOf(firstNames, id, () => name)].map((each) => `${each}=${id}`);
  });
  return [...new Set(pairs)];
}

function sumOf(session: Session, entry: EntryId, last: number): string {
  const replay = writeReplayOf(session, entry);
  const end = writeReplayOf(session, { ...entry, index: last })?.steps.at(-1);
  const sum = replay && end && sumUpBurst(replay, last, end, session.journal.streamState.cluster);
  return sum ? `${sum.headline} ${sum.explanation}` : "";
}

/** Whether the entry is a client's write that no leader had committed. */
function isOpenWrite(trial: LoggedTrial, told: Told): boolean {
  const index = told.entry?.index ?? 0;
  const [entry] = entriesIn(trial, told, index, index);
  // The simulator knows the kinds only of the entries that survive.
  const isWrite = entry?.isWrite === true || entry?.committedAt === Infinity;
  return isWrite && entry.committedAt > told.at - DELAY_MS;
}

function entriesIn(
  { entries }: LoggedTrial,
  { entry }: Told,
  first: number,
  last: number,
): readonly TrueEntry[] {
  return entries.filter(
    ({ index, term }) => term === entry?.term && first <= index && index <= last,
  );
}

/** The members' copies at this index, for each moment that the page may be showing at `at`. */
function copiesAround({ moments = [] }: LoggedTrial, index: number, at: number): Copy[][] {
  return moments
    .filter((moment) => moment.at <= at && moment.at >= at - DELAY_MS)
    .map(({ logs }) => copiesAt(logs, index));
}

function copiesAt(logs: readonly (readonly Copy[])[], index: number): Copy[] {
  return logs.flatMap((log) => log[index - 1] ?? []);
}

function hasTwoLabels(copies: readonly Copy[]): boolean {
  return new Set(copies.map(({ label }) => label)).size > 1;
}
