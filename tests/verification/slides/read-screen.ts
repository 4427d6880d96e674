/** Reads slides from the composed scene, the log's cells and the clients' requests. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import { requestsOf } from "#viewer/core/clients/index.ts";
import type { StepArrow } from "#viewer/core/picture/arrows/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import {
  INITIAL_CAMERA,
  type PictureInput,
  createSceneComposer,
  layOut,
} from "#viewer/core/picture/scene/index.ts";
import { composeTimers } from "#viewer/core/picture/scene/compose-timers.ts";
import { NODE_STATUSES } from "#viewer/core/picture/theme/index.ts";
import { SessionPicture } from "#workbench/app/graph/session-picture.ts";
import { lineWithCause } from "#workbench/app/incidents/alarms/use-explained-line.ts";
import { logInView } from "#workbench/app/replicated-log/log-in-view.ts";
import type { AppState, SlowMotion } from "#workbench/app/store/index.ts";
import { reportsInView } from "#workbench/app/store/slide-in-view.ts";
import { speaksOfState, spokenNews } from "#workbench/app/store/spoken.ts";
import { describeVoters } from "#workbench/app/summary/win-summary.ts";
import { memberNames } from "#workbench/app/ui/session-history.ts";
import { connectionOf } from "#workbench/app/ui/status/index.ts";
import type { Replay } from "#workbench/core/history/tell/election-replay/index.ts";
import {
  type Question,
  findQuestions,
  wordQuestion,
} from "#workbench/core/history/tell/questions/index.ts";
import type { fakePage } from "../../support/app/fake-session.ts";
import { readBallots } from "./read-ballots.ts";
import type { Arrow, Member, Row, Slide } from "./screen.ts";

export type Page = ReturnType<typeof fakePage>;

const pictureOf = memoizeWeak(({ live }: Page) => new SessionPicture(live, () => false));

function slideOf(page: Page, slowMotion: SlowMotion, asked?: Question): Slide {
  const state = { ...page.store.getState(), slowMotion };
  const nameOf = memberNames(page.live, state.cluster);
  const step = slowMotion.replay.steps[slowMotion.step]!;
  const moment = pictureOf(page).show(state, false);
  const layout = createLayout();
  layOut(layout, moment);

  const picture: PictureInput = {
    ...moment,
    layout,
    camera: INITIAL_CAMERA,
    size: { width: 1_280, height: 720 },
    theme: "light",
    selected: undefined,
    hovered: undefined,
    hiddenKinds: new Set(),
    reducedMotion: true,
    greyed: false,
    isPaused: true,
    standsStill: true,
    hasTimers: moment.timers?.hasRings ?? false,
  };
  const { scene } = createSceneComposer(page.eventLog)(picture);
  const timers = moment.timers ? composeTimers(scene, picture, moment.timers).rings : [];

  const log = logInView(state);
  const rows = log?.type === "cells" ? log.rows : [];
  const members = layout.uuids.map((uuid, i): Member => {
    const row = rows.find((each) => each.uuid === uuid);
    const ring = scene.rings.get(i);
    const counted = step.tallies.find(({ candidate }) => candidate === uuid);
    const tally = { term: counted?.term, isPreVote: counted?.isPreVote === true };
    const role = NODE_STATUSES[scene.nodes.status[i]!]!;
    return {
      name: nameOf(uuid),
      role,
      term: scene.labels.find(({ node }) => node === i)?.term,
      value: scene.values.get(i)?.text?.replace(/^x? ?= ?/, "x = "),
      ring: ring && { ...ring.votes, voters: ring.votes.voters, isOfEntry: ring.isOfEntry, tally },
      timer: timers.find((each) => each.uuid === uuid)?.share,
      votedFor: scene.votes.get(i)?.text.replace("voted for ", ""),
      side: moment.partition?.sides.findIndex((side) => side.members.includes(uuid)),
      cells: (row?.cells ?? []).map(({ first, last, state: look, term, name, ...cell }) => {
        const hasMark = cell.isCommitIndex === true;
        return { first, last, state: look, term, origin: cell.entry?.term, name, hasMark };
      }),
      isUnsure: row?.isStale !== false && role !== "inactive",
    };
  });

  const arrows = (scene.arrows as readonly StepArrow[]).map(({ message, state: look }): Arrow => {
    const { source, target, text, details, isReply, record } = message;
    const [from, to] = [nameOf(source), nameOf(target)];
    return { from, to, label: text ?? details, isReply, isLost: look === "lost", record };
  });

  const table = requestsOf(reportsInView(state)).map(({ request }): Row => {
    const { id, kind, value, index, term, answer, outcome } = request;
    return {
      id,
      kind,
      isRetry: request.retryOf !== undefined,
      value,
      index,
      term,
      told: answer,
      happened: outcome,
    };
  });

  const sentence = asked
    ? wordQuestion(asked, slowMotion.replay, nameOf).asked
    : `${step.headline} ${step.explanation}`.trim();

  return {
    sentence,
    spoken: readSpoken(state),
    members: members.toSorted((a, b) => a.name.localeCompare(b.name)),
    arrows,
    table,
    followed: log?.type === "cells" && log.followed !== undefined ? step.write?.entry : undefined,
    ballots: readBallots(state),
    question: asked && {
      ...asked,
      who: "member" in asked ? nameOf(asked.member) : undefined,
      whose: subjectsOf(asked).map(nameOf),
    },
  };
}

/** The page's live regions. */
function readSpoken(state: AppState): readonly string[] {
  const now = state.session!.playheadTime();
  const line = speaksOfState(state) && lineWithCause(state, now, connectionOf(state, now));
  return [spokenNews(state), describeVoters(state), line ? line.spokenHeadline : ""].filter(
    Boolean,
  );
}

function subjectsOf(question: Question): readonly string[] {
  if ("voters" in question) return question.voters;
  return "leader" in question ? [question.leader] : [];
}

/** The slides of a replay, with each question that the clicker may put between them. */
export function slidesOf(page: Page, replay: Replay): readonly Slide[] {
  const questions = findQuestions(replay);
  return replay.steps.flatMap((_, step) => {
    const asked = questions
      .filter(({ over }) => over === step)
      .map((each) => questionSlideOf(page, replay, each));
    return [slideOf(page, { replay, step, isPlaying: false }), ...asked];
  });
}

export function questionSlideOf(page: Page, replay: Replay, question: Question): Slide {
  const prompt = { isQuestion: true, replay };
  return slideOf(page, { replay, step: question.over, isPlaying: false, prompt }, question);
}
