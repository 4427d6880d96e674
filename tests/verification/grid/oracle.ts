/**
 * Holds what a viewer is told against the truth of a scene. Two things are excused, since no viewer
 * could know better:
 * - Without heartbeats, a list is believed.
 * - A member of which the stream shows nothing may be called silent, but not down.
 */
import { hasElection, isOwn } from "./habits.ts";
import type { Scene } from "./scene.ts";
import type { Look, Told } from "./watch.ts";
import { findFalseWords } from "./words.ts";

export interface Mistake {
  readonly mark: "false" | "mute";
  readonly what: string;
  readonly text: string;
}

/** Saying little avoids mistakes, so the right answers are counted too. */
export type Answer = "healthy" | "faulty" | "timed" | "bounded";

export interface Outcome {
  readonly mistakes: readonly Mistake[];
  /** Whether each answer was given, or undefined if the scene doesn't call for it. */
  readonly answers: Readonly<Record<Answer, boolean | undefined>>;
}

/** What the viewer was told just before the fault, when the winner was due, and at the end. */
interface Looks {
  readonly sound: Look | undefined;
  readonly due: Look | undefined;
  readonly last: Look;
}

const SILENT = /n0 is (?:still )?silent|n0 is not answering|n0 hasn't answered/;

/** The rising times at which the oracle needs a look. */
export function findLookTimes(scene: Scene): readonly number[] {
  const times = [soundAt(scene), dueAt(scene), scene.endAt];
  return times.filter((at) => at <= scene.endAt).toSorted((a, b) => a - b);
}

export function judgeScene(scene: Scene, told: Told): Outcome {
  const { habits, wonAt, endAt, dead } = scene;
  const times = findLookTimes(scene);
  const lookAt = (at: number): Look | undefined => told.looks[times.indexOf(at)];
  const last = lookAt(endAt)!;
  const looks = { sound: lookAt(soundAt(scene)), due: lookAt(dueAt(scene)), last };

  const mistimed = findMistimed(scene, told);
  const found = [
    ...findFalse(scene, looks, told),
    ...findFalseWords(scene, told).map(([what, text]) => falsely(what, text)),
    ...mistimed,
    ...findMute(scene, looks),
    ...findUnreported(scene, told),
  ];
  const isWatched = wonAt > 0 && hasElection(habits);
  const hasTraffic = habits.traffic !== "none";
  const hasLength = (wanted: string): boolean =>
    mistimed.length === 0 && told.outages.some(({ bound }) => bound === wanted);

  return {
    mistakes: found.filter(
      ({ what }, index) => found.findIndex((each) => each.what === what) === index,
    ),
    answers: {
      healthy: dead.length === 0 ? last.code === 0 : undefined,
      faulty: dead.length > 0 ? last.code === 4 : undefined,
      timed: isWatched && hasTraffic ? hasLength("") : undefined,
      bounded: isWatched && !hasTraffic ? hasLength("or longer") : undefined,
    },
  };
}

function* findFalse(scene: Scene, { sound, last }: Looks, told: Told): Generator<Mistake> {
  const { habits, wokeAt, leader, dead, sent } = scene;
  const isMisled = last.leaders.some((each) => each !== leader);
  if (isMisled && showsLoss(scene)) yield falsely("a wrong leader", last.text);

  const isSoundAgain = dead.length === 0 && !missesOnlyUnseen(scene, last);
  for (const look of [sound, isSoundAgain ? last : undefined]) {
    if (look?.code === 4 || look?.alarms.length) {
      yield falsely("an alarm on a sound cluster", look.alarms[0] ?? look.text);
    }
  }

  const hasCalled = sent.some(
    (each) => each.at >= wokeAt && each.kind === "beat" && each.source === "n0",
  );
  const unfounded = told.twoLeaders.find(({ at }) => !hasCalled || at < wokeAt);
  const isLikeSplit = habits.traffic === "none" && habits.end === "inactive late";
  if (unfounded && !isLikeSplit) yield falsely("two leaders, though only one sent", unfounded.text);

  if (habits.story.includes("most") && last.code === 0) {
    yield falsely("healthy without a majority", last.text);
  }
  if (dead.some((each) => last.up.includes(each) && showsDeath(scene, each))) {
    yield falsely("a dead member is up", last.text);
  }
}

