/** The legend's row, held against the scene that it explains. */
import { describe, expect, it } from "vitest";
import { watchDemo } from "#tests/support/app/demo-fixture.ts";
import { createPictureFixture, textsOf } from "#tests/support/core/picture-fixture.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import { type PictureInput, createSceneComposer } from "#viewer/core/picture/scene/index.ts";
import { voteOfKind } from "#viewer/core/picture/theme/index.ts";
import { type Origin, originTraits, requestKindOf } from "#viewer/core/protocol/index.ts";
import type { AppState } from "../../store/index.ts";
import { stageSession } from "#tests/support/app/staged-page.ts";
import { createViewport } from "#viewer/app/graph/viewport.ts";
import { type LegendEntry, legendEntries } from "./legend-entries.ts";
import { marksInView, steadyEntries } from "./steady-entries.ts";

const DEMO: Origin = { madeBy: "simulation", kind: "simulation" };
const ROOMY = { width: 800, height: 600 };

/** A cluster with the members a and b. One of more than 15 members has hardly any arrows. */
function watch(count = 2) {
  const others = Array.from({ length: count - 2 }, (_, n) => `n${n}`);
  const fixture = createPictureFixture(["a", "b", ...others]);
  const compose = createSceneComposer(fixture.eventLog);

  const entriesAt = (at: number, more?: Partial<PictureInput>): readonly LegendEntry[] => {
    const picture = fixture.at(at, more);
    const state = { session: { eventLog: fixture.eventLog }, cluster: picture.cluster } as AppState;
    return legendEntries(state, picture.at, compose(picture).scene);
  };

  const namesAt = (at: number, more?: Partial<PictureInput>): string => {
    return entriesAt(at, more)
      .map(({ text }) => text)
      .filter((text) => text !== "more traffic")
      .join(", ");
  };

  let row: readonly LegendEntry[] = [];
  const rowAt = (at: number): string => {
    row = steadyEntries(row, entriesAt(at));
    return row.map(({ text }) => text).join(", ");
  };

  return { ...fixture, namesAt, rowAt };
}

function seen(...words: readonly string[]) {
  const watched = watch();
  for (const details of words) watched.send(0, "a", "b", { details });
  return watched;
}

it("lists elections first, and all replies as one entry", () => {
  const { namesAt } = seen("heartbeat-reply", "heartbeat", "VoteGranted", "RequestVote");
  expect(namesAt(2)).toBe("RequestVote, granted, heartbeat, reply");
});

it("lists rare kinds before routine ones", () => {
  const { namesAt } = seen("heartbeat", "append-entries", "timeout-now");
  expect(namesAt(2)).toBe("timeout-now, append-entries, heartbeat");
});

it("names six unknown texts, and gives the rest one entry", () => {
  const { namesAt } = seen("a-reply", "write", ..."bcdefgh".split(""));
  expect(namesAt(2)).toBe("write, f, e, d, c, b, a, other, reply");
});

it("names an earlier message only while its arrow has a colour", () => {
  const { namesAt } = seen("heartbeat");
  expect(namesAt(9_000)).toBe("heartbeat");
  expect(namesAt(9_000, { greyed: true })).toBe("");
  expect(namesAt(11_000)).toBe("");
});

it("names a slow packet for as long as it flies, and for a second more", () => {
  const { send, namesAt } = watch(20);
  send(0, "a", "b", { latencyMs: 8_000 });
  expect([7_900, 8_900, 9_000].map((at) => namesAt(at))).toEqual(["heartbeat", "heartbeat", ""]);
});

it("drops a kind and a loss a second after their packet has gone", () => {
  const { send, namesAt } = watch(20);
  send(0, "a", "b", { latencyMs: 100, outcome: "dropped" });
  expect([50, 1_100].map((at) => namesAt(at))).toEqual(["lost, heartbeat", ""]);
});

it("names a hidden kind, but not its losses", () => {
  const { send, namesAt } = watch();
  send(0, "a", "b", { outcome: "dropped" });
  expect(namesAt(50, { hiddenKinds: new Set(["heartbeat"]) })).toBe("heartbeat");
});

it("the row keeps every kind in its order, and an election comes before rarer kinds", () => {
  const { send, rowAt } = seen("install-snapshot", "heartbeat");
  expect(rowAt(2)).toMatch(/^heartbeat, install-snapshot, more traffic/);
  for (const details of ["gossip", "VoteGranted", "RequestVote"]) {
    send(60_000, "a", "b", { details });
  }
  const row = rowAt(60_002);
  expect(row).toMatch(/^heartbeat, RequestVote, granted, install-snapshot, gossip, more traffic/);
  expect(rowAt(600_000)).toBe(row);
});

