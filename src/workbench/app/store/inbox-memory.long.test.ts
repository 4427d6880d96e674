/** Whatever an exporter sends, again and again, the page's memory stays bounded. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { usedBytes } from "#tests/support/core/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { createAppStore } from "./index.ts";
import { shortOrLong } from "#tests/support/core/long.ts";
import { Inbox } from "./inbox.ts";

const CAPACITY = 262_144;
/** Even in the short form, long frames that were all kept would be far beyond the limit. */
const FRAMES = shortOrLong(80, 300);
const LONG = "x".repeat(500_000);

function stateOf(n: number): string {
  const nodes = Array.from({ length: 1_000 }, (_, index) => ({
    uuid: `u${index}`,
    commonName: `node-${index}`,
    state: index === 0 ? "leader" : "follower",
    raft: { term: 3, commitIndex: n * index },
  }));
  return encode({ type: "state", nodes });
}

it.each<[string, (n: number) => string]>([
  ["broken JSON", (n) => `{${n}${LONG}`],
  [
    "names",
    (n) =>
      encode({
        type: "nodechange",
        action: "update",
        node: { uuid: "u1", commonName: `${n}${LONG}`, addr: `${n}${LONG}`, state: `${n}${LONG}` },
      }),
  ],
  [
    "values",
    (n) => encode({ type: "event", source: "u0", target: "u1", details: `put ${n}${LONG}` }),
  ],
  [
    "kinds",
    (n) =>
      encode({ type: "event", source: "u0", target: "u1", details: `${"k".repeat(n)}${LONG}` }),
  ],
  [
    "payloads",
    (n) =>
      encode({
        type: "event",
        source: `u${n}`,
        target: "u1",
        details: "x",
        id: `${n}${LONG}`,
        payload: { LONG },
      }),
  ],
  ["origins", (n) => encode({ type: "state", nodes: [], origin: { kind: `${n}${LONG}` } })],
  ["states of 1,000 nodes", stateOf],
])("long frames do not pile up: %s", (_what, frame) => {
  const eventLog = createEventLog(CAPACITY);
  const inbox = new Inbox({ eventLog, store: createAppStore(), onArrival: () => undefined });
  inbox.onStatus({ type: "open", at: instant(0) });
  const before = usedBytes();
  for (let n = 1; n <= FRAMES; n += 1) inbox.onFrame({ at: instant(n * 100), wire: frame(n) });
  expect((usedBytes() - before) / 1e6).toBeLessThan(25);
});
