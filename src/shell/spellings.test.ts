/** A message means the same in every spelling, and is still shown as it was sent. */
import { describe, expect, it } from "vitest";
import { ALL, BUT_ASH, calmStream } from "#tests/support/plain-stream.ts";
import { instant } from "#viewer/core/base/index.ts";
import { readsAsReply } from "#viewer/core/protocol/index.ts";
import { replayOf, sessionElections } from "#workbench/app/slow-motion/index.ts";

it.each([
  ["heartbeat", "heartbeat-reply"],
  ["Heartbeat", "HeartbeatResponse"],
  ["AppendEntries", "append_entries_result"],
])("misses a demoted leader that doesn't answer %s with %s", (call, reply) => {
  const script = calmStream({ call, reply }).says(32_900, "ash", "follower").wins(33_000, "birch");
  const { code, problems } = script.leads("birch", 33_002, 61_000, BUT_ASH).status();
  expect({ code, problems }).toMatchObject({ code: 4, problems: [{ members: ["ash"] }] });
});

describe("a bare vote", () => {
  function election(request: string, reply: string, payload?: { granted: boolean }) {
    const script = calmStream().says(30_000, "ash", "inactive").says(33_000, "birch", "candidate");
    for (const voter of ALL.slice(2)) {
      script.sends(33_001, "birch", voter, request);
      const vote = { source: voter, target: "birch", details: reply, ...(payload && { payload }) };
      script.adds(33_002, { type: "event", ...vote });
    }

    const { live, eventLog } = script.says(33_003, "birch", "leader").page();
    const first = eventLog.eventAt(eventLog.seqAt(instant(33_002)))!;
    return { first, replay: replayOf(live, sessionElections(live)[0]!)! };
  }

  it("is a reply after a request the other way, and keeps its words", () => {
    const { first } = election("request-vote", "vote");
    expect(readsAsReply(first.details)).toBe(true);
    expect(first.label).toBe("vote");
  });

  it("is none where it names the request", () => {
    expect(election("vote", "vote").first.details).toBe("vote");
  });

  it("counts only if it states its answer", () => {
    const grantsIn = (payload?: { granted: boolean }) =>
      election("request-vote", "vote", payload)
        .replay.steps.flatMap(({ messages }) => messages)
        .filter(({ vote }) => vote === "granted");

    expect(grantsIn()).toHaveLength(0);
    expect(grantsIn({ granted: true })).toHaveLength(3);
  });
});
