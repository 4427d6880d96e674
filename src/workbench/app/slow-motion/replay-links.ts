/** Writes the current replay and its step into the URL, and opens the replay that a link names. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Election } from "#workbench/core/history/explain/index.ts";
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import {
  type StepLink,
  SAMPLE_ELECTION,
  SAMPLE_PARTITION,
  readAddress,
  updateAddress,
  withSavedPlace,
} from "../browser/index.ts";
import { pageText } from "../ui/page.text.ts";
import { setWaitsForClicker } from "../ui/projector.ts";
import type { Actions, Session, AppState, AppStore } from "../store/index.ts";
import { freshStartOf } from "../afresh/fresh-start.ts";
import { slowMotionText } from "./slow-motion.text.ts";
import { singlesOf, unfoldedStepIndex } from "./folding.ts";
import { findLinkedRequest, requestReplayOf } from "./requests.ts";
import { findLinkedReturn, watchReturn } from "./returns.ts";
import { hasReached, linkClock, nameSteps } from "./step-links.ts";
import type * as Writes from "./writes.ts";
import {
  sessionElections,
  watchElection,
  watchRequest,
  watchWrite,
  withWrites,
} from "./slow-motion.ts";
import {
  ELECTION_SAMPLE,
  LECTURE_NAME,
  LECTURE_SAMPLE,
  LOST_ENTRY,
  PARTITION_SAMPLE,
  type Sample,
  hasLecture,
  isLecture,
  isSample,
  linkedSample,
} from "./samples.ts";

interface LinkedPage {
  readonly store: AppStore;
  readonly actions: Actions;
}

type ReadingTest = (session: Session) => boolean;

const earlyLinks = new WeakMap<AppStore, ReadingTest>();

/** How far a link's time may be from an election in a recording, whose times are rounded. */
const TOLERANCE_MS = 50;
/**
 * The same tolerance for a live source. It is larger because past elections are timed by when the
 * exporter's history arrives, and a page that is still loading receives that late.
 */
const LIVE_TOLERANCE_MS = 5_000;

const NO_REPLAY = {
  election: undefined,
  write: undefined,
  request: undefined,
  return: undefined,
  step: undefined,
};

/**
 * The URL parameters of the current replay. A write is identified by its entry, or else by the time
 * of its request, and an election by when it ended. `start` is the instant at which the linked
 * recording begins.
 */
function replayParameters({ session, slowMotion }: AppState, start = 0) {
  if (session === undefined || slowMotion === undefined) return NO_REPLAY;
  const { replay } = slowMotion;
  if (replay.type === "stills") return NO_REPLAY;

  const clock = linkClock(session, start);
  const step = nameSteps(singlesOf(replay.steps), clock)[unfoldedStepIndex(slowMotion) ?? -1];
  if (replay.type === "write") {
    return { ...NO_REPLAY, write: `${replay.entry.index}-${replay.entry.term}`, step };
  }
  if (replay.type === "request") return { ...NO_REPLAY, request: `${clock(replay.at)}`, step };
  if (replay.type === "return") return { ...NO_REPLAY, return: `${clock(replay.found.at)}`, step };
  const { from, to = from } = replay.span;
  return { ...NO_REPLAY, election: `${clock(to)}`, step };
}

/** The same for a shared time range. There are none if that leaves out the step in view. */
export function sharedReplayParameters(state: AppState, from: number, to: Instant) {
  const at = state.slowMotion?.replay.steps[state.slowMotion.step]?.at;
  return at !== undefined && from <= at && at <= to ? replayParameters(state, from) : NO_REPLAY;
}

