/** The controls of slow motion, in the time bar's place. It also plays the steps. */
import { useEffect, useState } from "react";
import { formatOffset } from "../../core/history/replay/index.ts";
import { SLOW_MOTION_KEYS } from "../keys/lazy-keys.ts";
import { Dialog } from "../ui/Dialog.tsx";
import { Button, Icon, IconButton, StepDots } from "../ui/controls/index.ts";
import { usePage, useStepKeys, useAppStore } from "../ui/page/index.ts";
import type { SlowMotion } from "../store/index.ts";
import { StepList } from "./StepList.tsx";
import { slowMotionText as text } from "./slow-motion.text.ts";
import { leaveSlowMotion, updateReplay } from "./slow-motion.ts";

const STEP_MS = 2_500;

export function StepDock() {
  const { store, actions } = usePage();
  const slowMotion = useAppStore((state) => state.slowMotion);
  const isLive = useAppStore(({ session }) => session?.name.type === "live");
  const isSharing = useAppStore((state) => state.isSharing);
  const move = (by: number) => actions.showStep((store.getState().slowMotion?.step ?? 0) + by);
  const last = (slowMotion?.replay.steps.length ?? 0) - 1;
  useStepKeys(SLOW_MOTION_KEYS, {
    next: () => move(1),
    previous: () => move(-1),
    first: () => actions.showStep(0),
    last: () => actions.showStep(last),
    toggle: actions.toggleSlowMotion,
    leave: isSharing ? undefined : () => leaveSlowMotion(store),
  });
  // The link that is being shared names the step in view.
  usePlaying(slowMotion?.isPlaying === true && !isSharing);
  if (slowMotion === undefined) return null;
  const { step, isPlaying } = slowMotion;
  return (
    <section className="step-dock" aria-label={text.name}>
      <IconButton
        icon="previous"
        label={text.previous}
        aria-disabled={step === 0}
        onClick={() => move(-1)}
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
        label={text.next}
        aria-disabled={step === last}
        onClick={() => move(1)}
      />
      <Progress {...slowMotion} />
      <Button
        className={`button step-leave${isLive ? " to-live" : ""}`}
        aria-keyshortcuts="Escape"
        onClick={() => leaveSlowMotion(store)}
      >
        {isLive ? text.backToLive : text.close}
      </Button>
    </section>
  );
}

function usePlaying(isPlaying: boolean): void {
  const { store } = usePage();
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = window.setInterval(() => store.getState().playNextStep(), STEP_MS);
    return () => window.clearInterval(timer);
  }, [store, isPlaying]);
  useEffect(
    () =>
      store.subscribe(({ version }, before) => version !== before.version && updateReplay(store)),
    [store],
  );
}

/** The button that started slow motion is gone. A frame must not take the focus from its page. */
function takeFocus(button: HTMLElement | null): void {
  if (document.hasFocus()) button?.focus({ preventScroll: true });
}

/** It opens the list of steps, for which a phone and the sequence leave no room. */
function Progress({ replay: { steps, isTimedAsReceived }, step }: SlowMotion) {
  const [isListed, setListed] = useState(false);
  const isSimulation = useAppStore(({ simulation }) => simulation !== undefined);
  const { offset = 0, waited } = steps[step] ?? {};
  const close = (): void => setListed(false);
  return (
    <>
      <Button className="step-progress" aria-haspopup="dialog" onClick={() => setListed(true)}>
        <StepDots count={steps.length} current={step} />
        <span className="step-place">
          <b>{text.name}</b>, {text.place(step + 1, steps.length)}
          <Icon name="down" />
        </span>{" "}
        <b className="step-offset">{formatOffset(offset)}</b>{" "}
        <span className="muted ellipsis">
          {isTimedAsReceived && !isSimulation
            ? text.asReceived
            : waited !== undefined && text.waited(waited)}
        </span>
      </Button>
      {isListed && (
        <Dialog title={text.name} onClose={close}>
          <StepList onChoose={close} />
        </Dialog>
      )}
    </>
  );
}
