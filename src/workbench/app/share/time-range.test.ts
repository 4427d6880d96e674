import { describe, expect, test } from "vitest";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  beforeElection,
  instantInIncident,
  proposedTimeRange,
  timeRangesOf,
} from "./time-range.ts";

const span = (from: number, to: number) => ({ from: instant(from), to: instant(to) });

const MINUTE = {
  first: instant(0),
  last: instant(60_000),
  at: instant(30_000),
  loop: undefined,
  incident: undefined,
};
const outage = { begin: instant(20_000), end: instant(23_700) };

describe("what is shared", () => {
  test("is the marked time range, whatever incident is open", () => {
    const timeRanges = timeRangesOf({ ...MINUTE, loop: span(5_000, 9_000), incident: outage });
    expect(proposedTimeRange(timeRanges)).toBe("marked");
    expect(timeRanges.marked).toEqual(span(5_000, 9_000));
  });

  test("else the open incident, with two seconds around it", () => {
    const timeRanges = timeRangesOf({ ...MINUTE, incident: outage });
    expect(proposedTimeRange(timeRanges)).toBe("incident");
    expect(timeRanges.incident).toEqual(span(18_000, 25_700));
  });

  test("but nothing of the election before it", () => {
    const elections = [span(15_000, 19_200), span(20_000, 23_700)];
    expect(timeRangesOf({ ...MINUTE, election: outage, elections }).election).toEqual(
      span(19_200, 25_700),
    );
  });

  test.each([
    [14_000, 14_000],
    [19_100, 13_000],
    [19_200, 19_200],
    [23_000, 19_200],
    [99_000, 69_000],
  ])("a recording from %d ms begins at %d ms, so that it cuts no voting", (from, begins) => {
    const elections = [span(15_000, 19_200), span(20_000, 23_700), span(30_000, 100_000)];
    expect(beforeElection(instant(from), elections)).toBe(begins);
  });

  test("up to now, while the incident lasts", () => {
    const ongoing = { begin: instant(59_000), end: undefined };
    expect(timeRangesOf({ ...MINUTE, incident: ongoing }).incident).toEqual(span(57_000, 60_000));
  });

  test("else the last ten seconds before what is shown", () => {
    const timeRanges = timeRangesOf(MINUTE);
    expect(proposedTimeRange(timeRanges)).toBe("recent");
    expect(timeRanges.recent).toEqual(span(20_000, 30_000));
    expect(timeRanges.all).toEqual(span(0, 60_000));
  });

  test("at the beginning the first ten seconds, or all that there is", () => {
    expect(timeRangesOf({ ...MINUTE, at: instant(500) }).recent).toEqual(span(0, 10_000));
    const short = { ...MINUTE, at: instant(500), last: instant(1_500) };
    expect(timeRangesOf(short).recent).toEqual(span(0, 1_500));
  });

  test("nothing that has been forgotten, or is yet to come", () => {
    const remembered = { ...MINUTE, first: instant(21_000), incident: outage };
    expect(timeRangesOf(remembered).incident).toEqual(span(21_000, 25_700));
  });

  test("a recording that only repeats has nothing marked", () => {
    const loop = { from: instant(7_000), to: Infinity as Instant };
    expect(timeRangesOf({ ...MINUTE, loop }).marked).toBeUndefined();
  });
});

describe("the image of an incident", () => {
  const main = { type: "gap", seq: 1, ...outage } as const;
  const group = { ...outage, cause: main, id: "gap", elections: [], incidents: [main] };

  test.each([
    ["before it", 18_000, 21_850],
    ["at its beginning", 20_000, 20_000],
    ["inside it", 23_000, 23_000],
    ["at its end, when all is well again", 23_700, 21_850],
    ["long after it", 60_000, 21_850],
  ])("is of a moment inside it, with the playhead %s", (_, at, shown) => {
    expect(instantInIncident(group, instant(at), MINUTE.last)).toBe(shown);
  });

  test("is of what the title names, not of the steps before", () => {
    const longer = { ...group, begin: instant(10_000) };
    expect(instantInIncident(longer, instant(8_000), MINUTE.last)).toBe(21_850);
  });

  test("is of now while it lasts", () => {
    const { end: _, ...ongoing } = main;
    const open = {
      begin: outage.begin,
      end: undefined,
      cause: ongoing,
      id: "gap",
      elections: [],
      incidents: [ongoing],
    };

    expect(instantInIncident(open, instant(18_000), MINUTE.last)).toBe(60_000);
  });
});
