/** An open simulation for tests, with its clock, messages and views. */
import { setupOf } from "#classroom/core/simulation/index.ts";
import { FakeEnvironment } from "./fake-environment.ts";
import { createFakeSink } from "./fake-sink.ts";
import type { SimulationView } from "#classroom/app/simulation-view.ts";
import { fakeJob } from "./fake-job.ts";
import { fakePort } from "./fake-port.ts";
import { createSimulation, newCluster } from "#classroom/app/simulation/simulation-source.ts";

export const SETUP = setupOf({ pace: "classroom", seed: 7 });

export function opened(isPlaying = true) {
  const environment = new FakeEnvironment();
  const views: SimulationView[] = [];

  const { source, controls } = createSimulation(
    { ...newCluster(SETUP), isPlaying },
    {
      environment,
      openPort: fakePort((ms, fire) => environment.timer(ms, fire)),
      openJob: fakeJob((ms, fire) => environment.timer(ms, fire)),
      onView: (view) => void views.push(view),
    },
  );

  const sink = createFakeSink();
  const opened = source.open(sink);

  const view = (): SimulationView => {
    const last = views.at(-1);
    if (last === undefined) throw new Error("nothing was shown");
    return last;
  };

  const leader = () =>
    view().state.nodes.find(({ role, status }) => role === "leader" && status === "running");
  return { environment, controls, sink, open: opened, views, view, leader };
}
