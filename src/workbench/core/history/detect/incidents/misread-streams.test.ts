/** Streams that are easily misread, as real exporters send them, with what is true of them. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { describeSituation, assessSituation } from "../../../stream/analysis/index.ts";
import { type Cluster, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { createClusterFixture } from "#tests/support/core/index.ts";
import { incidentRow } from "../../tell/cards/index.ts";
import type { Incident } from "./index.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";
import { toldHandover, toldWin } from "#tests/support/core/wins.ts";

function messagesOf(name: string) {
  const text = readFileSync(
    new URL(`../../../../../../tests/support/core/streams/${name}.ndjson`, import.meta.url),
    "utf8",
  );
  const recording = parseRecording(text);
  if (!recording.ok) throw new Error(recording.error);
  return recording.value.frames.flatMap(({ at, wire }) =>
    decode(wire).flatMap((decoded) => (decoded.ok ? [{ at, message: decoded.value }] : [])),
  );
}

/** What the health line says after each message, without repetitions and durations. */
function healthLines(name: string): readonly string[] {
  const lines: string[] = [];
  let cluster: Cluster = EMPTY_CLUSTER;
  for (const { at, message } of messagesOf(name)) {
    cluster = reduce(cluster, message, at);
    const { headline, quorum } = describeSituation(assessSituation(cluster, { at }));
    const line = `${headline.replace(/ for [\d.]+ m?s/, "")}; ${quorum}`;
    if (line !== lines.at(-1)) lines.push(line);
  }
  return lines;
}

function incidentsIn(name: string) {
  const cluster = createClusterFixture();
  const messages = messagesOf(name);
  for (const { at, message } of messages) cluster.receive(at, message);
  const end = messages.at(-1)?.at ?? 0;
  return cluster.incidentsUntil(end + 1).map((incident) => {
    const { sentence } = incidentRow(incident, { now: instant(0), nameOf: cluster.nameOf });
    return `${incident.type}: ${sentence}`;
  });
}

describe("a member that only events name", () => {
  it("leaves open whether there is a majority, and who leads is still said", () => {
    const lines = healthLines("ghost-majority");
    expect(lines.at(-1)).toBe("beta leads; 1 of 2 known nodes reachable, 1 down");
    expect(lines.filter((line) => /majority|tolerates|No leader/.test(line))).toEqual([]);
    expect(incidentsIn("ghost-majority")).toEqual([
      `leader-change: alpha, the leader, went down. ${toldWin("beta", { hasAsked: true })}. ` +
        "How long there was no leader is not known.",
    ]);
  });
});

describe("a `state` without nodes", () => {
  it("changes nothing", () => {
    expect(healthLines("empty-state")).toEqual([
      "alpha leads; 3 of 3 voters up · tolerates 1 failure",
    ]);
    expect(incidentsIn("empty-state")).toEqual([]);
  });
});

describe("nodes that are all unknown", () => {
  it("are neither up nor down", () => {
    expect(healthLines("all-unknown")).toEqual(["Leader not known; 0 of 5 reachable, 5 not known"]);
    expect(incidentsIn("all-unknown")).toEqual([]);
  });
});

describe("a leader that fails before a long silence", () => {
  it("is missed for no longer than messages confirm it", () => {
    const lines = healthLines("silent-after-leader");
    // After the silence a follower sends heartbeats: it leads, though nobody reported it.
    expect(lines).toEqual([
      "alpha leads; 3 of 3 voters up · tolerates 1 failure",
      "No leader; 2 of 3 voters up · tolerates no more failures",
      "Leader not known; 1 of 3 reachable, 1 down, 1 not known",
    ]);

    expect(incidentsIn("silent-after-leader")).toContain(
      "leaderless: alpha, the leader, went down. How it ended was not seen.",
    );
  });

  it.each<[Partial<Incident>, string]>([
    [{ end: instant(0), cutOff: true }, "No leader"],
    [{ end: instant(0.3), cutOff: true }, "No leader"],
    [{}, "No leader"],
    [{ end: instant(0), beganUnseen: true, winner: "b" }, "b led"],
    [
      {
        type: "quorum-at-risk",
        voters: 3,
        active: 2,
        lost: [{ uuid: "c", how: "went inactive" }],
        end: instant(0),
        cutOff: true,
      },
      "1 of 3 voters down",
    ],
    [{ end: instant(1), cutOff: true }, "No leader for 1 ms or longer"],
    [{ end: instant(0), winner: "b" }, toldWin("b", { took: "0 ms" })],
  ])("gives no title a length of 0 that was not seen: %j", (fields, title) => {
    const begun = { type: "leaderless", seq: 0, begin: instant(0), candidacies: [], rounds: 0 };
    expect(
      incidentRow({ ...begun, ...fields } as Incident, { now: instant(0), nameOf: String }).title,
    ).toBe(title);
  });
});

describe("a leader that hands over", () => {
  it("is named with its successor, who was candidate before", () => {
    expect(incidentsIn("leadership-transfer")).toEqual([
      `leaderless: ${toldHandover("node-1", "node-3")}. node-3 started an election before that; ` +
        `${toldWin("node-3")}.`,
    ]);
  });
});

it.each([
  [300, 1],
  [3_000, 0],
])("a vote that is reported %i ms after the win counts as %i", (lateMs, counted) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "leader", b: "follower", c: "follower" });
  cluster.become(1_000, "a", "inactive");
  cluster.become(2_000, "b", "candidate");
  cluster.requestVote(2_001, "b", "c");
  cluster.become(2_010, "b", "leader");
  cluster.replyVote(2_010 + lateMs, "c", "b");
  const outages = cluster.incidentsUntil(10_000).filter((each) => each.type === "leaderless");
  expect(outages.map(({ votesAnswered }) => votesAnswered)).toEqual([counted]);
});
