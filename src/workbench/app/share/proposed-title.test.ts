import { describe, expect, test } from "vitest";
import { toldHandover } from "#tests/support/core/wins.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { LeaderlessIncident } from "#workbench/core/history/detect/incidents/index.ts";
import { incidentTitle } from "./proposed-title.ts";

const outage: LeaderlessIncident = {
  type: "leaderless",
  seq: 1,
  begin: instant(10_000),
  end: instant(13_700),
  lost: { uuid: "4", how: "went inactive" },
  candidacies: [],
  rounds: 1,
  winner: "2",
  votesAsked: 0,
  votesAnswered: 0,
};
const card = {
  id: "",
  cause: outage,
  elections: [],
  since: undefined,
  until: undefined,
  titleAt: outage.begin,
  begin: outage.begin,
  end: outage.end,
  title: "No leader for 3.7 s",
};
const nameOf = (uuid: string): string => `node-${uuid}`;
const timeRange = { from: instant(8_000), to: instant(15_700) };

describe("the proposed title", () => {
  test("says what happened, and why", () => {
    expect(incidentTitle(timeRange, [{ ...card, incidents: [outage] }], nameOf)).toBe(
      "node-4 went down: no leader for 3.7 s",
    );
  });

  test("doesn't say that a frozen leader went down", () => {
    const lost = { uuid: "4", how: "went inactive", isFrozen: true } as const;
    expect(incidentTitle(timeRange, [{ ...card, incidents: [{ ...outage, lost }] }], nameOf)).toBe(
      "node-4 was frozen: no leader for 3.7 s",
    );
  });

  test("says that the lead was handed over", () => {
    const lost = { uuid: "4", how: "stepped down", transferredTo: "2" } as const;
    expect(incidentTitle(timeRange, [{ ...card, incidents: [{ ...outage, lost }] }], nameOf)).toBe(
      toldHandover("node-4", "node-2"),
    );
  });

  test("gives no cause that nobody saw", () => {
    const { lost: _, ...unexplained } = outage;
    expect(incidentTitle(timeRange, [{ ...card, incidents: [unexplained] }], nameOf)).toBe(
      card.title,
    );
  });

  test("leaves out what happened at another time", () => {
    const later = { from: instant(20_000), to: instant(30_000) };
    expect(incidentTitle(later, [{ ...card, incidents: [outage] }], nameOf)).toBeUndefined();
  });
});
