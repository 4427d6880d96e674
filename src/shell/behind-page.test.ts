/** A page that reads an exporter without `ts` late says so, and so do the data that it exports. */
import { describe, expect, it } from "vitest";
import { shownIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { verdictAt } from "#tests/support/verdicts.ts";
import {
  type RecordedLine,
  createTap,
  liveKeyframe,
  openingLines,
} from "#workbench/app/capture/recorded-line.ts";
import {
  LINE,
  createLineWriter,
  headerLine,
  readDelay,
  readRecording,
} from "#workbench/core/stream/recording/index.ts";
import { shareRecording } from "#workbench/core/stream/sharing/index.ts";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { cardSentence } from "#workbench/app/incidents/cards/incident-cards.ts";
import { incidentExportOf } from "#workbench/app/share/session-report.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { START } from "#viewer/core/base/index.ts";
import { summaryOf } from "#workbench/core/history/tell/figures/index.ts";
import { reportCsv, reportJson } from "#workbench/core/history/tell/report/report.ts";

const READ_BEHIND = "This was read while the page was behind, so its times are uncertain.";

interface ExportedFigures {
  readonly watched: number;
  readonly leaderless: object;
  readonly tenures: object;
}

/** The page has kept up for 20 s. */
function watch(hasTimestamps = false) {
  const watched = watchExporter({ hasTimestamps });
  const { environment, session, send, cards } = watched;
  const ignore = (): void => {};
  const lines: RecordedLine[] = openingLines(liveKeyframe(session()), undefined);
  session().setTap(createTap((line) => lines.push(line), ignore, undefined));
  watched.beat(20);

  const write = (ms: number): void => {
    for (let gone = 0; gone < ms; gone += 100) {
      environment.pass(100);
      send("event", { source: "id-c", target: "id-b", details: "write-request" });
    }
  };

  const exported = () => {
    const report = incidentExportOf(session(), { from: START, to: session().liveTime() });
    const lines = reportCsv(report).split("\r\n").slice(1, -1);
    const { figures } = JSON.parse(reportJson(report)) as { readonly figures: ExportedFigures };
    return { lines, rows: lines.map((line) => line.split(",").slice(0, 4).join(",")), figures };
  };

  const told = () =>
    cards().map((card) => ({
      title: card.title,
      sentence: cardSentence(session(), card, (uuid) => uuid.replace("id-", "")),
    }));

  const delays = () => lines.filter(({ kind }) => kind === LINE.delay).map(({ text }) => text);
  const recording = () => {
    const writeLine = createLineWriter();
    return headerLine({}) + lines.map(({ at, kind, text }) => writeLine(at, kind, text)).join("");
  };

  return { ...watched, delays, recording, write, exported, told };
}

/** The cards of a page that opens this recording. */
function replayedCards(recording: string) {
  const page = fakePage(undefined, 65_536);
  for (const entry of readRecording(recording)) {
    if (entry.type === "frame") page.advance(entry.at, entry.text);
    if (entry.type === "delay") page.inbox.onDelay(readDelay(entry.text, entry.at)!);
  }
  return shownIn(page).cards.map(({ text }) => text);
}

describe("a page that reads more slowly than frames come", () => {
  /** The leader's loss is read `lostMs` into the overload, and the win `outageMs` later. */
  function fallBehind(lostMs: number, outageMs: number) {
    const watched = watch();
    const { environment, write, change } = watched;
    environment.overloadedSince = environment.time;
    write(lostMs);
    watched.callFollowers("a", "heartbeat");
    change("a", "inactive");
    write(outageMs - 500);
    change("b", "candidate");
    write(500);
    change("b", "leader");
    return watched;
  }

  it("says so after 5 s, until it has caught up", () => {
    const { environment, write, seen, delays } = watch();
    environment.overloadedSince = environment.time;
    write(4_500);
    expect(seen().pill).toBe("Live");

    write(3_500);
    expect(seen()).toMatchObject({ pill: "Behind", headline: "Last known: a led" });
    expect(seen().sentence).toContain("This page has been behind for 8 s.");
    expect(seen().line.age).toBe("");

    environment.overloadedSince = undefined;
    environment.pass(1_000);
    expect(seen()).toMatchObject({ pill: "Live", headline: "a leads" });

    write(100);
    expect(delays()).toEqual([expect.stringMatching(/^behind 5\d{3}$/), "caught-up 8000"]);
  });

  it("is live while the messages' own times say that it is", () => {
    const { environment, write, seen } = watch(true);
    environment.overloadedSince = environment.time;
    write(8_000);

    expect(seen().pill).toBe("Live");
  });

  it.each([
    ["after it noticed", 8_000, 10_000],
    ["while it noticed", 3_000, 10_000],
    ["before it noticed", 1_000, 3_000],
  ])("gives no length for an outage that it read %s", (_, lostMs, outageMs) => {
    const { environment, session, write, told, exported } = fallBehind(lostMs, outageMs);
    write(30_000 - lostMs - outageMs);
    environment.overloadedSince = undefined;
    write(10_000);

    const outage = told().find(({ title }) => title.startsWith("No leader"));
    expect(outage?.title).toBe("No leader");
    expect(outage?.sentence).toContain(READ_BEHIND);

    const { lines, rows, figures } = exported();
    const [lostAt, wonAt] = [20_000 + lostMs, 20_000 + lostMs + outageMs];
    expect(rows).toContain(`leaderless,${lostAt},${wonAt},`);
    expect(rows).toContain(`tenure,0,${lostAt},`);
    expect(rows.filter((row) => row.startsWith("gap"))).toEqual([
      expect.stringMatching(/^gap,20000,50\d\d\d,30\d\d\d$/),
    ]);

    expect(lines.join("")).not.toMatch(/after \d/);
    expect(figures.watched).toBeCloseTo(30_000, -3);
    expect(figures.leaderless).toEqual({ total: 0, longest: 0, times: 1 });
    expect(summaryOf(sessionHistory(session()), session().liveTime()).ledPart).toBeUndefined();
  });

  it("gives no length while it is still behind, and doesn't call that no connection", () => {
    const { environment, write, change, seen, told, exported } = watch();
    environment.overloadedSince = environment.time;
    write(8_000);
    change("a", "inactive");
    write(60_000);

    expect(seen().headline).toBe("Last known: no leader");
    expect(told().map(({ title }) => title)).toEqual(["No leader"]);
    expect(exported().lines.join()).toContain("Page behind for");
    expect(exported().lines.join()).not.toContain("No connection");
  });

  it("keeps that doubt in its recording, also when that is shared", () => {
    const { environment, write, recording } = fallBehind(8_000, 10_000);
    environment.overloadedSince = undefined;
    write(10_000);

    for (const text of [recording(), [...shareRecording([recording()], false)].join("")]) {
      expect(replayedCards(text)).toEqual([expect.stringMatching(/^No leader: .*page was behind/)]);
      expect(verdictAt(text)!.report.problems[0]!.sentence).toContain("or earlier");
    }
  });

  it("exports a gap that lasts, while it is still behind", () => {
    const { write, exported } = fallBehind(8_000, 10_000);
    write(2_000);
    const { rows, figures } = exported();

    expect(rows.filter((row) => row.startsWith("gap"))).toEqual(["gap,20000,,20000.001"]);
    expect(rows).toContain("tenure,38000,,");
    expect(figures.watched).toBe(20_000);
  });

  it("times an outage again once it has caught up", () => {
    const { environment, write, change, callFollowers, told } = fallBehind(8_000, 10_000);
    change("a", "follower");
    environment.overloadedSince = undefined;
    for (let second = 0; second < 60; second += 1) {
      write(1_000);
      callFollowers("b", "heartbeat");
    }
    change("b", "inactive");
    write(1_000);
    change("a", "leader");
    write(1_000);

    expect(told().map(({ title }) => title)).toContain("No leader for 1.0 s");
  });
});

it("exports a stall as a gap, and no length for the outage in it", () => {
  const { environment, change, write, exported, delays, recording } = watch();
  environment.time += 32_000;
  for (const [name, state] of [
    ["a", "inactive"],
    ["b", "candidate"],
    ["b", "leader"],
  ] as const) {
    environment.time += 2;
    change(name, state);
  }

  write(8_000);
  const { lines, rows, figures } = exported();

  expect(rows).toContain("gap,20000,52006,32006");
  expect(rows).toContain("leaderless,52002,52006,");
  expect(lines.find((line) => line.startsWith("leaderless"))).toContain(
    `b started an election; ${toldWin("b")}. This was heard after 32 s without data`,
  );

  expect(figures.watched).toBeCloseTo(28_000);
  expect(figures.leaderless).toEqual({ total: 0, longest: 0, times: 1 });
  expect(figures.tenures).not.toHaveProperty("median");
  expect(delays().join()).toMatch(/^stall 3\d{4}(?:,busy 3\d{4}){3}$/);
  expect(replayedCards(recording())).toEqual([
    expect.stringMatching(/^No leader: .*are uncertain/),
  ]);
});

describe("a page that stalls for too short a time to make a gap", () => {
  /** The win comes 3 s after the last heartbeat, and is read `lateMs` later. */
  function elect(lateMs: number, hasTimestamps = false) {
    const watched = watch(hasTimestamps);
    const { environment, write, change } = watched;
    change("a", "inactive");
    write(2_900);
    change("b", "candidate");
    write(100);
    environment.time += lateMs;
    change("b", "leader");
    write(3_000);
    return watched;
  }

  it("gives the length as a bound, also in its recording", () => {
    const { told, recording, delays } = elect(1_200);
    expect(told()[0]!.title).toBe("No leader for 4.2 s or less");
    expect(delays()[0]).toMatch(/^busy 1\d{3}$/);
    expect(replayedCards(recording())[0]).toMatch(/^No leader for 4.2 s or less: /);
    expect(verdictAt(recording())!.report.spanAt(1)).toMatch(/^24\.2\d* s or earlier to/);
  });

  it("counts only the time before the stall in its figures, and exports no gap", () => {
    const { rows, figures } = elect(1_200).exported();
    expect(rows.filter((row) => /^(?:leaderless|gap)/.test(row))).toEqual([
      "leaderless,20000,24200,",
    ]);
    expect(figures.leaderless).toEqual({ total: 3_000, longest: 3_000, times: 1 });
  });

  it("gives a bound too if the stall is just short of a gap", () => {
    expect(elect(4_950).told()[0]!.title).toBe("No leader for 8.0 s or less");
  });

  it("is exact if it didn't stall then, or if timestamps date the messages", () => {
    expect(elect(0).told()[0]!.title).toBe("No leader for 3.0 s");
    expect(elect(300).told()[0]!.title).toBe("No leader for 3.3 s");
    expect(elect(1_200, true).told()[0]!.title).toBe("No leader for 4.2 s");
  });
});
