/** The controls of slow motion, in the time bar's place. It also plays the steps. */
import { type ReactNode, useEffect } from "react";
import { useIsSeen } from "../browser/index.ts";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { PLAYBACK_KEYS, SEEK_KEYS, SLOW_MOTION_KEYS } from "../keys/keys.ts";
import { STEPPER } from "#viewer/app/input/double-click.ts";
import { Button, Icon, IconButton, StepDots } from "../ui/controls/index.ts";
import { TEXT_FIELDS, useKeys, usePage, useStepKeys, useAppStore } from "../ui/page/index.ts";
import { noticeInView } from "../ui/projector.ts";
import { type SlowMotion, instantFormat, wordedReplay } from "../store/index.ts";
import { ELECTION_SAMPLE, PARTITION_SAMPLE, isSample } from "./samples.ts";
import { foldingOf, unfoldedStepIndex, toggleFolding } from "./folding.ts";
import { SlowMotionBadge } from "./StepSentence.tsx";
import { StepStrip } from "./StepStrip.tsx";
import { slowMotionText as text } from "./slow-motion.text.ts";
import { leaveSlowMotion, updateReplay } from "./slow-motion.ts";

const STEP_MS = 2_500;
/** An unfinished replay is rebuilt at this interval, to add the steps that have arrived since. */
const UPDATE_MS = 500;
/** Slow motion hides the playhead, so those of these keys that it doesn't use itself do nothing. */
const PLAYHEAD_KEYS = [...PLAYBACK_KEYS, ...SEEK_KEYS] as const;

/** The other keys that a clicker takes over. */
export interface OwnKeys {
  readonly first: () => void;
  readonly last: () => void;
  readonly leave: () => void;
}

export function StepDock(props: {
  /** Takes over the keys and buttons that step, and leads on beyond both ends. */
  clicker: { goOn(): boolean; goBack(): boolean; readonly keys?: OwnKeys } | undefined;
  children: ReactNode;
}) {
  const { clicker } = props;
  const { store, actions } = usePage();
  const slowMotion = useAppStore((state) => state.slowMotion);

  // A sample was opened for its slow motion, so closing it returns to the watched cluster.
  const backToLive = useAppStore(({ session }) =>
    isSample(session, ELECTION_SAMPLE) || isSample(session, PARTITION_SAMPLE)
      ? actions.wayBackToLive()
      : undefined,
  );

  const leave = backToLive ?? (() => leaveSlowMotion(store));
  const isLive =
    useAppStore(({ session }) => session?.name.type === "live") || backToLive !== undefined;
  const isSharing = useAppStore((state) => state.isSharing);
  const last = (slowMotion?.replay.steps.length ?? 0) - 1;

  const move = (by: number): boolean => {
    const step = (store.getState().slowMotion?.step ?? 0) + by;
    actions.showStep(step);
    return step >= 0 && step <= last;
  };

  useStepKeys(SLOW_MOTION_KEYS, {
    ...(!clicker && { goOn: () => move(1), goBack: () => move(-1) }),
    first: () => actions.showStep(0),
    last: () => actions.showStep(last),
    toggle: actions.toggleSlowMotion,
    leave,
    ...clicker?.keys,
    ...(isSharing && { leave: undefined }),
  });

  useKeys(
    PLAYHEAD_KEYS,
    // Space presses the focused button.
    ({ key }, target) => key !== " " && !target.matches(`${TEXT_FIELDS}, input`),
    (action) => {
      if (action !== undefined) actions.showNotice(text.ignoresKey);
      return action !== undefined;
    },
  );

  const isSeen = useIsSeen();
  // Playback waits while the share panel is open, because its link names the step in view.
  usePlaying(slowMotion?.isPlaying === true && !isSharing && isSeen);
  if (slowMotion === undefined) return null;

  const { step, isPlaying } = slowMotion;
  return (
    <section className="step-dock" aria-label={text.name}>
      <StepStrip {...slowMotion} replay={wordedReplay(slowMotion)} />
      <SlowMotionBadge />
      <IconButton
        icon="previous"
        {...STEPPER}
        label={text.previous}
        aria-disabled={step === 0 && !clicker}
        onClick={() => (clicker ? clicker.goBack() : move(-1))}
      />
      <Button
        ref={takeFocus}
        className="button primary"
        aria-keyshortcuts="Space"
        onClick={actions.toggleSlowMotion}
      >
        <Icon name={isPlaying ? "pause" : "play"} />
        {isPlaying ? text.pause : step === last ? text.again : text.play}
      </Button>
      <IconButton
        icon="next"
        {...STEPPER}
        label={text.next}
        aria-disabled={step === last && !clicker}
        onClick={() => (clicker ? clicker.goOn() : move(1))}
      />
      <Progress {...slowMotion} replay={wordedReplay(slowMotion)} count={last + 1} />
      {props.children}
      {slowMotion.replay.type === "election" && <FoldButton {...slowMotion} />}
      <Button
        className={`button step-leave${isLive ? " to-live" : ""}`}
        aria-keyshortcuts={clicker?.keys ? undefined : "Escape"}
        onClick={leave}
      >
        {isLive ? text.backToLive : text.close}
      </Button>
    </section>
  );
}

