/** For tests: the whole app watches the cluster of `npm start`, in virtual time. */
import { demoSetup, worldWithLeader } from "#server/classroom/simulation/cluster-setup.ts";
import { demoReporting, demoSchedule } from "#server/classroom/simulation/simulated-demo.ts";
import { runInRealTime } from "#server/classroom/simulation/real-time-pace.ts";
import { createSimulationMessages } from "#server/classroom/simulation/simulation-exporter.ts";
import { startApp } from "./app-fixture.ts";

export function watchDemo(nodes: number, seed: number, speed = 1) {
  const started = startApp();
  const { environment } = started;
  let world = worldWithLeader(demoSetup({ nodes, seed, chaos: true }));
  const messages = createSimulationMessages(world, { speed, ...demoReporting(world) });
  const frames: string[] = [];

  const send = (frame: string): void => {
    frames.push(frame);
    environment.socket.send(frame);
  };

  environment.pass(0);
  environment.socket.accept();
  send(messages.initialState(world, environment.unixTime()));

  runInRealTime({
    world,
    speed,
    schedule: demoSchedule(world.now),
    clock: { now: () => environment.now(), after: (ms, call) => environment.timer(ms, call) },
    onFact: messages.onFact,
    onAdvance(now) {
      world = now;
      messages.takeNew(now, environment.unixTime()).forEach(send);
    },
  });

  return { ...started, frames, world: () => world };
}
