/** Who leads, and since when, where a list without terms lags behind the members' messages. */
import { describe, expect, it } from "vitest";
import { ALL, BUT_ASH, calmStream, plainStream } from "#tests/support/plain-stream.ts";

describe("the own view of a leader that stops", () => {
  const stopped = () => calmStream({ current: "ash", reply: "" });

  it("names the successor whose heartbeats arrive", () => {
    const script = stopped().says(33_000, "cedar", "leader").leads("cedar", 33_002, 45_000);
    expect(script.status().leaders).toEqual(["cedar"]);
    expect(script.page().header).toContain("cedar leads");
    expect(script.cards().join()).not.toContain("lost touch");
  });

  it("gives only a bound if it demotes itself after the silence", () => {
    const script = stopped().says(32_900, "ash", "follower").says(33_008, "cedar", "leader");
    expect(script.leads("cedar", 33_010, 45_000).cards()).toEqual([
      expect.stringMatching(/^No leader in sight for 108 ms or longer/),
    ]);
  });
});

describe.each(["heartbeat", "AppendEntries", "raft.append"])("with calls named %s", (call) => {
  it("a viewer that comes during the silence sees no second leader", () => {
    const script = plainStream({ call, reply: "ok" }).says(1_500, "cedar", "leader");
    script.leads("cedar", 1_502, 1_600, BUT_ASH);
    expect(script.status().leaders).toEqual(["cedar"]);
    expect(script.page().header).not.toContain("Two leaders");
  });

  it("a leader that wakes, calls once and then answers its successor follows it", () => {
    const script = calmStream({ call, reply: "ok" }).wins(33_000, "birch");
    script.leads("birch", 33_002, 40_000, BUT_ASH).leads("ash", 40_000, 40_001);
    expect(script.leads("birch", 40_002, 50_000).status()).toMatchObject({
      code: 0,
      leaders: ["birch"],
    });
  });

  it("two leaders that call each other, and answer, stay two", () => {
    const script = calmStream({ call, reply: "ok" }).leads("ash", 30_100, 45_000);
    script.wins(33_000, "birch").leads("birch", 33_002, 45_000);
    expect(script.status().leaders.toSorted()).toEqual(["ash", "birch"]);
  });
});

it("doubts a listed leader whose calls have stopped while votes are asked for", () => {
  const script = calmStream();
  for (const at of [33_000, 37_000]) script.sends(at, "elm", "ash", "MsgVote");
  expect(script.status()).toMatchObject({ code: 3, leaders: [] });
});

it("doesn't count a current follower as up once it stops replying", () => {
  const view = (repliers: string[]) =>
    calmStream({ current: "birch" }).leads("ash", 30_100, 45_000, repliers);

  expect(view(["cedar"]).status().sentence).toContain("no answer is heard from birch");
  expect(view(["cedar"]).page().header).not.toContain("5 of 5");
  expect(view(ALL).status().sentence).not.toContain("no answer");
});
