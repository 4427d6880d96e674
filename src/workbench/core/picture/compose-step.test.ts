/** The graph in slow motion, and what labels say there and live. */
import { expect, it } from "vitest";
import { arrowsOf, createPictureFixture, textsOf } from "#tests/support/core/picture-fixture.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "../history/tell/election-replay/index.ts";
import type { StepMessage } from "#viewer/core/picture/overlays/index.ts";
import type { Box } from "#viewer/core/picture/layout/index.ts";
import { fitCamera } from "#viewer/core/picture/scene/camera.ts";
import {
  type PictureInput,
  createSceneComposer,
} from "#viewer/core/picture/scene/compose-scene.ts";
import { NODE_FLAG, type Scene } from "#viewer/core/picture/scene/scene.ts";

const ASKED: StepMessage = {
  record: 1,
  source: "n2",
  target: "n3",
  details: "request-vote",
  isReply: false,
  isLost: false,
};
const ANSWER: StepMessage = {
  ...ASKED,
  record: 2,
  source: "n3",
  target: "n2",
  details: "request-vote-reply",
  isReply: true,
};
const WIDE = { width: 920, height: 516 };

/** n1 has led and is down; n2, the exporter, asks n3. Live traffic goes on. */
function election(more: Partial<ReplayStep> = {}, count = 3, size = WIDE) {
  const fixture = createPictureFixture([]);
  const nodes = Array.from({ length: count }, (_, n) => ({
    uuid: `n${n + 1}`,
    state: ["leader|inactive", "candidate|current"][n] ?? "follower",
    raft: { term: 2 },
  }));

  fixture.layout.resize(size);
  fixture.receive(0, { type: "state", nodes });
  fixture.layout.tick(Infinity);
  fixture.send(0, "n3", "n1", { details: "write" });
  const ballots = nodes.map(({ uuid }) => ({ voter: uuid }));

  const step: ReplayStep = {
    kind: "answer",
    at: instant(0),
    offset: 0,
    cluster: fixture.at(0).cluster,
    changes: [],
    requests: [ASKED],
    messages: [{ ...ANSWER, vote: "refused" }],
    tallies: [{ candidate: "n2", ballots, granted: 1, text: "1 of 3 votes", fraction: "1/3" }],
    label: "",
    headline: "",
    explanation: "",
    ...more,
  };

  const compose = createSceneComposer(fixture.eventLog);
  return (at = 1, other?: Partial<PictureInput>) =>
    compose(fixture.at(at, { size, step, ...other }));
}

const labelsOf = ({ labels }: Scene) =>
  labels.toSorted((a, b) => a.node - b.node).map(({ detail, term }) => [detail, term]);

it("leaves the word for a refusal to the table beside it", () => {
  expect(textsOf(election()(1, { hidesRefusals: true }).scene)).toEqual(["1 of 3 votes"]);
});

it("draws only the step's exchange, with the answer, the tally and all terms", () => {
  const { scene } = election()();
  expect(arrowsOf(scene)).toEqual(["n2 → n3 request-vote 2.5", "n3 ⇢ n2 request-vote-reply 4.5"]);
  expect(textsOf(scene)).toEqual(["1 of 3 votes", "refused"]);
  expect(labelsOf(scene)).toEqual([
    ["inactive, was leader", undefined],
    ["candidate", 2],
    ["follower", 2],
  ]);
  expect([scene.packets.count, (scene.nodes.flags[1] ?? 0) & NODE_FLAG.current]).toEqual([0, 0]);
});

it("rests during a step, and shows the present again afterwards", () => {
  const compose = election();
  compose();

  expect(compose(99)).toMatchObject({
    backdropChanged: false,
    isMoving: false,
    nextChangeAt: Infinity,
  });

  const { scene } = compose(100, { step: undefined });
  expect([arrowsOf(scene), textsOf(scene)]).toEqual([["n3 → n1 write 2.5"], ["write"]]);
  expect(labelsOf(scene).map(([, term]) => term)).toEqual([undefined, 2, 2]);
  expect((scene.nodes.flags[1] ?? 0) & NODE_FLAG.current).toBe(NODE_FLAG.current);
});

