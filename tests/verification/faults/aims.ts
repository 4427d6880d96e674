/** Adds scores up, holds them against the aims, and says where each missed aim shows. */
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Run, TrueSecond } from "./saved-run.ts";
import { type Mistake, type MistakeKind, type Score, textOf } from "./score.ts";
import { smallestCut } from "./smallest-cut.ts";

interface Aim {
  readonly what: string;
  /** Which seconds it is about. Without it, whole recordings are counted. */
  readonly among?: (second: TrueSecond) => boolean;
  readonly percent: number;
  /** Only runs whose disks were read count. */
  readonly needsDisks?: boolean;
}

export interface Row {
  readonly kind: MistakeKind;
  readonly count: number;
  readonly total: number;
  readonly isMet: boolean;
}

const isSound = ({ kind }: TrueSecond): boolean => kind === "sound";

const AIMS: Readonly<Record<MistakeKind, Aim>> = {
  calledHealthy: {
    what: "faulty seconds called healthy, a leader's hung disk aside",
    among: ({ kind }) => kind === "faulty",
    percent: 1,
  },
  falseAlarm: { what: "sound seconds with an alarm", among: isSound, percent: 0 },
  unconfirmed: { what: 'sound seconds called "not confirmed"', among: isSound, percent: 2 },
  accusation: { what: "recordings in which `check` accuses the library", percent: 0 },
  wrongLeader: { what: "seconds with a wrong leader", among: () => true, percent: 0 },
  falseOutage: {
    what: "seconds of working writes called an outage",
    among: ({ writesAround }) => writesAround,
    percent: 0,
  },
  falseStall: { what: "recordings in which `history` tells of a false stall", percent: 0 },
  ongoingAlarm: { what: "recordings that end sound, with an ongoing alarm", percent: 0 },
  wrongCell: {
    what: "seconds with a wrong term, name or mark in a cell",
    among: () => true,
    percent: 0,
    needsDisks: true,
  },
  missingCell: {
    what: "seconds in which a stored entry or its commit mark is missing",
    among: () => true,
    percent: 2,
    needsDisks: true,
  },
};

export function rowsOf(all: readonly Score[]): readonly Row[] {
  return (Object.keys(AIMS) as MistakeKind[]).flatMap((kind) => {
    const { among, percent, needsDisks = false } = AIMS[kind];
    const scores = all.filter(({ cells }) => !needsDisks || cells !== undefined);
    if (scores.length === 0) return [];
    const seconds = scores.flatMap(({ run }) => run.seconds);
    const found = scores.map(({ mistakes }) => mistakes.filter((each) => each.kind === kind));
    const count = among ? found.flat().length : found.filter(({ length }) => length > 0).length;
    const total = among ? seconds.filter(among).length : scores.length;
    return { kind, count, total, isMet: count * 100 <= total * percent };
  });
}

export function tableOf(scores: readonly Score[]): string {
  const minutes = scores.flatMap(({ run }) => run.seconds).length / 60;
  const runs = scores.length === 1 ? "1 run" : `${scores.length} runs`;

  const lines = rowsOf(scores).map(({ kind, count, total, isMet }) => {
    const { what, percent } = AIMS[kind];
    const aim = percent === 0 ? "0" : `at most ${percent} %`;
    return `| ${what} | ${count} of ${total} | ${aim}${isMet ? "" : ", MISSED"} |`;
  });

  const head = `| ${runs}, ${minutes.toFixed(0)} minutes | found | aim |`;
  const counts = scores.flatMap(({ run, cells }) =>
    cells === undefined
      ? []
      : `\n${run.name}: ${cells.elections} elections; ${cells.compared} cells compared, ` +
        `${cells.named} with a name, ${cells.overwritten} in place of an overwritten entry`,
  );

  return [head, "| --- | --- | --- |", ...lines, ...counts].join("\n");
}

/**
 * Describes the mistakes of these kinds, one text for each unbroken stretch of them, and writes the
 * smallest recording that shows it into `folder`.
 */
export async function describeMistakes(
  { run, mistakes }: Score,
  kinds: readonly MistakeKind[],
  folder: string,
): Promise<readonly string[]> {
  const texts: string[] = [];
  for (const kind of kinds) {
    const stretches = stretchesOf(mistakes.filter((each) => each.kind === kind));
    for (const [index, stretch] of stretches.entries()) {
      const mistake = stretch[0]!;
      const file = join(folder, `${basename(run.name)}-${kind}-${index + 1}.ndjson`);
      mkdirSync(folder, { recursive: true });
      writeFileSync(file, textOf(await smallestCut(run, mistake)));
      const lines = [`${placeOf(run, stretch)}: ${kind}`, `  said:  ${mistake.said}`];
      if (mistake.second !== undefined) lines.push(`  truth: ${truthText(mistake.second)}`);
      texts.push([...lines, `  raftglass ${mistake.command} ${file}`].join("\n"));
    }
  }

  return texts;
}

function stretchesOf(mistakes: readonly Mistake[]): readonly (readonly Mistake[])[] {
  const stretches: Mistake[][] = [];
  for (const mistake of mistakes) {
    const before = stretches.at(-1)?.at(-1)?.second;
    if (before !== undefined && mistake.second?.at === before.at + 1) {
      stretches.at(-1)!.push(mistake);
    } else {
      stretches.push([mistake]);
    }
  }

  return stretches;
}

function placeOf({ name, seed }: Run, stretch: readonly Mistake[]): string {
  const at = stretch[0]?.second?.at;
  const when = at === undefined ? "" : `, for ${stretch.length} s from ${at} s`;
  return `${name}${seed === undefined ? "" : ` (seed ${seed})`}${when}`;
}

function truthText({ kind, leader, why, faults, writes }: TrueSecond): string {
  const facts = [
    kind,
    `${leader ?? "nobody"} leads`,
    writes ? "writes succeed" : "no write",
    ...why,
  ];
  return `${facts.join(", ")}; faults: ${faults.join(", ") || "none now"}`;
}