/**
 * The button that unfolds a step into its parts, or folds them again. At a step without parts it is
 * disabled rather than removed, so that nothing jumps. So it is at a question, which a part may answer.
 */
function FoldButton(slowMotion: SlowMotion) {
  const { store } = usePage();
  const folding = slowMotion.prompt?.isQuestion ? undefined : foldingOf(slowMotion);

  const toggle = (): void => {
    if (folding === undefined) return;
    const { replay, step } = toggleFolding(slowMotion);
    store.getState().replaceReplay(replay, step);
    store.getState().showStep(step);
  };

  return (
    <Button className="button step-fold" aria-disabled={folding === undefined} onClick={toggle}>
      {folding === "unfolded" ? text.fold : text.unfold}
    </Button>
  );
}

function usePlaying(isPlaying: boolean): void {
  const { store } = usePage();
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = window.setInterval(() => store.getState().playNextStep(), STEP_MS);
    return () => window.clearInterval(timer);
  }, [store, isPlaying]);

  useEffect(() => {
    let seen: number | undefined;
    const timer = window.setInterval(() => {
      const { session } = store.getState();
      if (session?.liveTime() !== seen) updateReplay(store);
      seen = session?.liveTime();
    }, UPDATE_MS);
    return () => window.clearInterval(timer);
  }, [store]);
}

/** Focuses the play button, because the button that started slow motion is gone. */
function takeFocus(button: HTMLElement | null): void {
  moveFocus(button, { preventScroll: true });
}

function Progress({ replay, step, count }: SlowMotion & { count: number }) {
  const { title, steps, notes, isTimedAsReceived } = replay;
  const isSimulation = useAppStore(({ simulation }) => simulation !== undefined);
  const format = useAppStore(instantFormat);
  // The share panel shows the notice itself.
  const notice = useAppStore((state) => (state.isSharing ? undefined : noticeInView(state)));
  const waited = steps[step]?.waited;
  const single = steps[step]?.parts ? -1 : (unfoldedStepIndex({ replay, step }) ?? -1);
  const section =
    replay.type === "election" && replay.sections.findLast(({ first }) => first <= single);

  const details = [
    text.place(step + 1, count),
    section && section.outcome && `${section.title}: ${section.outcome}`,
    isTimedAsReceived && !isSimulation
      ? text.timesAsReceived
      : waited !== undefined && text.waited(waited),
  ];

  return (
    <div className="step-progress">
      <p className="notice ellipsis" role="status">
        {notice}
      </p>
      <h2 className="ellipsis" hidden={notice !== undefined}>
        <bdi>{title}</bdi>
      </h2>
      <p className="step-place muted ellipsis">
        <time>{steps[0] && format(steps[0].at)} · </time>
        {details.filter(Boolean).join(" · ")}
      </p>
      <StepDots count={count} current={step} />
      {notes.length > 0 && <p className="step-notes small muted">{notes.join(" ")}</p>}
    </div>
  );
}