it("flies the step's own messages, unless motion is reduced", () => {
  expect(election()().flights()).toMatchObject([{ kind: "vote-refused" }]);
  expect(election()(1, { reducedMotion: true }).flights()).toEqual([]);
});

it.each([
  ["message", { ...ASKED, details: "ballot ack" }, "“ballot ack”"],
  ["answer", ANSWER, "request-vote-reply"],
  ["answer", { ...ANSWER, vote: "granted", isLost: true }, "granted, lost"],
] as const)("claims only what was said: %s %#", (kind, message, text) => {
  const { scene } = election({ kind, messages: [message], requests: [], tallies: [] })();
  expect(textsOf(scene)).toEqual([text]);
  expect(scene.arrows.map(({ state }) => state === "lost")).toEqual([message.isLost]);
});

const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

for (const size of [WIDE, { width: 390, height: 352 }]) {
  it.each([3, 4, 5, 7, 15])(`has room for the answer: %i nodes in ${size.width} px`, (count) => {
    const { plates, labels } = election({}, count, size)().scene;
    const placed = plates.filter(({ text }) => text !== "1 of 3 votes");
    expect(placed[0]?.key).toMatch(/^pill/);
    for (const [i, { box }] of placed.entries()) {
      expect([...labels, ...placed.slice(0, i)].filter((each) => overlap(box, each.box))).toEqual(
        [],
      );
    }
  });
}

const PHONE = { width: 390, height: 320 };

it.each([9, 15, 20, 60])("keeps the tally on a phone when all of %i nodes answer", (count) => {
  const messages = Array.from({ length: count - 2 }, (_, n) => ({
    ...ANSWER,
    source: `n${n + 3}`,
  }));
  expect(textsOf(election({ messages }, count, PHONE)().scene).join()).toMatch(/1 of 3 votes/);
});

it.each([9, 15, 20, 60, 200])("says “leader” on a phone with %i nodes", (count) => {
  const fixture = createPictureFixture([]);
  const nodes = Array.from({ length: count }, (_, n) => ({
    uuid: `node-${n}`,
    state: ["leader|current", "leader"][n] ?? "follower",
  }));

  fixture.layout.resize(PHONE);
  fixture.receive(0, { type: "state", nodes });
  fixture.layout.tick(Infinity);
  const { scene } = createSceneComposer(fixture.eventLog)(fixture.at(1, { size: PHONE }));
  expect(scene.labels.filter(({ detail }) => detail.startsWith("leader"))).toHaveLength(2);
});

it("keeps a pinned node whole when the stage narrows", () => {
  const { layout, ...fixture } = createPictureFixture([]);
  const nodes = ["leader", "follower", "candidate"].map((state) => ({ uuid: state, state }));
  fixture.receive(0, { type: "state", nodes });
  layout.pin("leader", { x: 400, y: 0 });
  layout.resize(PHONE);
  const camera = fitCamera(layout.x, layout.y, PHONE, layout.radius);
  const { scene } = createSceneComposer(fixture.eventLog)(fixture.at(1, { size: PHONE, camera }));
  expect((scene.nodes.x[0] ?? NaN) + (scene.nodes.reach[0] ?? NaN)).toBeLessThan(PHONE.width);
});

it("writes the timeouts of a race in place of the roles, and circles nobody", () => {
  const timeout = { timedOut: "n3", messages: [], requests: [] };
  expect(labelsOf(election(timeout)().scene)[2]).toEqual(["times out", 2]);

  const timers = new Map([
    ["n3", { timeoutMs: 3_800, leftMs: 0 }],
    ["n4", { timeoutMs: 5_100, leftMs: 1_300 }],
  ]);
  const { scene } = election({ ...timeout, race: { longestMs: 6_000, timers } }, 5)();
  expect(
    labelsOf(scene)
      .slice(2)
      .map(([role]) => role),
  ).toEqual(["3.8 s: first", "5.1 s", "follower"]);
  expect((scene.nodes.flags[2] ?? 0) & NODE_FLAG.selected).toBe(0);
});
