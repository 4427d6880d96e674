import { expect, test } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import type { ClientRequest } from "../../protocol/index.ts";
import { overlap, textWidth } from "../labels/index.ts";
import { clientBoxes } from "./client-box.ts";
import { createSceneComposer } from "./compose-scene.ts";
import { linkUnder } from "./cut-links.ts";

const SAVED: ClientRequest = { id: 1, kind: "write", key: "x", value: "7", answer: "ok" };

function stage(count: number, size = { width: 760, height: 500 }) {
  const uuids = Array.from({ length: count }, (_, i) => `node-${i + 1}`);
  const fixture = createPictureFixture(uuids);
  const composer = createSceneComposer(fixture.eventLog);
  fixture.layout.resize(size);
  fixture.layout.tick(Infinity);

  return {
    uuids,
    report: (at: number, uuid: string, state: string) =>
      fixture.receive(at, { type: "nodechange", action: "update", node: { uuid, state } }),
    compose: (at: number, more = {}) => composer(fixture.at(at, { size, ...more })),
    ask: (at: number, uuid: string) =>
      fixture.receive(at, {
        type: "nodechange",
        action: "update",
        node: { uuid, raft: { stored: "x = 7" }, requests: [SAVED] },
      }),
  };
}

test("a request travels, is answered and leaves, with no frame in between", () => {
  const { ask, compose } = stage(3);
  ask(1_000, "node-1");

  const seen = [1_000, 1_600, 11_600, 5_000].map((at) => {
    const frame = compose(at);
    return [frame.scene.clients[0]?.text, frame.flights().length, frame.nextChangeAt];
  });

  expect(seen).toEqual([
    ["client: write x = 7, waiting", 1, 1_600],
    ["client: write x = 7, ✓ saved", 1, 11_600],
    [undefined, 0, Infinity],
    ["client: write x = 7, ✓ saved", 0, 11_600],
  ]);
});

test("an answer leaves a member that crashes, and doesn't return with it", () => {
  const { ask, report, compose } = stage(3);
  ask(1_000, "node-1");
  report(2_000, "node-2", "inactive");
  expect(compose(2_000).scene.clients).toHaveLength(1);
  report(3_000, "node-1", "inactive");
  expect(compose(3_000).scene.clients).toEqual([]);
  report(4_000, "node-1", "follower");
  expect(compose(4_000).scene.clients).toEqual([]);
});

test.each([3, 5, 9])("each of %i members has room for its value and its client", (count) => {
  for (const size of [
    { width: 760, height: 500 },
    { width: 390, height: 400 },
  ]) {
    const { uuids, ask, compose } = stage(count, size);
    for (const [i, uuid] of uuids.entries()) {
      ask(i * 20_000, uuid);
      const { clients, labels, values } = compose(i * 20_000).scene;
      expect(values.get(i)?.text).toContain("7");
      expect(clients.map(({ node }) => node)).toEqual([i]);
      expect(
        [...labels, ...values.values()].filter(({ box }) =>
          clients.some((client) => overlap(client.box, box)),
        ),
      ).toEqual([]);
    }
  }
});

test.each([0, 1, 2, 3, 4])("the client of member %i leaves its tally in place", (index) => {
  const { uuids, ask, compose } = stage(5, { width: 720, height: 490 });
  const candidate = uuids[index]!;
  const ballots = uuids.map((uuid) => ({ uuid, vote: "granted" }));
  const tally = { candidate, text: "5 of 5 votes", fraction: "5/5", ballots };
  const votes = { tallies: [tally], nextAt: Infinity };
  const tallyAt = (at: number) =>
    compose(at, { votes }).scene.plates.find(({ text }) => text === tally.text)?.box;
  const before = tallyAt(0);
  ask(1_000, candidate);
  expect(before).toBeDefined();
  expect(tallyAt(1_000)).toEqual(before);
  expect(compose(1_000, { votes }).scene.clients).toHaveLength(1);
});

test("a cut link is marked, and its mark can be hit", () => {
  const { scene } = stage(5).compose(0, { cutLinks: [["node-1", "node-3"]] });
  expect(scene.cuts.map((cut) => linkUnder(scene, cut))).toMatchObject([{ from: 0, to: 2 }]);
  expect(linkUnder(scene, { x: 1, y: 1 })).toBeUndefined();
});

test("long keys and values get an ellipsis, and the serial number stays", () => {
  const long = { ...SAVED, key: "/services/web/endpoint", value: "web-2.internal:8443" };
  for (const { asked, size, width } of clientBoxes({ ...long, serial: 12 }, 16)) {
    expect(asked.join(" ")).toMatch(/^client: write ….*nt = we.*… #12$/);
    for (const line of asked) expect(textWidth(line, size)).toBeLessThan(width);
  }
  for (const { told, size, width } of clientBoxes({ ...long, kind: "read" }, 16)) {
    expect(told.text).toMatch(/^….*nt = we.*…$/);
    expect(textWidth(told.text, size, true)).toBeLessThan(width);
  }
});
