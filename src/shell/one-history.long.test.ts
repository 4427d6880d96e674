/** Logs and their recording, the page and the command line, cards and report: all tell the same. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replaysIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { etcdLine } from "#tests/support/app/logs-fixture.ts";
import { type LogLines, readLines, sampleLogs } from "#tests/support/server/log-samples.ts";
import { byFile, trueOutages } from "#tests/support/server/true-outages.ts";
import { instant } from "#viewer/core/base/index.ts";
import { MessageHistory } from "#workbench/core/history/intake/index.ts";
import { episodeExplanations } from "#workbench/core/history/tell/cards/index.ts";
import { reportCsv } from "#workbench/core/history/tell/report/report.ts";
import { historyOf, recordingText } from "#diagnosis/core/logs/index.ts";
import { explanationsOf } from "#diagnosis/core/logs/recording/explanations.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { incidentExportOf } from "#workbench/app/share/session-report.ts";
import { cardSentence, incidentCards } from "#workbench/app/incidents/cards/incident-cards.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { shortOrLong } from "#tests/support/core/long.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";
import { pattern, toldSight, toldStep, toldWin, winSource } from "#tests/support/core/wins.ts";

function opened(lines: LogLines) {
  const logs = readLines(lines);
  const history = historyOf(logs);
  const recording = parseRecording(recordingText(history, logs));
  const { live, advance } = fakePage({ type: "recording", title: "logs" }, 16_384);
  const commandLine = new MessageHistory();
  for (const { at, wire } of recording.ok ? recording.value.frames : []) {
    advance(at, wire);
    for (const message of decode(wire)) if (message.ok) commandLine.add(message.value, at);
  }

  const cards = incidentCards(live, String);
  const said = cards.map((card) => `${card.title}: ${cardSentence(live, card, String)}`);
  return { history, live, cards, said, commandLine: commandLine.read() };
}

describe.each(trueOutages())("$name", ({ lines }) => {
  it("has the same leaders, terms and incidents in its logs and in their recording", async () => {
    const cuts = fc.noBias(fc.integer({ min: lines.length >> 1, max: lines.length }));
    const property = fc.property(cuts, (cut) => {
      const { history, live, cards, commandLine } = opened(byFile(lines.slice(0, cut)));
      const page = sessionHistory(live);
      const start = history.facts[0]?.at ?? 0;
      const told = history.leaders
        .filter(({ isAlone, isResumed, from, until }) => !isAlone && !isResumed && from !== until)
        .map(({ leader, term, from }) => [leader.name, term, Math.round(from - start)]);
      const shown = page.leaderships
        .toSorted((a, b) => a.begin - b.begin)
        .map(({ uuid, term, begin }) => [uuid, term, Math.round(begin)]);
      expect(shown).toEqual(expect.arrayContaining(told));

      // A leader that has lost its majority, and got it back, has a second leadership.
      const leaders = history.leaders.map(({ leader, term }) => [leader.name, term]);
      for (const [uuid, term] of shown) expect(leaders).toContainEqual([uuid, term]);

      // On the page, a leadership ends where it does in the logs, or where the majority is lost.
      const ends = [
        ...history.leaders.map(({ until = Infinity }) => until - start),
        ...page.incidents.flatMap(({ type, begin }) => (type === "quorum-lost" ? begin : [])),
      ];
      for (const { end = Infinity } of page.leaderships) {
        expect(
          ends.some((at) => at === end || Math.abs(at - end) < 0.01),
          `${end}`,
        ).toBe(true);
      }

      const explained = new Set(cards.flatMap(episodeExplanations).map(({ id }) => id));
      expect(explained).toEqual(new Set(explanationsOf(history).map(({ id }) => id)));
      expect(commandLine.leaderships.list).toEqual(page.leaderships);

      const outages = (incidents: typeof page.incidents) =>
        incidents.flatMap(({ type, begin, end }) =>
          /^(leaderless|two|quorum)/.test(type) ? [[type, begin, end]] : [],
        );

      expect(outages(commandLine.incidents)).toEqual(outages(page.incidents));
    });

    await fc.assert(property, {
      examples: [[lines.length]],
      numRuns: shortOrLong(3, 100),
    });
  });
});

it.each(["etcd-3.5-json", "consul", "nats"])(
  "the report of %s has a row for each card, with its reason",
  (name) => {
    const { live, cards } = opened(sampleLogs(name));
    const rows = reportCsv(incidentExportOf(live, { from: instant(0), to: live.liveTime() })).split(
      "\r\n",
    );
    const reasons = cards.map((card) => cardSentence(live, card, String));
    expect(reasons.join()).toMatch(/ stopped| lost contact with | was shut down/);

    for (const reason of reasons) {
      expect(
        rows.filter((row) => row.endsWith(`,"${reason}"`)),
        reason,
      ).not.toEqual([]);
    }
  },
);

describe("the card of logs", () => {
  const A = "a1000000000000a1";
  const B = "b2000000000000b2";
  const log = (...lines: [number, string][]) => lines.map((line) => etcdLine(...line).trim());

  it("of a cut-off member says whose view it is, and doesn't date its step-down later", () => {
    const { said } = opened({
      "a.log": log(
        [0, `${A} stepped down to follower since quorum is not active`],
        [0, `${A} became follower at term 2`],
        ...[8, 16, 24].map((at): [number, string] => [at, `${A} became pre-candidate at term 2`]),
        [30, `raft.node: ${A} elected leader ${B} at term 3`],
      ),
    });

    expect(said[0]).toMatch(/^No leader for 30/);
    expect(said[1]).toContain(": No winner was logged. Reason for the election: a lost contact");
  });

  it("gives no time, cause or exact length to an election that was only heard of", () => {
    const { live, said } = opened({
      "a.log": log(
        [0, `${A} became leader at term 2`],
        [60, `${A} stepped down to follower since quorum is not active`],
        [60, `${A} became follower at term 2`],
        [80, `${A} became follower at term 3`],
        [80.5, `raft.node: ${A} elected leader ${B} at term 3`],
      ),
    });

    const sentence = toldSight(B, 3);
    expect(said.at(-1)).toContain(`: ${sentence} The logs don't show its election.`);

    expect(
      sessionHistory(live).incidents.filter(
        ({ type, endedUnseen }) => type === "leaderless" && !endedUnseen,
      ),
    ).toEqual([]);
  });

  it("has an election's reason first, then who won, and the lines that prove it", () => {
    const { cards, said } = opened({
      "a.log": log(
        [0, `${A} became leader at term 2`],
        [60, `${A} [term 2] starts to transfer leadership to ${B}`],
        [61, `${A} became follower at term 3`],
      ),
      "b.log": log(
        [1, `${B} became follower at term 2`],
        [60.5, `${B} became candidate at term 3`],
        [60.7, `${B} became leader at term 3`],
      ),
    });

    expect(said.at(-1)).toBe(
      `No leader for 200 ms or longer: a handed the lead to b. ${toldWin("b", { term: 3 })}.`,
    );
    expect(cards.at(-1)).toMatchObject({ begin: 60_500, end: 60_700 });
    expect(episodeExplanations(cards.at(-1)!)[0]?.evidence).toEqual([{ file: "a.log", line: 2 }]);
  });

  it("gives only the least time without a leader if a timeout shows its loss", () => {
    const { said } = opened(sampleLogs("etcd-3.5-json"));
    expect(said.join()).toContain("No leader for 7 ms or longer: etcd-a probably stopped");
  });

  it("begins with who won if the reason is not known", () => {
    const { said } = opened({
      "a.log": log(
        [0, `${A} became leader at term 2`],
        [100, `${A} became candidate at term 3`],
        [101, `${A} became leader at term 3`],
      ),
    });

    expect(said.at(-1)).toMatch(
      pattern`: ${winSource("a", { term: 3 })}. Raftglass doesn't recognise the cause.$`,
    );
  });

  it("is there for a restart that led to no election, too", () => {
    const { said } = opened({
      "a.log": log([0, `${A} became leader at term 2`], [900, "compacted"]),
      "b.log": log(
        [0, `${B} became follower at term 2`],
        [500, `newRaft ${B} [peers: [${A},${B}], term: 2]`],
        [500.1, `${B} became follower at term 2`],
      ),
    });
    expect(said).toContain("b restarted: b was started again.");
  });
});

it("replays the votes and the one candidacy that Consul's logs have", () => {
  const said = replaysIn(opened(sampleLogs("consul")).live)
    .flatMap(({ replay }) => replay?.steps ?? [])
    .map(({ headline, explanation }) => `${headline} ${explanation}`)
    .join("\n");
  expect(said).toContain(`${toldStep("id-a", { term: 2 })}. id-b voted for it.`);
  expect(said).toMatch(/id-b is a candidate in term 3.*refuses id-b/s);
});
