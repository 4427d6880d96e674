/**
 * What is seen of a simulation after any walk through its time, forks too, is what a fresh run up
 * to there shows: the picture, every figure, and all that is true in it.
 */
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { loadRuleFinder } from "./own-raft/load-rule-finder.ts";
import { controlsOf, simulationOf } from "./simulation-view.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import {
  type Action,
  type Run,
  decodeRun,
  encodeRun,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { Timeline } from "#workbench/core/picture/timeline/index.ts";
import { SessionController } from "#workbench/app/store/session-controller.ts";
import { fakePort } from "#tests/support/app/fake-port.ts";
import { type SimulationStart, openSimulation } from "./simulation/open-simulation.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { createAppStore } from "#workbench/app/store/index.ts";
import { openPlayhead } from "#workbench/app/playback/index.ts";
import { createPictureSummary, summarizeFigures } from "#tests/support/app/fake-viewer.ts";
import { initialMembers } from "#viewer/core/event-log/event-log-cursor.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

/** Longer than the pause between two reports of tables and truth. */
const SOON_MS = 300;

function opened(begun: SimulationStart) {
  const environment = new FakeEnvironment();
  const store = createAppStore();
  const keeper = new SessionController(store, environment, undefined, loadRuleFinder);
  const openPort = fakePort((ms, fire) => environment.timer(ms, fire));
  const simulated = openSimulation(begun, { environment, store, openPort });
  if (!simulated.ok) throw new Error(simulated.error);

  const { name, source, controls } = simulated.value;
  keeper.open(name, source, { controls });

  const settle = (): void => {
    environment.pass(SOON_MS);
    keeper.publish();
  };

  const pass = (ms: number): void => {
    // As the stage does, a frame at a time.
    for (let left = ms; left > 0; left -= 50) {
      environment.pass(Math.min(50, left));
      keeper.publish();
    }
  };

  settle();
  const session = () => {
    const { session: open } = store.getState();
    const controls = controlsOf(open);
    if (open === undefined || controls === undefined) throw new Error("nothing is open");
    return { ...open, controls };
  };

  const playhead = () => {
    const found = openPlayhead(store, environment);
    if (found === undefined) throw new Error("nothing is open");
    return found;
  };

  return { store, session, playhead, settle, pass };
}

type Page = ReturnType<typeof opened>;

/** The lengths of the logs are reported now and then, and at a pause; the truth has them too. */
function withoutLogs({ nodes, ...cluster }: Cluster) {
  const each = [...nodes.values()].map(({ raft, ...node }) => {
    const {
      lastLogIndex: _,
      lastLogTerm: __,
      commitIndex: ___,
      lastApplied: ____,
      logTerms: _logTerms,
      lastEntries: _lastEntries,
      snapshotIndex: _snapshotIndex,
      ...rest
    } = raft ?? {};

    return { ...node, raft: rest };
  });

  return { ...cluster, nodes: each };
}

/** How often the whole cluster was said again, when it paused or forked, is no matter. */
function seen({ store, session }: Page) {
  const open = session();
  const { eventLog } = open;
  const at = open.playheadTime();
  const simulation = simulationOf(store.getState());

  const {
    observed,
    version: _,
    records: __,
    lastAt: ___,
    ...counted
  } = summarizeFigures(store, eventLog, at);

  const { cluster, listed, status } = observed;
  return {
    counted,
    cluster: withoutLogs(cluster),
    listed: withoutLogs(listed),
    status: status?.type,
    picture: createPictureSummary(eventLog)(store, at),
    truth: simulation?.state,
    explained: simulation?.explanations,
    fallen: simulation?.violation,
    runText: simulation?.runText,
  };
}

/** A run ends at a whole microsecond, the playhead may stand between two. */
function stand({ session }: Page): void {
  const now = session().playheadTime();
  session().playhead?.seek(instant(Math.floor(now * 1_000) / 1_000));
}

function runOf({ store }: Page): Run {
  const run = decodeRun(store.getState().simulation?.runText ?? "");
  if (!run.ok) throw new Error(run.error);
  return run.value;
}

type Move = (page: Page, part: number) => void;

const ACTS: readonly Action[] = [
  { type: "crash", node: 1 },
  { type: "restart", node: 1 },
  { type: "time-out-now", node: 2 },
  { type: "partition", groups: [[1, 2]] },
  { type: "heal" },
  { type: "write", node: 3, key: "x", value: "1" },
  { type: "loss", permille: 200 },
];

const act: Move = (page, part) => {
  const { session } = page;
  const action = ACTS[Math.floor(part * ACTS.length)];
  const now = session().playheadTime();
  // Of two things at one instant a viewer has seen both, a fresh run tells what came of them.
  const { fullEventLog } = session();
  const isFirst = fullEventLog.seqAt(instant(now)) === fullEventLog.seqAt(instant(now + 1e-9));
  // A run that ends at its very beginning is opened as it was before anything was done.
  if (action !== undefined && now >= 1 && isFirst) session().controls.act(action);
};
// What lies a millionth of a millisecond before a microsecond counts as that one: not so close.
const seek: Move = ({ session, playhead }, part) => {
  playhead().seek(instant(Math.round(part * session().liveTime() * 10_000) / 10_000));
};