/** `savedQuery` names the replay in which a replay file was saved. */
export function followReplayLinks(page: LinkedPage, savedQuery = ""): void {
  const { store } = page;
  let stopWaiting: (() => void) | undefined;

  const openLinked = (href: string): void => {
    stopWaiting?.();
    const address = readAddress(href);
    const { election, write, request, step } = address;
    const { slowMotion, session } = store.getState();
    if (slowMotion !== undefined) return;

    const sample = linkedSample(address);
    const link = {
      time: election === undefined || sample === ELECTION_SAMPLE ? undefined : Number(election),
      write,
      step,
    };
    if (sample && !isSample(session, sample)) {
      void openSample(page, sample, link).then(
        () => isLecture(store.getState().session) && openLinked(href),
      );
    } else if ((sample && sample !== LECTURE_SAMPLE) || (election ?? write) !== undefined) {
      stopWaiting = watchLinked(page, link);
    } else if (request !== undefined) {
      stopWaiting = watchLinkedRequest(store, Number(request), step);
    } else if (address.return !== undefined) {
      stopWaiting = watchLinkedReturn(store, Number(address.return), step);
    }
  };

  store.subscribe((state, before) => {
    const lecture = isLecture(state.session) ? LECTURE_NAME : undefined;
    const hasLeftLecture = lecture === undefined && isLecture(before.session);
    if (state.slowMotion === before.slowMotion && !hasLeftLecture) return;
    const replayed = state.slowMotion && state.session;
    updateAddress({
      sample: isSample(replayed, PARTITION_SAMPLE) ? SAMPLE_PARTITION : lecture,
      ...(hasLeftLecture && { slide: undefined }),
      ...replayParameters(state),
      ...(isSample(replayed, ELECTION_SAMPLE) && { election: SAMPLE_ELECTION }),
    });
  });

  window.addEventListener("popstate", () => openLinked(window.location.href));
  openLinked(withSavedPlace(window.location.href, savedQuery));
}

interface ReplayLink {
  /** The time at which the linked election ended (see `replayParameters`). */
  readonly time?: number | undefined;
  readonly write?: EntryId | undefined;
  readonly step?: StepLink | undefined;
}

export async function openSample(
  page: LinkedPage,
  sample: Sample,
  link: ReplayLink = {},
): Promise<void> {
  const { store, actions } = page;
  if (sample === LECTURE_SAMPLE && !hasLecture()) {
    return store.getState().showError(slowMotionText.noLecture);
  }

  const recording = await sample.load().catch(() => undefined);
  if (recording === undefined) return store.getState().showError(pageText.partMissing);

  // The lecture's clicker opens its first chapter. Switching that on with the session saves the page
  // from rendering its panels first.
  const before = store.getState().session?.name;
  const stop = store.subscribe(({ session }) => {
    if (session === undefined || session.name === before) return;
    stop();
    if (isLecture(session)) setWaitsForClicker(true);
  });

  await actions.openRecording(sample.text.source, recording.default, { keepsLive: true });
  stop();
  if (sample !== LECTURE_SAMPLE && isSample(store.getState().session, sample)) {
    watchLinked(page, link);
  }
}

function watchLinked(page: LinkedPage, { time, write, step }: ReplayLink): () => void {
  const { store } = page;
  const entry =
    write ?? (isSample(store.getState().session, PARTITION_SAMPLE) ? LOST_ENTRY : undefined);
  return time === undefined && entry !== undefined
    ? watchLinkedWrite(store, entry, step)
    : watchWhenRead(page, time, step);
}

/**
 * Starts the replay of the election that ended at `time`, once the source has been read. Without a
 * `time`, it takes the source's first election.
 */
function watchWhenRead(
  { store }: LinkedPage,
  time: number | undefined,
  step: StepLink | undefined,
) {
  return whenLinkRead(store, (session) => {
    const span = findLinked(session, time);
    // In a simulation the election may still be to come, so keep waiting.
    if (span?.to === undefined && session.name.type === "simulation") return false;

    if (span === undefined) {
      updateAddress(NO_REPLAY);
    } else if (session.name.type === "recording") {
      session.playhead?.seek(span.to ?? span.from);
    }

    const isCleared = time !== undefined && time <= freshStartOf(session.exporters?.named() ?? []);
    if (span === undefined && isCleared) {
      store.getState().showError(slowMotionText.cleared);
    } else {
      watchElection(store, span, step, time);
    }

    return true;
  });
}

