import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SEED } from "#tests/support/core/seed.ts";
import { instant } from "../base/index.ts";
import { type Cluster, EMPTY_CLUSTER, markStale, reduce, snapshotFrame } from "../cluster/index.ts";
import { type ClientRequest, decode, redactFrame } from "../protocol/index.ts";
import { happenedText, requestSentence, requestsOf, storedValueOf, toldText } from "./index.ts";

const WRITE: ClientRequest = { id: 1, kind: "write", key: "x", value: "7" };
const state = (node: object) =>
  JSON.stringify({ type: "state", data: { nodes: [{ uuid: "a", state: "leader", ...node }] } });
const update = (node: object) =>
  JSON.stringify({ type: "nodechange", data: { action: "update", node: { uuid: "a", ...node } } });

/** Each frame comes 1 ms after the last. */
function after(frames: readonly string[], start: Cluster = EMPTY_CLUSTER): Cluster {
  return frames
    .flatMap(decode)
    .reduce(
      (cluster, each, at) => (each.ok ? reduce(cluster, each.value, instant(at)) : cluster),
      start,
    );
}

test("a request keeps the times of its call, its answer and its outcome", () => {
  const lost = { ...WRITE, answer: "none", outcome: "lost" };
  const lists = [[WRITE], [{ ...WRITE, answer: "none" }], [lost], [lost], undefined];
  const cluster = after([state({}), ...lists.map((requests) => update({ requests }))]);
  expect(requestsOf(cluster)).toMatchObject([
    { request: lost, askedAt: 1, answeredAt: 2, changedAt: 3 },
  ]);

  // For a late viewer it is no news.
  expect(requestsOf(after([snapshotFrame(cluster)]))).toEqual([
    { request: lost, uuid: "a", name: "a" },
  ]);
});

test("an outcome that becomes unknown is no news", () => {
  const updates = ["unlogged", undefined].map((outcome) =>
    update({ requests: [{ ...WRITE, answer: "none", outcome }] }),
  );
  expect(requestsOf(after([state({}), ...updates]))).toMatchObject([{ changedAt: 1 }]);
});

test("a state or a new connection ends the requests that it doesn't repeat", () => {
  const cluster = after([state({ requests: [WRITE] })]);
  expect(requestsOf(after([state({})], cluster))).toEqual([]);
  expect(requestsOf(after([update({ state: "leader" })], markStale(cluster)))).toEqual([]);
});

test.each([
  [{}, "x = 7"],
  [{ state: "inactive" }, undefined],
  [{ state: "follower|unreachable" }, undefined],
  [{ raft: { term: 2 } }, undefined],
])("after %j a member's value is %s", (node, value) => {
  const { nodes } = after([state({ raft: { stored: "x = 7" } }), update(node)]);
  expect([...nodes.values()].map(storedValueOf)).toEqual([value]);
});

test("no outcome is guessed from an answer, and a broken promise is not hidden", () => {
  expect(happenedText({ ...WRITE, answer: "ok" }).text).toBe("unknown");
  expect(toldText({ ...WRITE, answer: "none", outcome: "committed" }).text).toBe("? no answer");
  expect(requestSentence({ ...WRITE, answer: "ok", outcome: "lost" }, "a")[1]).toBe(
    "Yet its client was told that it was saved.",
  );
});

test("a request with an unreadable answer or value is left out", () => {
  const requests = [
    { ...WRITE, answer: "timeout" },
    { id: 2, kind: "read", key: "x", answer: "ok", value: 7 },
  ];
  expect(requestsOf(after([state({ requests })]))).toEqual([]);
});

test("a secret is neither shown nor passed on", () => {
  const request = { ...WRITE, key: "db/password", value: "hunter2abc", latest: "hunter3abc" };
  const frame = state({ requests: [request], raft: { stored: "password = hunter4abc" } });
  expect(snapshotFrame(after([frame]))).not.toContain("hunter");
  expect(redactFrame(frame)).not.toContain("hunter");
});

test(`any field may hold anything (seed ${SEED})`, async () => {
  const name = fc.constantFrom(
    "id",
    "kind",
    "key",
    "value",
    "answer",
    "outcome",
    "obstacle",
    "error",
    "index",
  );

  const fields = fc.dictionary(name, fc.oneof(fc.jsonValue(), fc.constant("y".repeat(500))), {
    maxKeys: 2,
  });

  await fc.assert(
    fc.property(fc.array(fields, { maxLength: 20 }), (all) => {
      const cluster = after([
        state({ requests: all.map((each, id) => Object.assign({ ...WRITE, id }, each)) }),
      ]);
      const requests = requestsOf(cluster);
      expect(requests.length).toBeLessThanOrEqual(8);
      expect(requestsOf(after([snapshotFrame(cluster)]))).toEqual(requests);
      for (const { request } of requests) {
        expect(requestSentence(request, "a").join().length).toBeLessThan(200);
      }
    }),
    { seed: SEED },
  );
});

test("quotes the member's own error, and doesn't call it no answer", () => {
  const failed = { ...WRITE, obstacle: "frozen", error: "leader changed" } as const;
  expect(requestSentence({ ...failed, kind: "read", answer: "refused" }, "a")).toEqual([
    "The read was refused.",
    "a said “leader changed”. The client can safely ask again.",
  ]);
  expect(happenedText({ ...failed, answer: "refused" }).text).toBe("“leader changed”");
  expect(toldText({ ...failed, answer: "none" }).text).toBe("? error");
  expect(requestSentence({ ...failed, answer: "none" }, "a")[0]).toContain("got an error");
});

test("a removed member keeps what can't change of its requests", () => {
  const saved = { ...WRITE, answer: "ok", outcome: "committed" };
  const open = { ...WRITE, id: 2, answer: "none" };
  const requests = [saved, { ...open, outcome: "uncommitted" }, { ...WRITE, id: 3 }];
  const cluster = after([state({ requests }), update({}).replace("update", "delete")]);
  expect(requestsOf(cluster).map(({ request }) => request)).toEqual([saved, open]);
  expect(requestsOf(after([state({ requests })], cluster))).toHaveLength(3);
  const disconnected = markStale(after([state({ requests })]));
  expect(requestsOf(after([state({ uuid: "b" })], disconnected))).toEqual([]);
});

test.each<[Partial<ClientRequest>, string]>([
  [{ outcome: "skipped" }, "This copy of x = 7 was skipped."],
  [{ outcome: "repeated" }, "applied under another serial number"],
  [{ outcome: "repeated", forgotten: true }, "had forgotten its serial number"],
])("a retry with %j says: %s", (facts, words) => {
  const retry = { ...WRITE, id: 2, retryOf: 1, serial: 1, ...facts };
  expect(requestSentence(retry, "a").join(" ")).toContain(words);
});
