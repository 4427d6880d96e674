import { expect, test } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { EmbedReporter } from "./embed-reporter.ts";
import { keepAlive } from "#tests/support/core/messages.ts";
import { encode } from "#viewer/core/protocol/index.ts";

const STATE = '{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader"}]}}';
const EVENT = '{"type":"event","data":{"source":"a","target":"a","details":"write"}}';
const ALIVE = encode(keepAlive("a"));

test("the level is unknown while the exporter is silent or lost, and that is sent once", () => {
  const page = fakePage();
  const sent: string[] = [];
  const reporter = new EmbedReporter(page.store, (update) => {
    if (update.type === "state") sent.push(`${update.level}: ${update.sentence}`);
  });

  const steps = [
    [0, `[${STATE},${ALIVE}]`],
    [20_000],
    [21_000],
    [22_000, EVENT],
    [23_000, "lost"],
  ] as const;
  for (const [at, wire] of steps) {
    page.advance(at, wire);
    reporter.reportChanges();
  }

  const good = "good: a leads, 1 of 1 voter up · tolerates no failures";
  expect(sent).toEqual([
    good,
    "unknown: Last known, 20.0 s ago: a led",
    good,
    "unknown: Last known, 1.0 s ago: a led",
  ]);
});

test("a node has a remark where its role is not the whole truth", () => {
  const page = fakePage();
  const sent: unknown[] = [];
  const reporter = new EmbedReporter(page.store, (update) => {
    if (update.type === "state") sent.push(update.nodes.map(({ remark }) => remark));
  });

  const nodes = ["leader", "follower|isolated", "inactive"].map((state) => ({
    uuid: state,
    state,
  }));

  page.advance(0, JSON.stringify({ type: "state", data: { nodes } }));
  page.advance(0, encode(keepAlive("leader")));
  reporter.reportChanges();
  page.advance(20_000);
  reporter.reportChanges();

  expect(sent).toEqual([
    ["no majority", "cut off", undefined],
    ["last known", "last known", "last known"],
  ]);
});
