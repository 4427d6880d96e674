/** Exporters that send one daemon's view: recordings of real libraries, and mocks beside them. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import type { Message } from "#viewer/core/protocol/index.ts";
import { verdictAt, verdictsOf } from "../support/verdicts.ts";
import { merged } from "../verification/laws/merge.ts";
import { type Line, entriesOf } from "../verification/laws/stream.ts";
import { picker } from "../verification/truth/faults.ts";

function verdictOn(name: string) {
  const file = new URL(`../fixtures/own-views/${name}.ndjson.gz`, import.meta.url);
  return verdictAt(gunzipSync(readFileSync(file)).toString())!;
}

describe("real libraries", () => {
  it.each([
    ["cut-called-healed", 4, undefined, "py-1 and py-4 are cut off"],
    ["dead-counted-up", 4, undefined, "life-1 leads, but writes fail"],
    ["follower-vouches", 3, "life-1", "Nothing shows that a majority answers it"],
    ["former-leader-accused", 3, "py-2", "py-5 has led"],
    ["silent-majority", 4, "py-1", "py-1 leads, but writes fail"],
    ["view-taken-for-cluster", 4, "py-1", "may be cut off itself"],
  ])("%s exits with %i, seen from %s", (name, code, view, words) => {
    const verdict = verdictOn(name);
    expect([verdict.code, verdict.answer.status.view]).toEqual([code, view]);
    expect(verdict.sentence).toContain(words);
    expect(verdict.sentence).not.toMatch(/Healthy|5 of 5/);
  });

  it("a killed leader falls silent at its last message, and doesn't step down", () => {
    const { leaders, elections } = verdictOn("dead-leader-stepped-down").report;
    expect(leaders[1]!.from - leaders[0]!.until!).toBeGreaterThan(4_000);
    expect(elections.map(({ reason }) => reason)).toEqual([
      expect.stringContaining("life-4, the leader, fell silent"),
    ]);
  });

  it("a killed leader is unreachable from its last message on", () => {
    const { answer, report } = verdictOn("dead-leader-stepped-down");
    expect(answer.problems[0]).toMatchObject({ from: report.leaders[0]!.until });
    expect(answer.problems[0]!.sentence).not.toContain("or earlier");
  });
});

it.each([
  ["answer-taken-for-request", 4],
  ["one-report-ends-view", 4],
  ["idle-after-writes", 3],
  ["request-taken-for-answer", 3],
  ["request-taken-for-reply", 3],
  ["sparse-calls-invent-silence", 0],
])("the written stream %s exits with %i", (name, code) => {
  const verdict = verdictOn(name);
  expect([verdict.code, verdict.answer.problems.length > 0]).toEqual([code, code === 4]);
  expect(verdict.isCalm).toBe(code !== 4);
});

it("doubts the members that get only heartbeats and never answer, while another does", () => {
  const { code, answer, sentence } = verdictOn("unanswered-heartbeats");
  expect([code, answer.problems]).toEqual([3, []]);
  expect(sentence).toContain("no answer is heard from node-3, node-4 or node-5");
});

/** The verdicts on a, which leads b and c. `round` gives each second's events, as “a>b kind”. */
function watch(seconds: number, round: (second: number) => readonly string[], current = "a") {
  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    state: `${uuid === current ? "current|" : ""}${uuid === "a" ? "leader" : "follower"}`,
  }));

  const eventOf = (text: string): Message => {
    const [source = "", target = "", details = ""] = text.split(/[> ]/);
    return { type: "event", source, target, details };
  };

  const lines = Array.from({ length: seconds }, (_, second) => ({
    at: 1_000 * second + 1,
    messages: round(second).map(eventOf),
  }));

  return verdictsOf(
    entriesOf([{ at: 0, messages: [{ type: "state", nodes }] }, ...lines], undefined),
  );
}

const BEATS = ["a>b heartbeat", "a>c heartbeat"];