/** A step may stand between two events of one instant; a run says only up to which instant. */
const step: Move = (page, part) => {
  const { session, store, settle } = page;
  session().controls.step();
  settle();
  if (part > 0.5) act(page, (part - 0.5) * 2);
  settle();
  if (store.getState().time === undefined) session().controls.seek(session().liveTime());
};

const MOVES: readonly Move[] = [
  seek,
  ({ playhead }) => void playhead().step(1, "message"),
  ({ playhead }) => void playhead().step(-1, "message"),
  ({ playhead }) => void playhead().step(1, "change"),
  ({ playhead }) => void playhead().step(-1, "change"),
  ({ playhead, pass }, part) => {
    playhead().setSpeed(0.5);
    playhead().play();
    pass(part * 700);
  },
  ({ playhead, pass }, part) => {
    playhead().setSpeed(-2);
    playhead().play();
    pass(part * 300);
  },
  ({ session, playhead, pass }, part) => {
    const to = session().liveTime();
    playhead().setLoop({ from: instant(to * 0.8), to });
    playhead().play();
    pass(part * 900);
    session().playhead?.setLoop(undefined);
  },
  act,
  (page, part) => {
    seek(page, part);
    act(page, part);
  },
  ({ session, playhead, pass }, part) => {
    // As above.
    if (session().playheadTime() < 1) return;
    playhead().fork(true);
    pass(part * 600);
  },
  ({ session, pass }, part) => {
    session().playhead?.goLive();
    session().controls.play();
    pass(part * 600);
  },
  step,
  ({ store, session }) => {
    const [saved] = store.getState().simulation?.savedRuns ?? [];
    if (saved !== undefined) session().controls.openSavedRun(saved.id);
  },
];

const walk = fc.array(
  fc.tuple(fc.nat(MOVES.length - 1), fc.double({ min: 0, max: 1, noNaN: true })),
  { minLength: 1, maxLength: 12 },
);

describe("what is seen of a simulation after any walk through its time", () => {
  it("is what a fresh run up to there shows, after forks too", async () => {
    await fc.assert(
      fc.property(fc.nat(1_000), walk, (seed, moves) => {
        const setup = setupOf({ pace: "paper", seed });
        const page = opened({ run: encodeRun({ setup, actions: [], until: 0 }) });
        page.session().controls.play();
        page.pass(1_500);

        for (const [move, part] of moves) {
          MOVES[move]?.(page, part);
          page.session().controls.pause();
          stand(page);
          page.settle();
          const here = runOf(page);
          expect(seen(page)).toEqual(seen(opened({ run: encodeRun(here) })));
        }
      }),
      // A fork before anything was recorded: what was watched before it was watched.
      {
        numRuns: shortOrLong(4, 15),
        examples: [
          [
            0,
            [
              [0, 0.000_666_7],
              [8, 0],
              [0, 0],
            ],
          ],
        ],
      },
    );
  });
});

describe("a run that is opened far from its beginning", () => {
  const NODE_3_LEADS = {
    setup: setupOf({ pace: "paper", seed: 3 }),
    actions: [1, 2].map((node) => ({
      at: 2_000_000,
      action: { type: "crash" as const, node },
    })),
    until: 300_000_000,
  };

  /** What the picture says of each node, and what is true of it. */
  const both = ({ store }: Page) => {
    const { cluster } = store.getState();
    const simulation = simulationOf(store.getState());
    const pictured = [...cluster.nodes.values()].map(({ role }) => role);
    const truth = simulation?.state.nodes.map(({ role, status }) =>
      status === "running" ? role : "unknown",
    );
    return { pictured, truth: truth ?? [] };
  };

  it("can't be shown before its first message, nor continue from there", () => {
    const page = opened({ run: encodeRun(NODE_3_LEADS) });
    page.pass(5_000);
    const { completeFrom } = page.store.getState().simulation ?? { completeFrom: 0 };
    expect(completeFrom).toBeGreaterThan(200_000);
    page.playhead().seek(instant(10_000));
    page.pass(500);

    expect([page.session().playheadTime(), page.store.getState().time?.from]).toEqual([
      completeFrom,
      completeFrom,
    ]);

    expect(both(page).pictured).toEqual(both(page).truth);
    expect(both(page).pictured).toContain("leader");

    // Timeline and incidents say nothing of the time before.
    const { fullEventLog } = page.session();
    const known = { cluster: page.store.getState().cluster, until: fullEventLog.next };
    const timeline = new Timeline(new EventLogHistory(fullEventLog));
    timeline.catchUp(known);

    expect([timeline.from, timeline.lanes[0]?.track.beginOf(0)]).toEqual([
      completeFrom,
      completeFrom,
    ]);

    expect(initialMembers(fullEventLog, known).from).toBe(completeFrom);

    page.playhead().fork(false);
    page.pass(1_000);
    expect(page.session().liveTime()).toBe(completeFrom);
    page.session().controls.play();
    page.pass(3_000);
    page.session().controls.pause();
    page.settle();
    expect(both(page).pictured).toEqual(both(page).truth);
  });
});
