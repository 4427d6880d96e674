import { expect, it } from "vitest";
import { streamOf } from "#tests/support/exporter-stream.ts";
import { keepAlive } from "#tests/support/core/messages.ts";
import { instant } from "#viewer/core/base/index.ts";

it.each([
  ["a:leader b:follower c:unreachable", false],
  ["a:leader b:unreachable c:inactive", true],
  ["a:leader b:follower c:unreachable d:unreachable", true],
  ["a:leader b:follower c:follower d:unreachable", false],
  ["a:leader b:follower c:unreachable x:unreachable|learner y:unreachable|learner", false],
  ["a:leader b:unreachable c:unreachable x:follower|learner y:follower|learner", true],
])("only voters count for a minority: %s", (members, isInMinority) => {
  expect(streamOf(members).isInMinority).toBe(isInMinority);
});

it.each([
  [12, 16, true],
  [12, 14, false],
  [5, 16, false],
])(
  "an exporter that sent for %i s is overdue when another has sent for %i s: %s",
  (last, now, isOverdue) => {
    const stopped = streamOf("a:current|leader");
    const other = streamOf("b:current|follower");
    for (let second = 1; second <= now; second += 1) {
      if (second <= last) stopped.read(keepAlive("a"), instant(second * 1_000));
      other.read(keepAlive("b"), instant(second * 1_000));
    }
    expect(stopped.isOverdue([other], (since) => now * 1_000 - since)).toBe(isOverdue);
  },
);
