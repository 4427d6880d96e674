/** What follows from an abridged past, and from whom each exporter reaches. */
import { expect, it } from "vitest";
import { RecordingHistory, answerOf, reportOfRecording } from "#diagnosis/core/answer/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Message, type Origin, encode } from "#viewer/core/protocol/index.ts";

const HOUR = 3_600_000;

function watch() {
  const recording = new RecordingHistory();
  const send = (at: number, message: Message) =>
    recording.add({ type: "frame", at: instant(at), text: encode(message) });

  return {
    state: (at: number, states: string, origin: Partial<Origin> = {}) => {
      const nodes = states
        .split(" ")
        .map((state, place) => ({ uuid: "abc".charAt(place), state, raft: { term: 1 } }));
      send(at, { type: "state", nodes, origin: { kind: "pfsd", exporters: [], ...origin } });
    },
    beat: (from: number, until: number, leader: string, followers: string) => {
      for (let at = from; at <= until; at += 500) {
        for (const uuid of followers) {
          send(at, { type: "event", source: leader, target: uuid, details: "heartbeat" });
          send(at, { type: "event", source: uuid, target: leader, details: "heartbeat-reply" });
        }
      }
    },
    answer: () => answerOf(reportOfRecording(recording)),
  };
}

const CALM = "leader follower follower";
const view = (from: string, hears: string, misses: string) => ({
  from,
  hears: hears.split(""),
  misses: misses.split(""),
});

it.each([
  [{}, "since 0.0 s or earlier"],
  [{ afterGap: true } as const, "since 3600.0 s or earlier"],
])("a quiet hour of the past ends with %j: a has led %s", (origin, since) => {
  const { state, beat, answer } = watch();
  state(0, CALM, { abridged: true });
  state(HOUR, CALM, origin);
  beat(HOUR, HOUR + 3_000, "a", "bc");
  expect(answer().status.sentence).toContain(`Healthy: a has led ${since}`);
  expect(answer().problems).toEqual([]);
});

it("a death that is noticed on waking happened then or earlier", () => {
  const { state, answer } = watch();
  state(0, CALM, { abridged: true });
  state(HOUR, "leader follower inactive");
  expect(answer().problems[0]?.sentence).toBe("c has been down since 3600.0 s or earlier.");
});

it.each(["inactive", "unreachable"])("a return from %s that a past shows is a bound", (lost) => {
  const { state, beat, answer } = watch();
  state(0, CALM, { abridged: true });
  state(5_000, `leader follower ${lost}`, { abridged: true });
  state(HOUR, CALM);
  beat(HOUR, HOUR + 3_000, "a", "bc");
  expect(answer().problems[0]?.sentence).toMatch(/^c was .* to 3600\.0 s or earlier\.$/);
});

it("exporters that miss each other are a split only once Raft's messages stop crossing", () => {
  const { state, beat, answer } = watch();
  state(0, CALM, { reach: [view("a", "ab", "c"), view("c", "c", "ab")] });
  beat(0, 9_000, "a", "bc");
  expect(answer()).toMatchObject({ status: { state: "healthy" }, problems: [] });
  beat(9_500, 11_000, "a", "b");
  expect(answer().problems).toMatchObject([{ brief: "c is cut off from a and b" }]);
});

it("a cut between two followers is one link", () => {
  const { state, beat, answer } = watch();
  state(0, CALM, { reach: [view("b", "ab", "c"), view("c", "ac", "b")] });
  beat(0, 3_000, "a", "bc");
  expect(answer().problems).toMatchObject([{ effect: "risk", links: [{ from: "b", to: "c" }] }]);
});

it("a partition in the abridged past goes on as the same one", () => {
  const { state, beat, answer } = watch();
  const reach = [view("a", "ab", "c"), view("c", "c", "ab")];
  state(0, CALM, { abridged: true });
  state(5_000, CALM, { abridged: true, reach });
  state(HOUR, CALM, { reach });
  beat(HOUR, HOUR + 4_000, "a", "b");
  expect(answer().problems).toMatchObject([
    { sentence: "c has been cut off from a and b since 5.0 s or earlier." },
  ]);
});

it("a partition that a wider one replaces may have lasted longer, and one that heals may not", () => {
  const { state, answer } = watch();
  const two = [view("a", "ab", "c"), view("c", "c", "ab")];
  const three = [view("a", "a", "bc"), view("b", "b", "ac"), view("c", "c", "ab")];
  state(0, CALM, { abridged: true });

  for (let at = 5_000; at < 30_000; at += 1_000) {
    state(at, CALM, { abridged: true, reach: at < 20_000 ? two : three });
  }

  state(30_000, CALM, { abridged: true });
  const partitions = answer().problems.filter(({ sides }) => sides);

  expect(partitions.map(({ sentence }) => sentence)).toEqual([
    "c was cut off from a and b from 5.0 s or earlier to 20.0 s or later.",
    expect.stringMatching(/split into 3 sides .* to 30\.0 s or earlier\.$/),
  ]);
});

it("a partition does not heal because the past that showed it is over", () => {
  const { state, answer } = watch();
  const reach = [view("a", "ab", "c"), view("c", "c", "ab")];
  state(0, CALM, { abridged: true });
  state(5_000, CALM, { abridged: true, reach });
  state(20_000, "unreachable unreachable current|follower");
  expect(answer().problems.find(({ sides }) => sides)?.sentence).toBe(
    "c was cut off from a and b from 5.0 s or earlier to 20.0 s or later.",
  );
});
