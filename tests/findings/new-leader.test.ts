/** A new leader tolerates only the failure of voters that it has reached. */
import { describe, expect, it } from "vitest";
import { buildStatusLine } from "#workbench/app/ui/status/status-line.ts";
import { connectionOf } from "#workbench/app/ui/status/connection.ts";
import type { Origin } from "#viewer/core/protocol/index.ts";
import { ALL, type Habits, plainStream } from "../support/plain-stream.ts";

const PFSD: Origin = { kind: "pfsd", exporters: [] };

/** The header's figures so long after birch has taken over from ash, and called these members. */
function figuresAfter(ms: number, reached: readonly string[], habits: Habits, origin?: Origin) {
  const stream = plainStream(habits)
    .lists(1, ["ash"], ALL, origin)
    .leads("ash", 100, 10_000, ALL, [500]);
  for (const uuid of ALL) stream.says(2, uuid, uuid === "ash" ? "leader" : "follower", 1);
  stream.says(10_000, "ash", "follower").wins(10_500, "birch");
  for (let at = 10_510; at <= 10_500 + ms; at += 250) {
    for (const uuid of ALL.filter((each) => each !== "birch")) {
      // pfsd reports a call where it arrives.
      if (reached.includes(uuid) || origin !== PFSD) stream.sends(at, "birch", uuid, "heartbeat");
      if (reached.includes(uuid)) stream.sends(at + 1, uuid, "birch", "heartbeat-reply");
    }
  }

  const { store, live } = stream.page();
  const state = store.getState();
  const now = live.liveTime();
  return buildStatusLine(state, now, connectionOf(state, now)).facts.join(" · ");
}

describe.each<[string, Habits, Origin?]>([
  ["pfsd", { hasTerms: true }, PFSD],
  ["an exporter without extensions", {}],
  ["the new leader's own view", { current: "birch" }],
])("on %s", (_, habits, origin) => {
  it.each([300, 1_600, 2_600, 4_100])("counts on no unreached voter after %i ms", (ms) => {
    const figures = figuresAfter(ms, ["ash", "cedar"], habits, origin);
    expect(figures).toContain("health not confirmed");
    expect(figures).not.toContain("tolerates");
  });

  it("counts on all voters once they have answered", () => {
    expect(figuresAfter(100, ALL, habits, origin)).toContain("tolerates 2 failures");
  });
});
