/** Finds a chapter's replay in the recording, and makes the chapter's slides of its steps. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { PastStreamState } from "#workbench/core/history/playhead/index.ts";
import type { Replay, ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { REACTION_MS } from "#viewer/core/protocol/index.ts";
import type { readAddress } from "../browser/index.ts";
import { isRead, replayOf, sessionElections } from "../slow-motion/index.ts";
import { returnReplayOf, writeReplayOf } from "../slow-motion/writes.ts";
import type { Session } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { CHAPTERS, type Chapter, type Slide } from "./chapters.ts";
import { type ScriptedStep, drawSlides } from "./slide-picture.ts";

const DAY_MS = 86_400_000;

type ReplayAddress = Pick<ReturnType<typeof readAddress>, "election" | "write" | "return">;

/** The replay that a chapter follows. Where it follows none, this has a picture for each slide. */
export function findReplay(session: Session, chapter: Chapter): Replay | undefined {
  const { time, replay } = chapter;
  if (replay === undefined) return findStills(session, chapter);
  if (typeof replay !== "string") return writeReplayOf(session, replay);

  const since = instantOf(session, time);
  if (replay === "return") {
    const returns = replicatedLogOf(session).returnsUntil(instant(since + REACTION_MS));
    const first = returns.find(({ at }) => at > since);
    return first && returnReplayOf(session, first.at);
  }

  const election = sessionElections(session).find(({ to = -Infinity }) => to > since);
  const found = election && replayOf(session, election);
  return found && { ...found, steps: found.folded };
}

function findStills(session: Session, chapter: Chapter): Replay {
  const steps = chapter.slides.map((slide) => {
    const source = CHAPTERS.find(({ title }) => title === slide.from);
    const found = source && findReplay(session, source);
    return {
      ...(pickStep(found?.steps ?? [], slide) ?? firstPicture(session, chapter)),
      offset: 0,
    };
  });
  return {
    type: "stills",
    title: "",
    notes: [],
    isComplete: true,
    isTimedAsReceived: false,
    steps,
  };
}

/** Whether enough of the recording has been read for this chapter. */
export function isChapterRead(session: Session, { until }: Chapter): boolean {
  return isRead(session) || session.liveTime() >= instantOf(session, until);
}

/** The chapter whose replay a link may name. The recording need not have been read that far. */
export function findLinkedChapter(session: Session, link: ReplayAddress): Chapter | undefined {
  const start = session.unixTimeAt?.(instant(0)) ?? 0;
  return CHAPTERS.find((chapter) => {
    const { replay } = chapter;
    if (typeof replay === "string") return includes(session, chapter, Number(link[replay]) - start);
    return replay && replay.index === link.write?.index && replay.term === link.write.term;
  });
}

/** The chapter that follows this replay, among those that have been read. */
export function findChapter(session: Session, { type, steps }: Replay): Chapter | undefined {
  const end = steps.at(-1)?.at ?? NaN;
  return CHAPTERS.find((chapter) => {
    const mayFit = chapter.replay ? includes(session, chapter, end) : type === "stills";
    const own =
      mayFit && isChapterRead(session, chapter) ? findReplay(session, chapter) : undefined;
    return own?.type === type && own.steps.at(-1)?.at === end;
  });
}

function includes(session: Session, { time, until }: Chapter, at: number): boolean {
  return instantOf(session, time) <= at && at <= instantOf(session, until);
}

/**
 * The chapter as the clicker shows it. `linked` is a step of `replay` that a link has opened. If the
 * chapter skips it, it becomes a slide too, in its own words.
 */
export function withSlides(
  session: Session,
  chapter: Chapter,
  replay: Replay,
  linked?: ReplayStep,
): Replay {
  const steps = drawSlides(session, chapter, pairSlides(session, chapter, replay, linked));
  return {
    ...replay,
    title: `Recording, ${CHAPTERS.indexOf(chapter) + 1} of ${CHAPTERS.length}: ${chapter.title}`,
    isComplete: true,
    steps,
    // The sections would tell how each term ends.
    ...(replay.type === "election" && { folded: steps, sections: [] }),
  };
}

/** The index of the slide that shows `linked`, among those of `withSlides`. */
export function findSlide(
  session: Session,
  chapter: Chapter,
  replay: Replay,
  linked: ReplayStep | undefined,
): number {
  return pairSlides(session, chapter, replay, linked).findIndex(({ step }) => step === linked);
}

function pairSlides(
  session: Session,
  chapter: Chapter,
  replay: Replay,
  linked: ReplayStep | undefined,
): readonly ScriptedStep[] {
  const told = replay.type === "election" ? replay.folded : replay.steps;
  const opening = firstPicture(session, chapter);
  const first = { ...opening, offset: opening.at - (told[0]?.at ?? opening.at) };

  const scripted = chapter.slides.flatMap((slide, index) => {
    const named = slide.step === undefined ? first : pickStep(told, slide);
    const step = replay.type === "stills" ? told[index] : named;
    return step === undefined ? [] : { slide, step };
  });

  if (linked !== undefined && !scripted.some(({ step }) => step === linked)) {
    const place = told.findIndex((step) => step === linked || step.parts?.includes(linked));
    const next = scripted.findIndex(({ step }) => told.indexOf(step) >= place);
    const slide: Slide = { says: [linked.headline, linked.explanation] };
    scripted.splice(next < 0 ? scripted.length : next, 0, { slide, step: linked });
  }

  return scripted;
}

function pickStep(steps: readonly ReplayStep[], { step }: Slide): ReplayStep | undefined {
  const [name, earlier = 0] = step ?? [];
  return steps.filter(({ write, kind }) => (write?.return?.phase ?? write?.phase ?? kind) === name)[
    earlier
  ];
}

/** The cluster at the chapter's time, without arrows. Having no parts, it has no link of its own. */
function firstPicture(session: Session, { time }: Chapter): ReplayStep {
  const at = instantOf(session, time);
  const { cluster } = new PastStreamState(session.journal).at(at);
  const empty = { parts: [], changes: [], messages: [], requests: [], tallies: [] };
  return {
    ...empty,
    kind: "role",
    at,
    offset: 0,
    cluster,
    label: "",
    headline: "",
    explanation: "",
  };
}

function instantOf(session: Session, time: string): Instant {
  const start = session.unixTimeAt?.(instant(0)) ?? 0;
  return instant(Date.parse(`1970-01-01T${time}Z`) - (start % DAY_MS));
}
