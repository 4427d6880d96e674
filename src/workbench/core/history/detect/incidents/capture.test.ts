import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { CAPTURE, captureFrames, createClusterFixture } from "#tests/support/core/index.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { incidentFigures } from "../../tell/figures/index.ts";
import { incidentRow } from "../../tell/cards/index.ts";

describe("the capture", () => {
  const cluster = createClusterFixture();
  for (const { at, wire } of captureFrames()) {
    for (const message of decode(wire)) if (message.ok) cluster.receive(at, message.value);
  }

  const incidents = cluster
    .incidentsUntil(74_000)
    .filter((incident) => incident.type === "leaderless");
  const named = (uuids: readonly string[]): string[] => uuids.map(cluster.nameOf);

  it("has the first election and the three failovers of its raw lines", () => {
    // Read from the text by rules of its own: who leads is what the last `nodechange` said.
    const leads = new Map<string, boolean>();
    const raw: { begin: number; end: number; lost: string; winner: string }[] = [];
    let lost: { at: number; name: string } | undefined;
    for (const line of CAPTURE.trim().split("\n")) {
      if (!line.includes('"nodechange"')) continue;
      const at = Number(/^\[([\d.]+),/.exec(line)?.[1]);
      const commonName = /"commonName":"(node-\d)"/.exec(line)?.[1] ?? "";
      const state = /"state":"([^"]*)"/.exec(line)?.[1] ?? "";
      const isLeader = /leader/.test(state);
      if (leads.get(commonName) === true && !isLeader) lost = { at, name: commonName };

      if (isLeader && lost) {
        raw.push({ begin: lost.at, end: at, lost: lost.name, winner: commonName });
        lost = undefined;
      }

      leads.set(commonName, isLeader);
    }

    expect(raw).toHaveLength(3);
    const [first, ...failovers] = incidents;
    expect(first).toMatchObject({ begin: 11.1, end: 6_915.4 });
    expect(named([first?.winner ?? ""])).toEqual(["node-1"]);

    expect(
      failovers.map(({ begin, end, lost: gone, winner }) => ({
        begin,
        end,
        lost: cluster.nameOf(gone?.uuid ?? ""),
        winner: cluster.nameOf(winner ?? ""),
      })),
    ).toEqual(raw);
  });

  it("lists the candidates in order, and the number of rounds", () => {
    const stood = incidents.map(({ candidacies, rounds }) => [
      named(candidacies.map(({ uuid }) => uuid))
        .map((name) => name.replace("node-", ""))
        .join(""),
      rounds,
    ]);

    expect(stood).toEqual([
      ["153421", 2],
      ["34523", 2],
      ["15424", 2],
      ["23152513", 2],
    ]);
  });

  it("has the candidates and the votes of the raw lines", () => {
    for (const { begin, end = 0, candidacies, votesAsked, votesAnswered } of incidents) {
      const raw = { asked: 0, answered: 0, stood: new Set<string>() };
      for (const line of CAPTURE.trim().split("\n")) {
        const at = Number(/^\[([\d.]+),/.exec(line)?.[1]);
        if (!(at >= begin && at <= end)) continue;

        const source = /"source":"([^"]*)"/.exec(line)?.[1] ?? "";
        if (line.includes('"details":"request-vote"')) {
          raw.asked += 1;
          raw.stood.add(source);
        } else if (line.includes('"details":"request-vote-reply"')) {
          raw.answered += 1;
        } else if (line.includes('"nodechange"') && /"state":"[^"]*candidate/.test(line)) {
          raw.stood.add(/"uuid":"([^"]*)"/.exec(line)?.[1] ?? "");
        }
      }

      expect({ asked: votesAsked, answered: votesAnswered }).toEqual({
        asked: raw.asked,
        answered: raw.answered,
      });

      expect([...new Set(candidacies.map(({ uuid }) => uuid))]).toEqual([...raw.stood]);
    }
  });

  it("has a sentence for each incident", () => {
    expect(
      incidents.map(
        (incident) => incidentRow(incident, { now: instant(74_000), nameOf: cluster.nameOf }).title,
      ),
    ).toEqual([
      toldWin("node-1", { took: "6.9 s or longer" }),
      toldWin("node-3", { took: "8.2 s" }),
      toldWin("node-4", { took: "6.4 s" }),
      toldWin("node-3", { took: "9.6 s" }),
    ]);

    expect(
      incidents
        .slice(0, 2)
        .map(
          (incident) => incidentRow(incident, { now: instant(0), nameOf: cluster.nameOf }).sentence,
        ),
    ).toEqual([
      "There was no leader when Raftglass started watching. " +
        "node-1 started an election after 2.1 s, then node-5, node-3, node-4 and node-2; " +
        `${toldWin("node-1", { rounds: 2 })}.`,
      "node-1, the leader, went down. node-3 started an election after 2.8 s, " +
        `then node-4, node-5 and node-2; ${toldWin("node-3", { rounds: 2 })}.`,
    ]);
  });

  it("comes to figures", () => {
    const figures = incidentFigures(incidents, instant(0), instant(74_000));
    expect(figures.leaderless.times).toBe(4);
    expect(figures.leaderless.total).toBeCloseTo(31_059.2, 1);
    expect(figures.leaderless.longest).toBeCloseTo(9_550.5, 1);
    expect(figures.leaderless.median).toBeCloseTo((6_904.3 + 8_221.3) / 2, 1);
    expect([figures.elections, Math.round(figures.electionsPerHour)]).toEqual([4, 195]);
  });
});
