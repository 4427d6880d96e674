import { expect, test } from "vitest";
import { INITIAL_STATE } from "#tests/support/app/fake-store.ts";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import type { AppState } from "../../store/index.ts";
import { fakeSession } from "#tests/support/app/fake-session.ts";
import { protocolReport } from "./protocol-report.ts";
import { NO_COUNTS } from "#workbench/core/stream/stream-state/index.ts";

const eventLog = createEventLog();
eventLog.appendEvent(instant(1), { type: "event", source: "a", target: "b", details: "x" });

const state: AppState = {
  ...INITIAL_STATE,
  session: fakeSession(() => instant(5), { type: "live", url: "ws://h:10100/" }, eventLog),
  counts: {
    ...NO_COUNTS,
    frames: 2,
    refused: 1,
    rate: 0.25,
    refusedBy: new Map([["not-json", 1]]),
    refusals: [
      { number: 1, at: instant(3), reason: "not-json", sentence: "No.", excerpt: '"}{\u202e' },
    ],
  },
};

test("the report counts what was received and refused, and says when it was copied", () => {
  const report: unknown = JSON.parse(protocolReport(state, Date.UTC(2030, 0, 1)));
  expect(report).toMatchObject({
    copiedAt: "2030-01-01T00:00:00.000Z",
    source: { type: "live", url: "ws://h:10100/" },
    frames: 2,
    refused: 1,
    refusedBy: { "not-json": 1 },
    eventLog: { kept: 1, received: 1, capacity: 2_097_152 },
  });
});

test("a refused frame is copied unchanged, unlike on the page", () => {
  const report = JSON.parse(protocolReport(state, 0)) as { lastRefusals: { excerpt: string }[] };
  expect(report.lastRefusals[0]?.excerpt).toBe('"}{\u202e');
});

test("there is a report without a source, too", () => {
  expect(JSON.parse(protocolReport(INITIAL_STATE, 0))).toMatchObject({ frames: 0, nodes: 0 });
});