describe("mocks", () => {
  it.each([
    ["heartbeats alone", BEATS, "a"],
    ["one follower's requests", [...BEATS, "b>a write-request"], "a"],
    ["replies", [...BEATS, "b>a ack", "c>a ack"], "a"],
    ["a central exporter", BEATS, "b"],
  ])("are taken at their word: %s", (_, events, current) => {
    for (const { report, code } of watch(30, () => events, current)) {
      expect(report.situation).toMatchObject({ state: "healthy", confirmed: 3 });
      expect(code).toBe(events.includes("b>a ack") ? 0 : 3);
    }
  });

  it("count all voters that have just answered a rare call", () => {
    const round = [...BEATS, "b>a ack", "c>a ack"];
    const verdicts = watch(41, (second) => (second % 10 === 0 ? round : []));
    expect(verdicts.at(-1)!.sentence).toContain("3 of 3 voters up");
  });

  it("raise no alarm with replies of random followers", () => {
    const pick = picker(1);
    const verdicts = watch(300, () => [...BEATS, `${pick(0, 1) ? "b" : "c"}>a ack`]);
    expect(verdicts.filter(({ code }) => code === 4).map(({ at }) => at)).toEqual([]);
  });
});

it.each(["write-ack", "already-have", "op7"])("a reply named %s raises no alarm", (name) => {
  const verdicts = watch(40, (second) => [
    ...BEATS,
    "b>a ack",
    `c>a ${second < 12 ? "ack" : name}`,
  ]);
  expect(new Set(verdicts.map(({ code }) => code))).toEqual(new Set([0]));
});

it.each([
  ["is removed", { action: "delete", node: { uuid: "d" } }],
  ["says that it stops", { action: "update", node: { uuid: "d", state: "current|inactive" } }],
] as const)("a follower's word ends no reign after another member %s", (_, last) => {
  const uuids = ["a", "b", "c", "d"];
  const change = (uuid: string, state: string): Message => ({
    type: "nodechange",
    action: "update",
    node: { uuid, state },
  });

  const streams = uuids.map((own) => {
    const stateOf = (uuid: string) =>
      `${uuid === own ? "current|" : ""}${uuid === "a" ? "leader" : "follower"}`;

    const lines: Line[] = [
      {
        at: 0,
        messages: [{ type: "state", nodes: uuids.map((uuid) => ({ uuid, state: stateOf(uuid) })) }],
      },
    ];
    if (own === "d" || last.action === "delete") {
      lines.push({ at: 2_000, messages: [{ type: "nodechange", ...last }] });
    }

    if (own === "b") {
      lines.push({
        at: 8_000,
        messages: [change("b", "current|candidate"), change("a", "follower")],
      });
    }

    if (own !== "d") lines.push({ at: 15_000, messages: [change("c", stateOf("c"))] });
    return lines;
  });

  const { leaders } = verdictAt(entriesOf(merged(streams), undefined))!.report;
  expect(leaders).toMatchObject([{ name: "a", until: undefined }]);
});

it("a follower's `inactive` is told as its word, and is no lost majority", () => {
  const states = {
    a: "leader",
    b: "current|follower",
    c: "inactive",
    d: "inactive",
    e: "inactive",
  };

  const nodes = Object.entries(states).map(([uuid, state]) => ({ uuid, state }));
  const beat: Message = { type: "event", source: "a", target: "b", details: "MsgHeartbeat" };
  const beats = Array.from({ length: 14 }, (_, n) => ({ at: 500 * n + 1, messages: [beat] }));
  const verdict = verdictAt(
    entriesOf([{ at: 0, messages: [{ type: "state", nodes }] }, ...beats], undefined),
  )!;
  expect(verdict).toMatchObject({ code: 4, state: "degraded", leaders: ["a"] });
  expect(verdict.sentence).toMatch(/^Seen from b: .* listed as inactive\. .* out of date/);
  expect(verdict.problems.map(({ kind }) => kind)).not.toContain("no-majority");
  expect(verdict.report.lastSigns.map(({ member }) => member)).toEqual(["b"]);
});

it("a leader whose every call was answered misses all its followers at once", () => {
  const verdicts = watch(20, (second) => [
    "a>b x",
    "a>c x",
    ...(second < 12 ? ["b>a y", "c>a y"] : []),
  ]);
  expect([verdicts[11]!.state, verdicts.at(-1)!.state]).toEqual(["healthy", "no-writes"]);
});
