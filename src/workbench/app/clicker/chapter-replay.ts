/** Finds a chapter's replay in the recording, and puts the lecture's own slides around its steps. */
import { type Instant, instant } from "../../../viewer/core/base/index.ts";
import { PastObserver } from "../../core/history/playhead/index.ts";
import type { Replay, ReplayStep } from "../../core/history/tell/election-replay/index.ts";
import { REACTION_MS } from "../../../viewer/core/protocol/index.ts";
import { replayOf, sessionElections } from "../slow-motion/index.ts";
import { returnReplayOf, writeReplayOf } from "../slow-motion/writes.ts";
import type { Session } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { CHAPTERS, type Chapter, LAST_SLIDE, type Slide } from "./chapters.ts";

const DAY_MS = 86_400_000;

export function findReplay(session: Session, { time, replay }: Chapter): Replay | undefined {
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

/** Whether the recording has been read up to the second chapter, so that the first one is whole. */
export function hasFirstChapter(session: Session): boolean {
  return session.liveTime() >= instantOf(session, CHAPTERS[1]?.time ?? "");
}

export function withSlides(session: Session, chapter: Chapter, replay: Replay): Replay {
  const number = CHAPTERS.indexOf(chapter) + 1;
  const at = instantOf(session, chapter.time);
  const { cluster } = new PastObserver(session.journal).at(at);
  const offset = at - (replay.steps[0]?.at ?? at);
  const opening = { kind: "role", at, offset, cluster, tallies: [] } as const;

  const before = chapter.before.map((slide) => stepOf(slide, opening));
  const closing = [...(chapter.after ?? []), ...(number === CHAPTERS.length ? [LAST_SLIDE] : [])];
  const after = closing.map((slide) => stepOf(slide, replay.steps.at(-1) ?? opening));

  return {
    ...replay,
    title: `Recording, ${number} of ${CHAPTERS.length}: ${chapter.title}`,
    isComplete: true,
    steps: [...before, ...replay.steps, ...after],
    ...(replay.type === "election" && { folded: [...before, ...replay.folded, ...after] }),
  };
}

/** Writes a slide over a picture, without its arrows. Having no parts, it has no link of its own. */
function stepOf(
  [headline, explanation = ""]: Slide,
  picture: Pick<ReplayStep, "kind" | "at" | "offset" | "cluster" | "tallies">,
): ReplayStep {
  const empty = { parts: [], changes: [], messages: [], requests: [] };
  return { ...picture, ...empty, label: headline, headline, explanation };
}

function instantOf(session: Session, time: string): Instant {
  const start = session.unixTimeAt?.(instant(0)) ?? 0;
  return instant(Date.parse(`1970-01-01T${time}Z`) - (start % DAY_MS));
}
