/** Holds each slide of a replay against the laws. */
import { hash } from "node:crypto";
import type { Replay } from "#workbench/core/history/tell/election-replay/index.ts";
import type { Offer } from "./offers.ts";
import { EPOCH } from "./played-demo.ts";
import { type Page, slidesOf } from "./read-screen.ts";
import type { Slide } from "./screen.ts";
import { SCREEN_LAWS } from "./screen-laws.ts";
import { textOf } from "./slide-text.ts";
import { TRUE_LAWS } from "./true-laws.ts";
import type { Truth } from "./truth.ts";

export interface Fault {
  readonly law: string;
  readonly text: string;
  /** Slides are numbered from 0, with the questions between them. */
  readonly slide: number;
  readonly sentence: string;
  /** The sentences up to this slide, and the pictures of the last two. */
  readonly story: string;
}

export interface Verdict {
  /** Replays that look the same have the same key. */
  readonly key: string;
  readonly kind: string;
  /** The presses or the recording, and the replay as the page's address names it. */
  readonly where: string;
  readonly isStop: boolean;
  readonly slides: number;
  readonly faults: readonly Fault[];
}

export function judgeOffer(offer: Offer, source: string, page: Page, truth?: Truth): Verdict {
  const { kind, replay, isStop } = offer;
  const slides = slidesOf(page, replay);
  return {
    key: hash("sha1", JSON.stringify([kind, slides])),
    kind,
    where: `${source}; ${linkOf(replay)}`,
    isStop,
    slides: slides.length,
    // The pictures of a lecture's summary don't follow each other.
    faults: (replay.type === "stills" ? slides.map((each) => [each]) : [slides]).flatMap((some) =>
      findFaults(some, truth),
    ),
  };
}

export function findFaults(slides: readonly Slide[], truth?: Truth): readonly Fault[] {
  return slides.flatMap((slide, n) => {
    const earlier = slides.slice(0, n);
    const before = earlier.findLast(({ question }) => !question);
    const findings = [
      ...Object.entries(SCREEN_LAWS).map(
        ([law, check]) => [law, check(slide, before, earlier)] as const,
      ),
      ...Object.entries(TRUE_LAWS).map(
        ([law, check]) => [law, truth ? check(slide, truth) : []] as const,
      ),
    ];

    // A question has the picture of the slide before it, which is judged once.
    return findings
      .filter(([law]) => (law === "question") === (slide.question !== undefined))
      .flatMap(([law, [text]]) =>
        text === undefined
          ? []
          : {
              law,
              text,
              slide: n,
              sentence: slide.sentence,
              story: storyOf(slides.slice(0, n + 1)),
            },
      );
  });
}

function storyOf(slides: readonly Slide[]): string {
  return slides
    .map((slide, n) => {
      const picture = n < slides.length - 2 ? "" : `\n${textOf(slide)}`;
      return `        ${n + 1}. ${slide.sentence}${picture}`;
    })
    .join("\n");
}

/** The times are those of the simulated demo. */
function linkOf(replay: Replay): string {
  if (replay.type === "write") return `write=${replay.entry.index}-${replay.entry.term}`;
  const at = replay.type === "return" ? replay.found.at : replay.steps.at(-1)!.at;
  return `${replay.type}=${EPOCH + Math.floor(at)}`;
}
