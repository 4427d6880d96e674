/**
 * Turns the stored recordings of pfsd into trials. Their truth is what the daemons wrote of
 * themselves. Where that has a hole, each thing that may have happened in it is a guess.
 */
import { readFileSync, readdirSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { TrueMoment } from "../faults/lectures/true-past.ts";
import { readExporter } from "../laws/runs.ts";
import { endOf } from "../laws/stream.ts";
import { type Diary, type Entry, readClass, readLecture, readPolls } from "./pfsd-diaries.ts";
import { MOMENT_MS, type Round, Rounds, type Trial, candidaciesIn } from "./truth.ts";

/** An exporter notices a silence after 2 s, and the machines were busy. */
const DELAY_MS = 3_500;
const DAY_MS = 86_400_000;
const RUNS = "tests/fixtures/pfsd-runs";

/** As the README of the runs has them. */
const FAULTS: Readonly<Record<string, readonly string[]>> = {
  "partition-a": ["08:14:11.000 cut 15 234", "08:14:38.000 heal"],
  diverged: ["08:24:53.000 cut 12 345", "08:25:25.000 heal"],
  "one-link": ["08:17:13.000 cut 1 5", "08:17:55.000 heal"],
  "start-all": [1, 2, 3, 4, 5].map((host) => `08:19:21.000 DO kill host-${host}`),
};

export function recordedTrials(): readonly (readonly [name: string, trial: () => Trial])[] {
  const text = (path: string): string => readFileSync(path, "utf8");
  const lecture = "tests/fixtures/lectures/pfsd-lecture-truth.txt.gz";
  const polled = readdirSync(RUNS, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ndjson.gz"))
    .map((file) => file.replaceAll("\\", "/"))
    .toSorted()
    .map((file) => {
      const [run = ""] = file.split("/");
      const read = () => readPolls(text(`${RUNS}/${run}/truth.txt`), FAULTS[run] ?? []);
      return [file.replace(".ndjson.gz", ""), () => trialOf(`${RUNS}/${file}`, read())] as const;
    });

  return [
    [
      "class",
      () =>
        trialOf(
          "tests/fixtures/pfsd-class/run.ndjson.gz",
          readClass(text("tests/fixtures/pfsd-class/truth.txt")),
        ),
    ],
    [
      "lecture",
      () =>
        trialOf(
          "src/workbench/app/slow-motion/pfsd-lecture.ndjson.gz",
          readLecture(gunzipSync(readFileSync(lecture)).toString()),
        ),
    ],
    ...polled,
  ];
}

function trialOf(file: string, diary: Diary): Trial {
  const { stream, start = 0 } = readExporter(".", file)!;
  const entries = diary.entries
    .map((entry) => ({ ...entry, at: entry.at - (start % DAY_MS) }))
    .toSorted((a, b) => a.at - b.at);
  const moments = momentsOf(entries, diary.lateMs, endOf(stream));

  return {
    stream,
    rounds: roundsOf(entries, diary),
    preVotes: new Rounds(),
    moments,
    handovers: [],
    delayMs: DELAY_MS + diary.lateMs,
    isDownVague: false,
  };
}

/** Each moment has what was written down up to `lateMs` after it. */
function momentsOf(entries: readonly Entry[], lateMs: number, end: number): readonly TrueMoment[] {
  const moments: TrueMoment[] = [];
  const members = new Map<string, Partial<Entry>>();
  const waiting = entries.toReversed();
  const none = new Map<string, number>();
  let cuts: ReadonlySet<string> = new Set();

  for (let at = Math.min(0, entries[0]!.at - lateMs); at <= end + DELAY_MS; at += MOMENT_MS) {
    while ((waiting.at(-1)?.at ?? Infinity) <= at + lateMs) {
      const entry = waiting.pop()!;
      cuts = entry.cuts ?? cuts;
      if (entry.member) members.set(entry.member, { ...members.get(entry.member), ...entry });
    }

    const those = (fits: (state: Partial<Entry>) => boolean): string[] =>
      [...members].filter(([, state]) => fits(state)).map(([name]) => name);
    const runs = ({ process = "runs" }: Partial<Entry>): boolean => process === "runs";
    moments.push({
      at,
      voters: those(({ term }) => term !== undefined),
      running: those(runs),
      frozen: those(({ process }) => process === "frozen"),
      cuts,
      claimants: those((state) => runs(state) && state.role === "leader"),
      terms: new Map([...members].map(([name, { term = 0 }]) => [name, term])),
      commits: none,
      logEnds: none,
    });
  }

  return moments;
}

function roundsOf(entries: readonly Entry[], diary: Diary): Rounds {
  const rounds = new Rounds();
  const states = entries.filter(({ term }) => term !== undefined);

  for (const entry of states) {
    const { member, term, role, vote } = entry;
    const at = entry.at - diary.lateMs;
    const round = rounds.of(term!);
    const hasVoted = round.votes.some(({ voter }) => voter === member);
    if (vote && !hasVoted) round.votes.push({ at, voter: member, candidate: vote });
    if (role !== "leader" || round.win) continue;

    const isOver = (each: Entry): boolean =>
      each.process === "down" || (each.role !== undefined && each.role !== "leader");
    const end = entries.find(
      (each) => each.member === member && each.at > entry.at && isOver(each),
    );
    round.win = {
      member,
      at: entry === states.find((each) => each.member === member) ? -Infinity : at,
      until: end?.at ?? Infinity,
    };
  }

  for (const { at, member, refusal } of entries) {
    if (refusal === undefined) continue;
    const { term, ...rest } = refusal;
    rounds.of(term).refusals.push({ ...rest, at: at - diary.lateMs, candidate: member });
  }

  // A candidate that is refused at once may store its own vote under the newer term.
  for (const { at, member, role, term } of diary.isComplete ? states : []) {
    const { votes } = rounds.of(term!);
    if (role !== "candidate" || votes.some(({ voter }) => voter === member)) continue;
    votes.push({ at: at - diary.lateMs, voter: member, candidate: member, isGuess: true });
  }

  if (!diary.isComplete) guessVotes(rounds, states, diary);
  for (const round of rounds.values()) {
    if (!diary.isComplete) guessRefusals(round, states, diary);
    addTellings(round, rounds, entries, diary);
  }

  return rounds;
}

/** A member may have voted in each term that it went through unseen, or whose vote is not noted. */
function guessVotes(rounds: Rounds, states: readonly Entry[], { lateMs, hasVotes }: Diary): void {
  const byMember = Map.groupBy(states, ({ member }) => member);
  const first = Math.min(...rounds.keys());

  for (const [voter, own] of byMember) {
    for (const [index, { at, term = 0 }] of own.entries()) {
      const before = own[index - 1];
      const last = hasVotes && before ? term - 1 : term;
      for (let passed = (before?.term ?? first - 2) + 1; passed <= last; passed += 1) {
        const { votes } = rounds.of(passed);
        if (votes.some((vote) => vote.voter === voter)) continue;
        for (const candidate of byMember.keys()) {
          votes.push({ at: before ? at - lateMs : -Infinity, voter, candidate, isGuess: true });
        }
      }
    }
  }
}

/** A member may have refused each candidate that it didn't vote for, in any term that it then had. */
function guessRefusals(round: Round, states: readonly Entry[], { lateMs }: Diary): void {
  for (const { at, candidate } of candidaciesIn(round)) {
    for (const [voter, own] of Map.groupBy(states, ({ member }) => member)) {
      if (voter === candidate) continue;
      const from = own.findLast((each) => each.at <= at)?.term ?? 0;
      const until = own.findLast((each) => each.at <= at + DELAY_MS + lateMs)?.term ?? round.term;
      for (let voterTerm = from; voterTerm <= until; voterTerm += 1) {
        round.refusals.push({ at, voter, candidate, voterTerm, isGuess: true });
      }
    }
  }
}

/**
 * Without a line that names the reply, any member that had a newer term may have told the leader.
 * That is sure only if it was the one member to have one.
 */
function addTellings(round: Round, rounds: Rounds, entries: readonly Entry[], diary: Diary): void {
  const { term, win, tellings } = round;
  if (win === undefined || win.until === Infinity) return;
  const { member: leader, until } = win;
  const soFar = entries.filter(({ at }) => at <= until + diary.lateMs);

  const told = soFar.find(({ member, at, toldBy }) => member === leader && at > win.at && toldBy);
  if (told?.toldBy) {
    tellings.push({ ...told.toldBy, at: told.at - diary.lateMs, how: "answers" });
    return;
  }

  const newer = soFar.filter((each) => each.member !== leader && (each.term ?? 0) > term);
  const isGuess = new Set(newer.map(({ member, term: own }) => `${member} ${own}`)).size > 1;
  for (const { member: by, term: newTerm = 0, at } of newer) {
    const next = rounds.of(newTerm);
    const telling = { at: at - diary.lateMs, by, newTerm, isGuess };
    tellings.push({ ...telling, how: "answers" });
    if (candidaciesIn(next).some(({ voter }) => voter === by)) {
      tellings.push({ ...telling, how: "asks" });
    }
    if (next.win?.member === by) tellings.push({ ...telling, how: "leads" });
  }
}
