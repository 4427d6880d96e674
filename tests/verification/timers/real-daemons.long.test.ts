/** Real pfsd daemons stand for election only in the marked stretch of their rings. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { fakePage } from "../../support/app/fake-session.ts";
import { readRun } from "../../support/server/exporter-runs.ts";

const FIXTURES = new URL("../../fixtures/exporter-runs/", import.meta.url);
/** The exporter holds reports back for 100 ms, and polls roles. */
const SLACK_MS = 150;

/** For each follower with a ring that became a candidate, how long its ring had run. */
function waitsIn(name: string): readonly number[] {
  const { inbox, advance } = fakePage(undefined, 65_536);
  const waits: number[] = [];
  for (const { at, type, text } of readRun(name).entries) {
    const before = inbox.knownCluster();
    if (type === "f") {
      inbox.onFrame({ at: instant(at), wire: text });
    } else if (text === "lost") {
      advance(at, text);
    } else {
      inbox.onStatus({ type: "open", at: instant(at) });
    }

    for (const node of before.nodes.values()) {
      const { bound } = inbox.timers.timerAt(node, before, at) ?? {};
      const after = inbox.knownCluster().nodes.get(node.uuid);
      const isNew = node.role !== "candidate" || node.raft?.term !== after?.raft?.term;
      const hasStood = after?.role === "candidate" && isNew;
      if (bound && hasStood) waits.push(at - bound.restart.at);
    }
  }

  return waits;
}

test("every recorded candidacy of a member with a ring comes 3 to 6 s after its last refill", () => {
  const names = readdirSync(FIXTURES).flatMap(
    (file) => /^(pfsd-.*)\.ndjson\.gz$/.exec(file)?.[1] ?? [],
  );
  const waits = names.flatMap((name) => waitsIn(name).map((ms) => ({ name, ms })));
  expect(waits.length).toBeGreaterThan(50);
  expect(waits.filter(({ ms }) => ms < 3_000 - SLACK_MS || ms > 6_000 + SLACK_MS)).toEqual([]);
});
