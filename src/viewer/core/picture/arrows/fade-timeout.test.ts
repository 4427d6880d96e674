/** When the arrows of traffic that has stopped fade, and that those of traffic that goes on don't. */
import { expect, it } from "vitest";
import { arrowsOf, createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { randomFrom } from "../../base/index.ts";
import { createSceneComposer } from "../scene/index.ts";

/** Sends a message after each pause, and draws every frame that the scene asks for. */
function watch(pausesMs: readonly number[]) {
  const fixture = createPictureFixture(["a", "b"]);
  const compose = createSceneComposer(fixture.eventLog);
  let now = 0;
  let nextAt = Infinity;

  /** Returns when the arrow fades, if it does before that instant. */
  const findFading = (until: number): number | undefined => {
    while (nextAt < until) {
      const at = nextAt;
      const { scene, nextChangeAt } = compose(fixture.at(at));
      nextAt = nextChangeAt;
      if (arrowsOf(scene).join() === "a → b unused") return at;
    }
    return undefined;
  };

  const fadings = pausesMs.flatMap((pauseMs, count) => {
    now += pauseMs;
    const fadedAt = findFading(now);
    fixture.send(now, "a", "b");
    nextAt = compose(fixture.at(now)).nextChangeAt;
    return fadedAt === undefined ? [] : count;
  });

  return { fadings, silenceMs: findFading(Infinity)! - now };
}

const repeated = (count: number, pause: (n: number) => number): number[] =>
  Array.from({ length: count }, (_, n) => pause(n));

it.each([
  [50, 1_500],
  [500, 1_500],
  [1_000, 2_500],
  [3_000, 7_500],
])("heartbeats every %i ms fade after %i ms", (everyMs, silenceMs) => {
  expect(watch(repeated(20, () => everyMs))).toEqual({ fadings: [], silenceMs });
});

it("other messages between the heartbeats don't keep the arrow lit", () => {
  const { silenceMs } = watch(repeated(40, (n) => [1_000, 1_000, 1_000, 300, 700][n % 5]!));
  expect(silenceMs).toBe(2_500);
});

it("one missing heartbeat doesn't make it fade", () => {
  expect(watch(repeated(60, (n) => (n % 20 === 19 ? 2_000 : 1_000))).fadings).toEqual([]);
});

const TRAFFIC: Readonly<Record<string, (random: () => number, n: number) => number>> = {
  "jittery heartbeats": (random) => 700 + 600 * random(),
  "random messages": (random) => -1_000 * Math.log(1 - random()),
  "a random third of heartbeats": (random) => 300 * Math.ceil(Math.log(random()) / Math.log(2 / 3)),
  "bursts every 4 s": (_, n) => (n % 10 === 0 ? 4_000 : 5),
};

it.each(Object.keys(TRAFFIC))("%s don't flicker, once their pace has been seen", (name) => {
  for (let seed = 1; seed <= 10; seed += 1) {
    const random = randomFrom(seed);
    const pausesMs = repeated(100, (n) => Math.min(9_000, TRAFFIC[name]!(random, n)));
    expect(watch(pausesMs).fadings.filter((count) => count > 20)).toEqual([]);
  }
});