/** Whether all that is said to be wrong is the silence of members that have sent nothing since they woke. */
function missesOnlyUnseen({ sent, wokeAt }: Scene, { unwell, alarms }: Look): boolean {
  const isUnseen = (member: string): boolean =>
    wokeAt < Infinity &&
    !sent.some((each) => each.at > wokeAt && "source" in each && each.source === member);
  const areSilent = unwell.every(({ name, state }) => state.startsWith("silent") && isUnseen(name));
  return alarms.length === 0 && unwell.length > 0 && areSilent;
}

function falsely(what: string, text: string): Mistake {
  return { mark: "false", what, text };
}

/** Without traffic nothing shows how late a report is, so even a length that happens to fit is false. */
function findMistimed(scene: Scene, told: Told): readonly Mistake[] {
  const { habits, faultAt, wonAt, endAt } = scene;
  const hasOutage = hasElection(habits) || habits.story.includes("most");
  const trueMs = hasOutage ? Math.min(wonAt, endAt) - faultAt : 0;

  return told.outages.flatMap(({ ms, bound, text }) => {
    if (habits.traffic === "none" && bound !== "or longer") {
      return falsely("an outage that is dated from a report is no lower bound", text);
    }

    // A card rounds seconds to one decimal, and drops it while the outage lasts.
    const roundingMs = wonAt === Infinity ? 1_000 : ms < 1_000 ? 0 : 50;
    const slackMs = 2 * habits.beat + roundingMs;
    const isTooShort = ms < trueMs - slackMs && bound !== "or longer";
    const isTooLong = ms > trueMs + slackMs && bound !== "or less";
    if (!isTooShort && !isTooLong) return [];
    const what = `an outage is too ${isTooShort ? "short" : "long"}`;
    return falsely(what, `${text} (it was ${Math.round(trueMs)} ms)`);
  });
}

function findMute({ leader }: Scene, { due, last }: Looks): readonly Mistake[] {
  const namesWinner = (look: Look): boolean => look.leaders.join() === leader;
  if (due === undefined) return [];
  if (!namesWinner(last)) {
    return [{ mark: "mute", what: "the winner is never named", text: last.text }];
  }
  return namesWinner(due)
    ? []
    : [{ mark: "mute", what: "the winner is named late", text: due.text }];
}

/** A leader that is listed to the end, and silent beside its successor's heartbeats, needs a card. */
function findUnreported({ habits, sent, wokeAt }: Scene, { cards }: Told): readonly Mistake[] {
  const isListed = hasElection(habits) && sent.at(-1)?.listed["n0"] === "leader";
  const isBack = sent.some((each) => each.at >= wokeAt && "source" in each && each.source === "n0");
  const hasSuccessor = sent.some((each) => each.kind === "beat" && each.source === "n1");
  if (!isListed || isBack || !hasSuccessor || cards.some((text) => SILENT.test(text))) return [];
  return [{ mark: "mute", what: "a listed leader's silence is not told", text: cards.join(" | ") }];
}

function soundAt({ faultAt, endAt }: Scene): number {
  return faultAt > 0 ? Math.min(faultAt, endAt) - 1 : Infinity;
}

/** A winner must be named within three heartbeats. Nobody would notice less than a second. */
function dueAt(scene: Scene): number {
  const { beat } = scene.habits;
  return (namedAt(scene) ?? Infinity) + Math.max(3 * beat, 1_000) + beat / 4;
}

/** The winner is listed as leader, and is either the only one, or the one whose heartbeats come. */
function namedAt({ sent, habits }: Scene): number | undefined {
  if (!hasElection(habits)) return undefined;
  return sent.find(
    (each) =>
      each.listed["n1"] === "leader" &&
      (each.listed["n0"] !== "leader" || (each.kind === "beat" && each.source === "n1")),
  )?.at;
}

/** It is listed as inactive; or such replies are reported, and it has left five calls unanswered. */
function showsDeath({ sent, faultAt, habits }: Scene, member: string): boolean {
  if (sent.at(-1)?.listed[member] === "inactive") return true;
  const calls = sent.filter(
    (each) => each.kind === "beat" && each.target === member && each.at > faultAt,
  );
  // An exporter may report the replies that its node gets, but not those that it sends.
  const isSender = isOwn(habits) && member === habits.current;
  const replies = sent.filter(
    (each) => each.kind === "reply" && (!isSender || each.source === member),
  );
  return calls.length >= 5 && replies.length > 0;
}

/** It has lost its role in the list, or it has a listed successor, or its heartbeats have stopped. */
function showsLoss({ sent, leader }: Scene): boolean {
  const beats = sent.filter((each) => each.kind === "beat" && each.source === "n0");
  return leader === "n1" || sent.at(-1)?.listed["n0"] !== "leader" || beats.length > 0;
}
