/** Measures how much faster than real time a simulated cluster runs on one core. */
import {
  type World,
  advance,
  createWorld,
  leaderOf,
  seconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { median, table, whole } from "./table.ts";
import { judgeRatio } from "./targets.ts";
import { MESSAGES, measureParsing, recordingOf } from "./million.ts";
import { sized } from "./form.ts";

/** The aim: a simulated second costs each node no more than parsing 200 messages of a recording. */
const CASES = [
  { voters: 5, learners: 0, messages: 1_000, seconds: sized({ tiny: 10, full: 500 }) },
  { voters: 15, learners: 86, messages: 20_000, seconds: sized({ tiny: 2, full: 10 }) },
];
const RUNS = sized({ tiny: 1, short: 2, full: 5 });

/** Simulated seconds for each second of the processor, once the engine has compiled what is hot. */
function pace(world: World, length: number): number {
  const until = world.now + seconds(length);
  const before = process.cpuUsage();
  const after = advance(world, until).world;
  const { user, system } = process.cpuUsage(before);
  // A cluster that had no leader would be idle, and fast for nothing.
  if (leaderOf(after) === undefined) throw new Error("The simulated cluster lost its leader.");
  return (length * 1_000_000) / (user + system);
}

export function benchSimulation(): void {
  const sample = MESSAGES / 5;
  const messageMs = measureParsing(recordingOf(sample), sample) / sample;

  const rows = CASES.map(({ voters, learners, messages, seconds: length }) => {
    const paces: number[] = [];
    let events = 0;
    for (let run = 0; run < RUNS; run++) {
      // Heartbeats every 50 ms, election timeouts from 150 ms to 300 ms: the paper's, section 9.3.
      const begun = createWorld(setupOf({ seed: run + 1, voters, learners, pace: "paper" }));
      const warm = advance(begun, seconds(length / 5)).world;
      paces.push(pace(warm, length));
      events = (warm.steps * 5) / length;
    }

    const ratio = median(paces);
    judgeRatio(
      `a second of ${voters + learners} nodes`,
      [1_000 / ratio, "ms"],
      [messages * messageMs, `parsing ${whole(messages)} messages`],
      ["≤", 1],
    );

    return [
      `${voters} voters, ${learners} learners`,
      whole(events),
      `${whole(ratio)} (${whole(Math.min(...paces))}–${whole(Math.max(...paces))})`,
    ];
  });

  const head = ["cluster", "events a simulated second", "times real time"];
  console.log(table("Simulation: one core", head, rows));
}
