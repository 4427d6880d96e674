/** Steps through whatever is open, as a clicker's key does. */
import { flushSync } from "react-dom";
import { readAddress } from "../browser/index.ts";
import { linkedSample } from "../slow-motion/index.ts";
import type { AppState, AppStore } from "../store/index.ts";
import { type Direction, steppers } from "../ui/page/index.ts";

/** How long to wait for something to open. On a slow network that takes seconds. */
const MOST_WAIT_MS = 30_000;
const LOOK_MS = 20;

/** The latest request. Each one starts from where the one before has led. */
let latest: Promise<unknown> = Promise.resolve();

/** Resolves with whether there was such a step. */
export function takeStep(direction: Direction, store: AppStore): Promise<boolean> {
  const step = latest.then(() => stepWhenOpen(direction, store));
  // The caller reports a failure.
  latest = Promise.allSettled([step]);
  return step;
}

async function stepWhenOpen(direction: Direction, store: AppStore): Promise<boolean> {
  for (let waited = 0; waited < MOST_WAIT_MS; waited += LOOK_MS) {
    const state = store.getState();
    if (!isOpening(state)) {
      // Rendering at once lets the next request see this step.
      const hasStepped = flushSync(() => askSteppers(direction));
      if (hasStepped !== undefined || !awaitsSteps(state)) return hasStepped ?? false;
    }
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
  }

  return false;
}

function askSteppers(direction: Direction): boolean | undefined {
  for (const step of steppers) {
    const hasStepped = step(direction);
    if (hasStepped !== undefined) return hasStepped;
  }
  return undefined;
}

/** Whether a lesson's step or a run is still being opened. */
function isOpening({ lesson, openedStep, simulation, errorMessage }: AppState): boolean {
  if (lesson !== undefined) return openedStep !== lesson;
  return readAddress().run !== undefined && (simulation ?? errorMessage) === undefined;
}

/** Whether something with steps is yet to appear: a screen that is loading, or a linked replay. */
function awaitsSteps({ lesson, session, errorMessage, urlToConfirm }: AppState): boolean {
  if ((errorMessage ?? urlToConfirm) !== undefined) return false;
  if (steppers.size === 0 && (lesson ?? session) !== undefined) return true;

  const address = readAddress();
  const { election, write, request } = address;
  return (linkedSample(address) ?? election ?? write ?? request ?? address.return) !== undefined;
}
