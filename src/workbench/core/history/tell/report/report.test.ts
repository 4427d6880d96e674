import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import type { Incident } from "../../detect/incidents/index.ts";
import { type IncidentExport, reportCsv, reportJson } from "./report.ts";

const INCIDENTS: readonly Incident[] = [
  {
    type: "leaderless",
    seq: 3,
    begin: instant(1_000.25),
    end: instant(3_000),
    lost: { uuid: "a", how: "went inactive" },
    candidacies: [{ uuid: "b", at: instant(2_000) }],
    rounds: 1,
    winner: "b",
    votesAsked: 2,
    votesAnswered: 2,
  },
  { type: "gap", seq: 9, begin: instant(8_000) },
];
const report: IncidentExport = {
  source: "ws://host/",
  from: instant(0),
  until: instant(10_000),
  incidents: INCIDENTS,
  leaderships: [
    { uuid: "a", begin: instant(0), end: instant(1_000.25) },
    { uuid: "b", begin: instant(3_000) },
  ],
  nameOf: (uuid) => (uuid === "b" ? '=HYPERLINK("x")' : "node-a"),
  lossesOf: () => ({ total: 0, lost: 0 }),
  dateAt: () => undefined,
};

describe("the report as a file", () => {
  test("as CSV: a line each, in the order of time", () => {
    const lines = reportCsv(report).split("\r\n");
    expect(lines[0]).toBe("type,begin_ms,end_ms,lasted_ms,title,sentence,begin_time,cause");
    expect(lines.slice(1).map((line) => line.split(",").slice(0, 4))).toEqual([
      ["tenure", "0", "1000.25", "1000.25"],
      ["leaderless", "1000.25", "3000", "1999.75"],
      ["tenure", "3000", "", "7000"],
      ["gap", "8000", "", "2000"],
      [""],
    ]);
  });

  test("has the columns and fields that the manual shows", () => {
    const manual = readFileSync("docs/reference/json.md", "utf8");
    const [columns] = reportCsv(report).split("\r\n");
    expect(manual).toContain(`the columns \`${columns}\``);

    const [example = ""] = /\{"format": "raftglass-report"[^`]+/.exec(manual) ?? [];
    const fieldsIn = (json: string): string[] => Object.keys(JSON.parse(json) as object);
    expect(fieldsIn(reportJson(report))).toEqual(expect.arrayContaining(fieldsIn(example)));
  });

  test("a name is no formula and breaks no cell", () => {
    const csv = reportCsv(report);
    expect(csv).toContain(`"'=HYPERLINK(""x"") led"`);
    expect(csv).not.toMatch(/(^|,)"?[=+@]/m);
  });

  test("has the time of day where it is known, and the cause", () => {
    const dateAt = (at: number) => (at < 5_000 ? "2025-11-25T08:40:01.000Z" : undefined);
    const timed = { ...report, dateAt };
    const lines = reportCsv(timed).split("\r\n");
    expect(lines[2]).toContain(
      `,2025-11-25T08:40:01.000Z,"node-a went down while it was leader. =HYPERLINK(""x"") asked `,
    );
    expect(lines[4]).toMatch(/,,"The connection to the exporter is lost/);
    const { episodes } = JSON.parse(reportJson(timed)) as {
      readonly episodes: readonly { readonly beginTime?: string; readonly cause: string }[];
    };

    expect(episodes.map(({ beginTime }) => beginTime)).toEqual([
      "2025-11-25T08:40:01.000Z",
      undefined,
    ]);

    expect(episodes[0]?.cause).toContain("node-a went down while it was leader.");
  });

  test("as JSON: with the figures", () => {
    const json = JSON.parse(reportJson(report)) as {
      readonly observed: boolean;
      readonly figures: { readonly elections: number; readonly watched: number };
      readonly episodes: readonly { readonly type: string; readonly sentence: string }[];
      readonly tenures: readonly { readonly name: string }[];
    };

    expect(json.observed).toBe(true);
    expect(json.figures).toMatchObject({ elections: 1, watched: 8_000 });
    expect(json.episodes.map(({ type }) => type)).toEqual(["leaderless", "gap"]);
    expect(json.episodes[0]?.sentence).toContain("node-a, the leader, went down");
    expect(json.tenures).toHaveLength(2);
  });
});
