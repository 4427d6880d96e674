/** No list is a sign of life, so a voter that is quiet while the others answer is in doubt. */
import { describe, expect, it } from "vitest";
import { ALL, type Habits, plainStream } from "../support/plain-stream.ts";

/** ash leads. Calls to a member that is dead are left out. */
function uncalled(habits: Habits, dead: readonly string[], diesAt = 0, until = 7_000) {
  const script = plainStream(habits);
  for (let at = 100; at < until; at += 200) {
    for (const uuid of ALL.slice(1).filter((each) => at < diesAt || !dead.includes(each))) {
      script.sends(at, "ash", uuid, "heartbeat");
      script.sends(at + 1, uuid, "ash", habits.reply ?? "heartbeat-reply");
    }
  }
  return script;
}

describe.each<Habits>([{}, { current: "ash" }, { reply: "ack" }])("with %j", (habits) => {
  it("doubts a member that died before we came, and is never called", () => {
    const script = uncalled(habits, ["elm"]);
    expect(script.status().code).toBe(3);
    expect(script.status().sentence).toContain("no answer is heard from elm");
    expect(script.page().header).not.toContain("5 of 5");
  });

  it("doubts one that died before it had replied often", () => {
    expect(uncalled(habits, ["elm"], 400, 13_000).status().code).toBe(3);
  });

  it.each([0, 3_000])("lets one that is down from %i ms answer after its return", (diesAt) => {
    const backAt = (until: number) =>
      uncalled(habits, ["elm"], diesAt, until)
        .says(diesAt, "elm", "inactive")
        .says(20_000, "elm", "follower");
    expect(backAt(21_000).status().isCalm).toBe(true);
    expect(backAt(32_000).status().sentence).toContain("elm");
    expect(backAt(32_000).status().isCalm).toBe(false);
  });

  it("doubts nobody if all answer", () => {
    expect(uncalled(habits, []).status().code).toBe(0);
  });
});

it("doubts nobody if no reply is reported", () => {
  expect(uncalled({ reply: "" }, ["elm"]).status().isCalm).toBe(true);
});

it("says of a leader that is not heard only that it is listed", () => {
  expect(plainStream({ current: "birch" }).status().sentence).toMatch(/^ash is listed as leader/);
});
