import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  type Action,
  decodeRun,
  encodeRun,
  replay,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { autopilotFor } from "#classroom/core/simulation/inputs/setup.ts";
import { RunHistory } from "./run-history.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const paper = setupOf({ seed: 5 });
const SETUP = setupOf({ seed: 5, autopilot: autopilotFor(paper.pace) });
const FAR = Number.POSITIVE_INFINITY;

const anyAction: fc.Arbitrary<Action> = fc.oneof(
  fc.record({
    type: fc.constantFrom("crash", "restart", "isolate", "reconnect", "time-out-now" as const),
    node: fc.integer({ min: 1, max: 5 }),
  }),
  fc.constant<Action>({ type: "heal" }),
);

type Deed =
  | { readonly type: "act"; readonly action: Action }
  | { readonly type: "step" }
  | { readonly type: "to"; readonly at: number };

const anyDeed: fc.Arbitrary<Deed> = fc.oneof(
  fc.record({ type: fc.constant("act" as const), action: anyAction }),
  fc.constant<Deed>({ type: "step" }),
  fc.record({ type: fc.constant("to" as const), at: fc.integer({ min: 0, max: 3_000_000 }) }),
);

function went(history: RunHistory, at: number): void {
  if (at < history.world.now) history.back(at);
  expect(history.forward(at, FAR)).toBe(true);
}

it("after any commands, the run replays to the same world", async () => {
  await fc.assert(
    fc.property(fc.array(anyDeed, { maxLength: 12 }), (commands) => {
      const history = new RunHistory(SETUP);
      for (const command of commands) {
        if (command.type === "act") {
          history.act(command.action);
        } else if (command.type === "step") {
          history.step();
        } else {
          went(history, command.at);
        }
      }

      // A run ends at an instant, after everything that happens at that instant.
      went(history, history.world.now);
      const run = decodeRun(encodeRun(history.run));
      expect(run.ok && replay(run.value).world).toEqual(history.world);
    }),
    { numRuns: shortOrLong(12, 40) },
  );
});

it("advances to the same result with any budget", async () => {
  const whole = new RunHistory(SETUP);
  whole.forward(5_000_000, FAR);

  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 700 }), (budget) => {
      const sliced = new RunHistory(SETUP);
      for (let slices = 0; !sliced.forward(5_000_000, budget); slices += 1) {
        expect(slices).toBeLessThan(50_000);
      }
      expect(sliced.world).toEqual(whole.world);
    }),
    { numRuns: 10 },
  );
});

it("ends even if the steps of an invalid run are in the past", () => {
  const action = { type: "heal" } as const;
  const late = { at: 1_000_000, step: 0, action };
  const history = new RunHistory(SETUP, [{ at: 900_000, step: 1, action }, late], 2_000_000);
  for (let n = 0; n < 100 && !history.forward(2_000_000, 1_000); n++);
  expect([history.world.now, history.run.actions.length]).toEqual([2_000_000, 2]);
});

it.each([0, 1, 2])("refuses a second change of members behind %i writes", (writes) => {
  const history = new RunHistory(paper, [], 0);
  history.act({ type: "time-out-now", node: 1 });
  history.forward(1_000_000, FAR);

  for (let count = 0; count < writes; count++) {
    history.act({ type: "write", node: 1, key: "x", value: "A" });
  }

  expect(history.act({ type: "add-voter" })).toBeUndefined();
  const pending = `Another change of members is pending until node-1 has committed entry ${writes + 2}.`;
  expect(history.act({ type: "add-voter" })).toBe(pending);
  history.forward(1_008_000, FAR);
  expect(history.act({ type: "remove-node", node: 2 })).toBe(pending);
  history.forward(2_000_000, FAR);
  const lengths = history.world.hosts.map(({ disk }) => disk.entries.length);
  expect(lengths).toEqual(Array.from({ length: 6 }, () => writes + 2));
  expect(replay(history.run).world).toEqual(history.world);
  expect(history.act({ type: "add-voter" })).toBeUndefined();
});