function watchLinkedWrite(store: AppStore, entry: EntryId, step: StepLink | undefined) {
  let writes: typeof Writes | undefined;
  withWrites(store, (loaded) => {
    writes = loaded;
  });

  return whenLinkRead(store, (session) => {
    if (writes === undefined) return false;
    const { steps = [] } = writes.writeReplayOf(session, entry) ?? {};
    const isToCome = !hasReached(steps, step ?? 0, linkClock(session));
    if (isToCome && session.name.type === "simulation") return false;

    const last = steps.at(-1);
    if (last === undefined) {
      updateAddress(NO_REPLAY);
    } else if (session.name.type === "recording") {
      session.playhead?.seek(instant(Math.min(last.at + LATE_REPORT_MS, session.liveTime())));
    }

    watchWrite(store, entry, step);
    return true;
  });
}

function watchLinkedRequest(store: AppStore, time: number, step: StepLink | undefined) {
  return whenLinkRead(store, (session) => {
    const at = findLinkedRequest(session, time);
    const last = at === undefined ? undefined : requestReplayOf(session, at)?.steps.at(-1);
    if (last === undefined) {
      updateAddress(NO_REPLAY);
    } else if (session.name.type === "recording") {
      session.playhead?.seek(last.at);
    }

    watchRequest(store, at, step);
    return true;
  });
}

function watchLinkedReturn(store: AppStore, time: number, step: StepLink | undefined) {
  return whenLinkRead(store, (session) => {
    const at = findLinkedReturn(session, time, toleranceOf(session));
    if (at === undefined && session.name.type === "simulation") return false;

    if (at === undefined) {
      updateAddress(NO_REPLAY);
    } else if (session.name.type === "recording") {
      session.playhead?.seek(at);
    }

    watchReturn(store, at, step);
    return true;
  });
}

function toleranceOf({ exporters }: Session): number {
  return exporters ? LIVE_TOLERANCE_MS : TOLERANCE_MS;
}

/**
 * Lets a link's replay open while its recording is still read, once `isFarEnough` says that the rest
 * can't change it. Returns a way to stop.
 */
export function openLinksEarly(store: AppStore, isFarEnough: ReadingTest): () => void {
  earlyLinks.set(store, isFarEnough);
  return () => earlyLinks.delete(store);
}

function whenLinkRead(store: AppStore, open: (session: Session) => boolean): () => void {
  return whenRead(store, open, (session) => earlyLinks.get(store)?.(session) === true);
}

/**
 * Once the source has been read, or a recording `isFarEnough`, calls `open` until it returns true.
 * Returns a way to stop.
 */
export function whenRead(
  store: AppStore,
  open: (session: Session) => boolean,
  isFarEnough?: ReadingTest,
): () => void {
  let name = store.getState().session?.name;
  const look = (): void => {
    const { session } = store.getState();
    name ??= session?.name;
    if (session?.name !== name) return stop();
    if (session === undefined || session.isReplaying?.()) return;
    if ((isRead(session) || isFarEnough?.(session)) && open(session)) stop();
  };

  // Poll, because the store doesn't change while a recording is read ahead of its playhead.
  const timer = window.setInterval(look, 50);
  const stop = (): void => window.clearInterval(timer);
  look();
  return stop;
}

export function isRead({ name, journal }: Session): boolean {
  const { status, cluster } = journal.streamState;
  return name.type === "recording" ? status?.type === "ended" : cluster.isDescribed;
}

function findLinked(session: Session, time: number | undefined): Election | undefined {
  const spans = sessionElections(session);
  if (time === undefined) return spans[0];
  const until = (at: number): number => linkClock(session)(instant(at)) - time;
  const untilEnd = ({ to }: Election): number => until(to ?? session.liveTime());
  const tolerance = toleranceOf(session);
  return spans
    .filter((span) => until(span.from) <= tolerance && untilEnd(span) >= -tolerance)
    .toSorted((a, b) => Math.abs(untilEnd(a)) - Math.abs(untilEnd(b)))[0];
}
