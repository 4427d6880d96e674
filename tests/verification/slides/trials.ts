/** A trial plays some presses or a recording, and judges every replay that the page offers. */
import { readdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { findReplay, withSlides } from "#workbench/app/clicker/chapter-replay.ts";
import { CHAPTERS } from "#workbench/app/clicker/chapters.ts";
import { type Verdict, judgeOffer } from "./judge.ts";
import type { Offer } from "./offers.ts";
import type { PlayedDemo } from "./played-demo.ts";
import { pressAll, pressAtRandom } from "./presses.ts";
import type { Page } from "./read-screen.ts";
import { recordingOf, watchRecording } from "./recordings.ts";

export type Trial =
  | {
      readonly seed: number;
      readonly presses: readonly string[];
      readonly isCoarse?: boolean | undefined;
      readonly out?: string | undefined;
    }
  | { readonly seed: number; readonly count: number }
  | { readonly recording: string };

export interface Outcome {
  readonly verdicts: readonly Verdict[];
  /** The buttons that are enabled after the presses. */
  readonly possible: readonly string[];
}

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
export const LECTURE = join(ROOT, "src/workbench/app/slow-motion/pfsd-lecture.ndjson.gz");

/** Our other recordings of pfsd, of etcd and of the demo. */
export function listRecordings(): readonly string[] {
  return [
    "public/recordings",
    "tests/fixtures/lectures",
    "tests/fixtures/pfsd-class",
    "bench",
  ].flatMap((folder) =>
    readdirSync(join(ROOT, folder))
      .filter((name) => /\.ndjson(\.gz)?$/.test(name))
      .map((name) => join(ROOT, folder, name)),
  );
}

export function runTrial(trial: Trial): Outcome {
  if ("recording" in trial) {
    const { recording } = trial;
    const watcher = watchRecording(recording);
    const offers = [
      ...(recording === LECTURE ? chaptersOf(watcher.page) : []),
      ...watcher.offers(),
    ];
    const verdicts = offers.map((offer) => judgeOffer(offer, basename(recording), watcher.page));
    return { verdicts, possible: [] };
  }

  if ("count" in trial) {
    const { demo, presses } = pressAtRandom(trial.seed, trial.count);
    return judgeDemo(demo, trial.seed, presses);
  }

  const { seed, presses, isCoarse, out } = trial;
  const demo = pressAll(seed, presses, isCoarse);
  if (out !== undefined) writeFileSync(out, recordingOf(demo.frames));
  return judgeDemo(demo, seed, presses);
}

function judgeDemo(
  { watcher, truth, controls }: PlayedDemo,
  seed: number,
  presses: readonly string[],
): Outcome {
  const source = `--seed ${seed} --presses "${presses.join()}"`;
  return {
    verdicts: [...watcher.offers()].map((offer) => judgeOffer(offer, source, watcher.page, truth)),
    possible: controls.choices().possible,
  };
}

function chaptersOf({ live }: Page): readonly Offer[] {
  return CHAPTERS.map((chapter) => {
    const replay = withSlides(live, chapter, findReplay(live, chapter)!);
    return { kind: "chapter", replay, isStop: true };
  });
}
