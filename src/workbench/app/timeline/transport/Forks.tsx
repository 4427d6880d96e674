/** Continues a simulation from an earlier instant, and reopens the run that this replaced. */
import { duration, since } from "#viewer/core/base/index.ts";
import type { SavedRun, AppState } from "../../store/index.ts";
import { timeText } from "../time.text.ts";
import type { MenuItem } from "../../ui/MenuList.tsx";
import { usePage, useAppStore } from "../../ui/page/index.ts";
import { useRef } from "react";
import { usePassFocusOn } from "../../ui/pass-focus-on.ts";
import { Button } from "../../ui/controls/index.ts";

export function ForkButtons() {
  const { store } = usePage();
  const isPast = useAppStore(({ time }) => time !== undefined);
  const last = useLastSavedRun();
  if (isPast) {
    return (
      <OneTimeButton
        title={timeText.continueHint}
        onClick={() => store.getState().session?.playhead?.fork(true)}
      >
        {timeText.continueHere}
      </OneTimeButton>
    );
  }

  if (last === undefined) return null;
  return (
    <OneTimeButton
      title={timeText.reopenHint(replacedRun(last))}
      onClick={() => store.getState().session?.controls?.openSavedRun(last.id)}
    >
      {timeText.reopenRun}
    </OneTimeButton>
  );
}

/** The actions of `ForkButtons` as menu items, for when the buttons don't fit. */
export function forkItems({ session, simulation, time }: AppState): readonly MenuItem[] {
  const fork = (): void => session?.playhead?.fork(true);
  if (simulation === undefined) return [];
  if (time !== undefined) return [{ id: "fork", label: timeText.continueHere, onChoose: fork }];
  const [last] = simulation.savedRuns;
  if (last === undefined) return [];
  const reopen = (): void => session?.controls?.openSavedRun(last.id);
  return [{ id: "reopen", label: timeText.reopenRun, onChoose: reopen }];
}

/**
 * Says which simulation run was replaced last. While the past is in view, only screen readers get
 * it.
 */
export function ForkNotice() {
  const isPast = useAppStore(({ time }) => time !== undefined);
  const last = useLastSavedRun();
  return (
    <p className={isPast ? "hidden" : "time-behind muted small"} role="status">
      {last && timeText.replacedRun(replacedRun(last))}
    </p>
  );
}

const useLastSavedRun = (): SavedRun | undefined =>
  useAppStore(({ simulation }) => simulation?.savedRuns[0]);

function replacedRun({ forkedAt, until, actionCount }: SavedRun) {
  const dropped = forkedAt === undefined ? duration(until) : since(forkedAt, until);
  return { dropped, forkedAt, actions: actionCount };
}

interface OneTimeButtonProps {
  readonly className?: string;
  readonly title?: string;
  readonly onClick: () => void;
  readonly children: string;
}

/**
 * A button that disappears when pressed, and passes the focus on. Its text is its key, so that the
 * button that replaces it does not inherit the focus.
 */
export function OneTimeButton(props: OneTimeButtonProps) {
  return <KeyedButton key={props.children} {...props} />;
}

function KeyedButton(props: OneTimeButtonProps) {
  const own = useRef<HTMLButtonElement>(null);
  usePassFocusOn(own);

  return (
    <Button
      ref={own}
      className={props.className ?? "button"}
      title={props.title}
      onClick={props.onClick}
    >
      {props.children}
    </Button>
  );
}
