import { describe, expect, it } from "vitest";
import { ORIGIN_FRAME } from "#viewer/core/protocol/index.ts";
import { AnyLines } from "../../commands/any-lines.ts";
import { PrintedLines } from "./printed-lines.ts";

const LEADER = '{"node":"S1","role":"leader","term":3}\n';
const VOTE = '{"from":"S1","to":"S2","kind":"request-vote","term":3}\n';

const MEMBERS = '{"members":["S1","S2"]}\n';
const NOW = 1_800_000_000_000;

const votesAt = (...times: number[]): string =>
  times.map((ts) => VOTE.replace("}", `,"ts":${ts}}`)).join("");

const statesOf = (lines: PrintedLines): unknown => {
  const { data } = JSON.parse(lines.state()) as { data: { nodes: Record<string, unknown>[] } };
  return Object.fromEntries(data.nodes.map(({ uuid, state }) => [uuid, state]));
};

describe("what Raft programs print", () => {
  it("is read among other output, which is passed over and counted", () => {
    const lines = new PrintedLines(() => 1_000);
    lines.add(`=== RUN TestElection\n${LEADER.slice(0, 9)}`);
    lines.add(`${LEADER.slice(9)}ok\n${VOTE}`);
    expect([lines.lineCount, lines.messageCount]).toEqual([4, 2]);
    expect(statesOf(lines)).toEqual({ S1: "leader" });
    expect(lines.news()?.frames).toHaveLength(2);
    expect(lines.news()).toBeUndefined();
  });

  it("is not taken for logs by a viewer that came before the first line", () => {
    const lines = new AnyLines(() => NOW);
    lines.add(MEMBERS);
    expect(lines.news()?.frames[0]?.wire).toBe(ORIGIN_FRAME);
    lines.add(LEADER);
    expect(lines.news()?.frames).toHaveLength(1);
  });

  it("comes from several programs, line by line", () => {
    const lines = new PrintedLines(() => 1_000);
    const one = lines.open();
    const other = lines.open();
    one.add(LEADER.slice(0, 20));
    other.add('{"node":"S2","role":"follower","term":3}\n');
    one.add(LEADER.slice(20));
    expect(statesOf(lines)).toEqual({ S2: "follower", S1: "leader" });
    one.end();

    // Whether it still runs is unknown, and so is who leads.
    expect(statesOf(lines)).toEqual({ S2: "follower", S1: "unreachable" });
  });

  it("is one cluster, though each process names the members and one restarts", () => {
    const lines = new PrintedLines(() => NOW);
    const one = lines.open();
    const other = lines.open();
    const again = lines.open();
    one.add(MEMBERS + LEADER);
    other.add(`${MEMBERS}{"node":"S2","role":"follower","term":3}\n`);
    again.add(`${MEMBERS}{"node":"S2","role":"candidate","term":1}\n`);
    other.end();
    expect(statesOf(lines)).toEqual({ S1: "leader", S2: "candidate" });
  });

  it.each([
    ["Unix time", [NOW - 5_000, NOW - 4_500, NOW - 1_000], 5_000],
    ["seconds", [NOW / 1e3 - 5, NOW / 1e3 - 4.5, NOW / 1e3 - 1], 5_000],
    ["time since its start", [20, 520, 4_020], 4_000],
    ["a clock that is ahead", [NOW + 9_000, NOW + 9_500, NOW + 13_000], 4_000],
  ])("keeps its durations if it comes at once, with %s", (_what, times, present) => {
    const lines = new PrintedLines(() => NOW);
    lines.add(MEMBERS + votesAt(...times));
    const past = lines.past();
    expect(past.frames[0]).toEqual({ at: 0, wire: ORIGIN_FRAME });
    for (const { frames, now } of [{ ...past, frames: past.frames.slice(1) }, lines.news()!]) {
      expect([frames.map(({ at }) => at), now]).toEqual([[0, 0, 500, 4_000], present]);
    }
  });

  it("is merged in the order of its times, after the members", () => {
    const lines = new PrintedLines(() => NOW);
    lines.open().add(MEMBERS + votesAt(NOW - 200, NOW));
    lines.open().add(MEMBERS + votesAt(NOW - 300, NOW - 100));
    const [, ...frames] = lines.past().frames;
    expect(frames.map(({ at }) => at)).toEqual([0, 0, 100, 200, 300]);
    expect(frames[0]?.wire).toContain('"type":"state"');
  });

  it("is the past of whoever looks later, with the times at which it came", () => {
    let now = 1_000;
    const lines = new PrintedLines(() => now);
    lines.add(LEADER);
    now = 1_500;
    lines.add(VOTE);
    now = 2_000;
    const { start, now: present, frames } = lines.past();
    expect([start, present, frames.map(({ at }) => at)]).toEqual([1_000, 1_000, [0, 0, 500]]);
  });
});

it("lines without an end are skipped by name, and cost no other connection its line", () => {
  const lines = new PrintedLines(() => NOW);
  const said: string[] = [];
  lines.onSkip = (sentence) => said.push(sentence);
  const sound = lines.open();
  sound.add(LEADER.slice(0, 9));
  const endless = "x".repeat(999_999);
  for (let count = 0; count < 40; count += 1) lines.open().add(endless);
  sound.add(`${LEADER.slice(9)}${endless}xx\n${VOTE}`);
  expect(lines.messageCount).toBe(2);

  expect(said).toEqual([
    expect.stringContaining("limit of 32 MB"),
    "Skipped 1 line longer than the limit of 1 MB.",
  ]);
});
