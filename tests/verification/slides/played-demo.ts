/** The demo's own world, exporter and director in virtual time, as `demo --no-chaos` runs them. */
import { demoSetup, worldWithLeader } from "#server/classroom/simulation/cluster-setup.ts";
import {
  demoReporting,
  demoSchedule,
  simulatedStage,
} from "#server/classroom/simulation/simulated-demo.ts";
import { createSimulationMessages } from "#server/classroom/simulation/simulation-exporter.ts";
import { DemoDirector } from "#server/demo/demo-director.ts";
import {
  type Action,
  type FactListener,
  advance,
  leaderOf,
  worldAfter,
} from "#classroom/core/simulation/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { LOOK_MS, Watcher } from "./offers.ts";
import { Truth } from "./truth.ts";

export interface Frame {
  readonly at: number;
  readonly wire: string;
}

export type PlayedDemo = ReturnType<typeof startDemo>;

export const EPOCH = Date.UTC(2027, 0, 1);
export const SLICE_MS = 20;
/** A teacher waits until nothing has changed for longer than any timeout, but not for ever. */
const WAIT = { firstMs: 5_000, calmMs: 7_000, mostMs: 25_000 };

/** A browser whose clock `isCoarse` counts whole milliseconds, so that frames share an instant. */
export function startDemo(seed: number, isCoarse = false) {
  let world = worldWithLeader(demoSetup({ nodes: 5, seed, chaos: false }));
  const begin = world.now;
  const truth = new Truth(world);
  const watcher = new Watcher();
  const director = new DemoDirector();
  const script = demoSchedule(begin, false, director)[Symbol.iterator]();
  const written: Message[] = [];
  const messages = createSimulationMessages(world, {
    ...demoReporting(world),
    speed: 1,
    startedAt: EPOCH,
    onMessage: (message) => written.push(message),
  });

  const onFact: FactListener = (fact, draft) => {
    truth.onFact(fact, draft);
    messages.onFact(fact, draft);
  };
  const perform = (actions: readonly Action[]): void => {
    for (const action of actions) ({ world } = worldAfter(world, action, onFact));
  };
  const controls = director.controlsFor(simulatedStage({ world: () => world, perform }));

  const frames: Frame[] = [];
  let ms = 0;
  let line = script.next();
  const deliver = (wires: readonly string[]): void => {
    const { inbox, eventLog } = watcher.page;
    for (const [n, wire] of wires.entries()) {
      const message = written.shift();
      const record = eventLog.next;
      // A browser reads the frames of one slice about a tenth of a millisecond apart.
      const at = instant(ms + (isCoarse ? Math.floor(n / 10) : n / 10));
      inbox.onFrame({ at, wire });
      frames.push({ at, wire });
      if (message?.type === "event" && message.id) truth.packets.set(record, message.id);
    }
  };

  const look = (): void => watcher.look(ms + SLICE_MS / 2);
  const run = (forMs: number): void => {
    for (const until = ms + forMs; ms < until;) {
      ms += SLICE_MS;
      const now = begin + ms * 1_000;
      for (; line.done !== true && line.value.at <= now; line = script.next()) {
        ({ world } = advance(world, line.value.at, { onFact }));
        perform(line.value.actions(world));
      }
      ({ world } = advance(world, now, { onFact }));
      deliver(messages.takeNew(world, EPOCH + ms));
      if (ms % LOOK_MS === 0) look();
    }
  };

  // The terms of a minority that keeps standing are no news.
  const news = (): string =>
    world.hosts
      .map(({ status, raft }) => [status, raft.role === "leader", raft.commitIndex, raft.applied])
      .join();

  const waitForCalm = (): void => {
    const pressedAt = ms;
    for (let changedAt = ms; ms - pressedAt < WAIT.mostMs && ms - changedAt < WAIT.calmMs;) {
      const before = news();
      run(LOOK_MS);
      if (news() !== before || leaderOf(world) === undefined) changedAt = ms;
    }
  };

  const waitForCommit = (): void => {
    const committed = (): number => Math.max(...world.hosts.map(({ raft }) => raft.commitIndex));
    const [before, until] = [committed(), ms + WAIT.mostMs];
    for (let at = ms; at < until && committed() <= before; at += SLICE_MS) run(SLICE_MS);
  };

  deliver([messages.initialState(world, EPOCH)]);
  run(WAIT.firstMs);
  return { watcher, truth, frames, controls, run, waitForCalm, waitForCommit, look };
}