it("makes no room for a kind that has its word, or for the width of arrows", () => {
  const fixture = seen("heartbeat", "lease-renewal");
  const picture = fixture.at(100);
  const { scene } = createSceneComposer(fixture.eventLog)(picture);
  const state = { session: { eventLog: fixture.eventLog }, cluster: picture.cluster } as AppState;
  const { listed, needed } = marksInView(state, picture.at, scene);

  expect(listed.map(({ text }) => text)).toEqual(["lease-renewal", "heartbeat", "more traffic"]);
  expect(needed.map(({ text }) => text)).toEqual(["heartbeat"]);
});

describe("a demo's row", () => {
  /** What the row adds to its usual entries at `at`, the words in the picture, and what needs room. */
  function addedAt(fixture: ReturnType<typeof watch>, at: number, size = ROOMY) {
    fixture.layout.resize(size);
    fixture.layout.tick(Infinity);
    const picture = fixture.at(at, { size });
    const { scene } = createSceneComposer(fixture.eventLog)(picture);
    const cluster = { ...picture.cluster, origin: DEMO };
    const state = { session: { eventLog: fixture.eventLog }, cluster } as AppState;
    const marks = marksInView(state, picture.at, scene).listed;
    const row = steadyEntries([], marks, originTraits(DEMO));
    const listed = row
      .slice(steadyEntries([], [], originTraits(DEMO)).length)
      .map(({ text }) => text);

    return { listed, written: textsOf(scene), needed: marks.map(({ text }) => text) };
  }

  it.each(["vote-granted", "timeout-now"])("leaves out %s, which has its word", (kind) => {
    expect(addedAt(seen(kind), 100)).toMatchObject({ listed: [], written: [kind] });
  });

  it("explains a vote that has no room for its word", () => {
    const tiny = { width: 150, height: 150 };
    expect(addedAt(seen("vote-refused"), 1_000, tiny)).toMatchObject({
      listed: ["refused"],
      written: [],
    });
  });

  it("needs room for request-vote only while one is drawn without its word", () => {
    const storm = seen(...Array.from({ length: 5 }, () => "request-vote"));
    expect(addedAt(storm, 100).needed).toEqual(["request-vote"]);

    const { needed, written } = addedAt(seen("request-vote", "heartbeat"), 700);
    expect([needed, written]).toEqual([["heartbeat"], ["request-vote"]]);
  });

  it("explains votes that are too many for labels", () => {
    const fixture = seen(...Array.from({ length: 5 }, () => "vote-granted"));
    expect(addedAt(fixture, 100)).toMatchObject({ listed: ["granted"], written: [] });
  });
});

it("names every packet of the demo, in a row that never changes", { tags: "long" }, () => {
  const { environment, state } = watchDemo(5, 1);
  const session = requireValue(state().session, "the demo is open");
  const view = { layout: createLayout(), viewport: createViewport(() => true) };
  const staged = stageSession(session, view);
  const size = { width: 760, height: 512 };
  const surroundings = { size, theme: "light", reducedMotion: false, hovered: undefined } as const;
  const drawnAt = new Map<string, number>();
  const wrong: string[] = [];
  const traits = { isDemo: true, isSimulation: true };
  const firstRow = steadyEntries([], [], traits);

  // A crash, a restart and a split.
  for (let ms = 0; ms < 45_000; ms += 100) {
    environment.pass(100);
    const { scene, picture } = staged.compose(state(), surroundings, Infinity);
    const { packets, arrows, kindName } = scene;

    const drawn = [
      ...Array.from(packets.kind.subarray(0, packets.count), kindName),
      ...arrows.filter((arrow) => arrow.state === "used").map(({ kind }) => kind),
    ].map((kind) => voteOfKind(kind) ?? requestKindOf(kind));

    const entries = legendEntries(state(), picture.at, scene);
    // This fixture names no origin, so it is not known to be a demo.
    const demo = { ...state(), cluster: { ...state().cluster, origin: DEMO } };
    const marks = marksInView(demo, picture.at, scene).listed;
    expect(steadyEntries(firstRow, marks, traits)).toEqual(firstRow);

    for (const kind of drawn) {
      drawnAt.set(kind, ms);
      if (!entries.some(({ text }) => text === kind)) wrong.push(`${ms} ms: ${kind} is missing`);
    }

    for (const { type, text } of entries) {
      if (type === "kind" && ms - (drawnAt.get(text) ?? ms) > 1_100) {
        wrong.push(`${ms} ms: ${text} has gone`);
      }
    }
  }

  expect(wrong).toEqual([]);
  expect([...drawnAt.keys()]).toEqual(expect.arrayContaining(["granted", "append-entries"]));
});
