/** An election can be read while it happens, and a request's sentence stays until there is one. */
import { toldWin } from "#tests/support/core/wins.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { FIVE, UUIDS, nodechange } from "../support/wire.ts";

const [OLD = "", NEW = "", FIRST = "", SECOND = ""] = UUIDS;

const frame = (type: string, data: object): string => JSON.stringify({ type, data });
const role = (uuid: string, state: string, term: number): string =>
  nodechange("update", { uuid, state, raft: { term } });
const vote = (source: string): string =>
  frame("event", {
    source,
    target: NEW,
    details: "request-vote-reply",
    payload: { term: 2, granted: true },
  });

/** It ends with a sign of life, because a source that has fallen quiet gets no tally. */
const TWO_SECONDS = [later(2_000), nodechange("update", { uuid: FIRST })];

test.beforeEach(async ({ raftglass, exporter }) => {
  await raftglass.showAtRest(exporter.address);
  const nodes = FIVE.map((node) => ({
    ...node,
    state: node.uuid === OLD ? "leader" : "follower",
    raft: { term: 1, stored: "x = 2" },
  }));
  exporter.send(frame("state", { nodes, origin: { madeBy: "simulation", kind: "simulation" } }));
});

test("a candidate shows its votes, and the winner keeps them for a moment", async ({
  page,
  raftglass,
  exporter,
}) => {
  const plates = () => page.evaluate(() => window.raftglass.plates);
  exporter.send(
    role(OLD, "inactive", 1),
    role(NEW, "candidate", 2),
    role(FIRST, "follower", 2),
    vote(FIRST),
    ...TWO_SECONDS,
  );

  await expect.poll(plates).toContain("2 of 5 votes");
  await expect(raftglass.summary).toContainText(
    "node-1 went down. node-2 is asking for votes, and needs 3.",
  );

  expect(await page.evaluate(() => window.raftglass.terms)).toEqual({
    "node-2": 2,
    "node-3": 2,
    "node-4": 1,
    "node-5": 1,
  });

  const raft = { term: 2, stored: "x = 3" };
  exporter.send(vote(SECOND), nodechange("update", { uuid: NEW, state: "leader", raft }));
  await expect.poll(plates).toContain("3 of 5 votes");
  expect(await plates()).not.toContain("x = 3");

  // A frame just before a sign of life has no tally either, so wait until all of them are read.
  const last = nodechange("update", { uuid: FIRST, raft: { term: 2, stored: "x = 4" } });
  exporter.send(
    ...TWO_SECONDS,
    ...TWO_SECONDS,
    ...TWO_SECONDS,
    ...TWO_SECONDS,
    ...TWO_SECONDS,
    last,
  );
  await expect.poll(plates).toEqual(expect.arrayContaining(["x = 3", "x = 4"]));
  expect(await plates()).not.toContain("3 of 5 votes");
});

test("the sentence names the lost leader, even if a candidate appears at the same moment", async ({
  raftglass,
  exporter,
  clock,
}) => {
  await raftglass.complete();
  await clock.stop();
  const batch = [role(OLD, "inactive", 1), role(NEW, "candidate", 2)];
  exporter.send(`[${batch.join(",")}]`, later(1_000));
  await expect(raftglass.summary).toContainText("node-1 went down. node-2 is asking for votes");
});

test("a request's sentence stays until another member leads", async ({ raftglass, exporter }) => {
  const requests = [{ id: 1, kind: "write", key: "x", value: "7", answer: "none" }];
  exporter.send(
    later(1_000),
    frame("nodechange", { action: "update", node: { uuid: OLD, requests } }),
    later(1_000),
    role(OLD, "follower", 1),
  );

  await expect(raftglass.health).toContainText("No leader");
  for (let n = 0; n < 20; n += 1) exporter.send(later(2_000), role(OLD, "follower", 1));
  await expect(raftglass.health).toContainText(/No leader for 4\d/);
  await expect(raftglass.summary).toContainText("The write x = 7 got no answer.");
  exporter.send(role(NEW, "candidate", 2), vote(FIRST), vote(SECOND), role(NEW, "leader", 2));
  await expect(raftglass.summary).toContainText(toldWin("node-2"));
  await expect(raftglass.summary).not.toContainText("x = 7");
});
