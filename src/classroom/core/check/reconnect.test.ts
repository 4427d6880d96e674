import { describe, expect, test } from "vitest";
import {
  type At,
  START_STATE,
  checked,
  event,
  state,
  findingsIn,
  update,
} from "#tests/support/core/check-fixture.ts";
import { keepAlive } from "#tests/support/core/messages.ts";
import { encode } from "#viewer/core/protocol/index.ts";

describe("the number of leaders", () => {
  const leadersIn = (...frames: readonly At[]): number => checked(...frames).leaders;
  const reconnect: readonly At[] = [
    [0, START_STATE],
    [1_000, "lost"],
    [2_000, "open"],
  ];

  test("does not grow when the same node leads after a reconnect", () => {
    expect(leadersIn(...reconnect, [2_001, START_STATE])).toBe(1);
    // pfsd starts with an empty state.
    expect(leadersIn(...reconnect, [2_001, state()], [2_002, update("a", "leader")])).toBe(1);

    const again: readonly At[] = [
      [3_000, "lost"],
      [4_000, "open"],
      [5_000, "lost"],
      [6_000, "open"],
    ];

    expect(leadersIn(...reconnect, [2_001, START_STATE], ...again, [6_001, START_STATE])).toBe(1);
  });

  test("grows when another node led, or the same one was elected again", () => {
    const other = state(["a", "follower"], ["b", "leader"]);
    expect(leadersIn(...reconnect, [2_001, other])).toBe(2);
    expect(leadersIn(...reconnect, [2_001, other], [2_500, START_STATE])).toBe(3);
    const follower = state(["a", "follower"]);
    expect(leadersIn(...reconnect, [2_001, follower], [2_500, update("a", "leader")])).toBe(2);
    const inTerm = (term: number): string => state(["a", "leader", { term }]);

    const lost: readonly At[] = [
      [1_000, "lost"],
      [2_000, "open"],
    ];

    expect(leadersIn([0, inTerm(3)], ...lost, [2_001, inTerm(3)])).toBe(1);
    expect(leadersIn([0, inTerm(3)], ...lost, [2_001, inTerm(5)])).toBe(2);
  });
});

test("a report covers the time until the connection was lost", () => {
  const frames: readonly At[] = [
    [0, START_STATE],
    [60_000, "lost"],
  ];
  expect(checked(...frames).lastAt).toBe(60_000);
});

describe("a silence", () => {
  const silence = "wrong gap: Nothing came for 1 min 0 s; usually something comes every 1.0 s.";
  const alive: At = [0, encode(keepAlive("id-a"))];
  const lost = "wrong gap: The connection was lost and not made again.";

  test("counts when it ends in a loss", () => {
    expect(findingsIn([0, START_STATE], alive, [60_000, "lost"])).toEqual([silence, lost]);
  });

  test("is no fault of an exporter that sends only changes", () => {
    expect(findingsIn([0, START_STATE], [60_000, event()])).toEqual([]);
  });

  test("counts from the reconnect on", () => {
    const frames: readonly At[] = [[0, START_STATE], alive, [1_000, "lost"], [2_000, "open"]];
    const reopened = "wrong gap: The connection was lost for 1.0 s.";
    expect(findingsIn(...frames, [62_000, "lost"])).toEqual([reopened, silence, lost]);
    expect(findingsIn(...frames, [62_000, event()])).toEqual([reopened, silence]);
  });
});
