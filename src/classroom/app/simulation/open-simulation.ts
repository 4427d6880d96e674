/** Opens a simulation from a setup, from the text of a run, or from a cluster that is in view. */
import {
  type Duration,
  type Result,
  countOf,
  duration,
  later,
  ok,
  since,
} from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { type SetupOptions, decodeRun } from "#classroom/core/simulation/index.ts";
import type { SessionController } from "#workbench/app/store/session-controller.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import type { Session, SourceName, AppStore } from "#workbench/app/store/index.ts";
import {
  type SimulationControls,
  type SimulationView,
  controlsOf,
  simulationOf,
} from "../simulation-view.ts";
import type { OpenPort } from "./engine-protocol.ts";
import { jobInWorker, portToWorker } from "./port-to-worker.ts";
import { runAddress } from "./run-address.ts";
import { classroomSetup, playgroundRun } from "./playground-run.ts";
import { type Simulation, createSimulation, newCluster } from "./simulation-source.ts";
import type { RunStart } from "./simulation-player.ts";

/** A setup, the text of a run, or a cluster to copy. */
export type SimulationStart =
  | { readonly setup: SetupOptions | undefined }
  | { readonly run: string; readonly isPlaying?: boolean }
  | { readonly cluster: Cluster };

interface OpenSimulationDeps {
  readonly environment: BrowserEnvironment;
  readonly store: AppStore;
  readonly openPort?: OpenPort;
  readonly setRunInAddress?: (text: string) => void;
}

/** The page that shows a simulation. */
export interface SimulationHost extends OpenSimulationDeps {
  readonly controller: SessionController;
  showInAddress(url: undefined): void;
}

/** Replaces the open source with a simulation. `exercise` is the id of its exercise, if any. */
export function showSimulation(
  host: SimulationHost,
  start: SimulationStart,
  exercise?: string,
): void {
  const opened = openSimulation(start, host);
  if (!opened.ok) return host.store.getState().showError(opened.error);
  const { name, source, controls } = opened.value;
  host.controller.open(name, source, { controls });
  host.store.getState().setExercise(exercise);

  // The worker may take seconds to load, and a reload must not lose the link meanwhile.
  if ("run" in start) {
    host.setRunInAddress?.(start.run);
  } else {
    host.showInAddress(undefined);
  }
}

export function restartSimulation({ store }: SimulationHost): void {
  const setup = simulationOf(store.getState())?.state.setup;
  if (setup !== undefined) controlsOf(store.getState().session)?.restart(setup);
}

/** Creates a simulation. Fails with an error message if the text of its run is invalid. */
export function openSimulation(
  start: SimulationStart,
  deps: OpenSimulationDeps,
): Result<Simulation & { readonly name: SourceName }, string> {
  const { environment, store, openPort = portToWorker } = deps;
  const first = runStartOf(start);
  if (!first.ok) return first;

  const address = runAddress(environment, (text) => deps.setRunInAddress?.(text));
  const opened = createSimulation(first.value, {
    environment,
    openPort,
    openJob: jobInWorker,
    onClose: () => address.close(),
    onView(simulation: SimulationView) {
      const both = [simulationOf(store.getState()), simulation];
      const hasCaptions = both.some((each) => each?.script.captions[0] !== undefined);
      store.getState().publishSimulation(simulation);
      // Don't update the address while the past is in view, or a reload would lose the rest of the
      // run. A run with captions is exempt, because its text always covers the whole run.
      const isLive = store.getState().session?.playhead === undefined;
      if (isLive || hasCaptions) address.update(simulation.runText, simulation.playing);
    },
  });

  const name = nameOf(first.value, store);
  const controls = forkOnAction(opened.controls, () => {
    const { session } = store.getState();
    return session?.name === name ? session : undefined;
  });

  return ok({ source: opened.source, controls, name });
}

/** The simulation's name as a source. Its title, such as "5 nodes", is computed on each read. */
function nameOf({ run }: RunStart, store: AppStore): SourceName {
  const { voters, learners } = run.setup;
  return {
    type: "simulation",
    get title() {
      // Count the current nodes, since the user can add and remove them.
      const nodes = simulationOf(store.getState())?.state.nodes;
      const present = nodes?.filter(({ status }) => status !== "removed").length;
      return countOf(present ?? voters + learners, "node");
    },
  };
}

function runStartOf(start: SimulationStart): Result<RunStart, string> {
  if ("cluster" in start) return ok({ run: playgroundRun(start.cluster), at: 0, isPlaying: true });
  if ("setup" in start) return ok(newCluster(classroomSetup(start.setup)));
  const run = decodeRun(start.run);
  if (!run.ok) return { ok: false, error: `The link can't be opened. ${run.error}` };
  // A link opens at its first caption, or else at its end, which is the moment that was shared.
  const at = run.value.captions?.[0]?.at ?? run.value.until;
  return ok({ run: run.value, at, isPlaying: start.isPlaying ?? false });
}

/**
 * Wraps the controls so that they also work while the past is in view. An action there forks the
 * run, replacing everything after that instant. Seeking or opening a run returns to the present
 * first. `session` returns this simulation's session, or undefined once another source is open.
 */
function forkOnAction(
  present: SimulationControls,
  session: () => Session | undefined,
): SimulationControls {
  const past = () => session()?.playhead;
  const leaving =
    <Args extends readonly unknown[], T>(act: (...args: Args) => T) =>
    (...args: Args): T => {
      past()?.pauseLive();
      return act(...args);
    };

  return {
    ...present,
    act(action) {
      past()?.fork();
      present.act(action);
    },
    play: () => (past() ?? present).play(),
    pause() {
      past()?.pause();
      // Pause the live simulation too, since it may be about to start playing after a fork.
      present.pause();
    },
    step() {
      if (past()?.step(1, "message") === undefined) present.step();
    },
    undo: leaving((from) => present.undo(from)),
    seek: leaving((at) => present.seek(at)),
    restart: leaving((setup) => present.restart(setup)),
    openRun: leaving((text, from) => present.openRun(text, from)),
    restoreRun: leaving((run, at) => present.restoreRun(run, at)),
    openSavedRun: leaving((id) => present.openSavedRun(id)),
    playFor: (length) => playFor(length, present, session()),
  };
}

/**
 * Plays for `length`, counted from the instant in view. From the past, it jumps to the present and
 * plays only what remains.
 */
function playFor(length: Duration, present: SimulationControls, session?: Session): void {
  if (session?.playhead === undefined) return present.playFor(length);
  const until = later(session.playheadTime(), length);
  session.playhead.pauseLive();
  const left = since(session.liveTime(), until);
  if (left > 0) present.playFor(duration(left));
}
