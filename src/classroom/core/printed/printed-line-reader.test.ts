import { describe, expect, it } from "vitest";
import { PrintedLineReader } from "./printed-line-reader.ts";
import { frameInLine } from "./printed-line.ts";

const MEMBERS = '{"members":["S0","S1","S2"]}';
const says = (node: string, role: string, term?: number): string =>
  JSON.stringify({ node, role, term });
const sends = (from: string, kind: string, Term: number): string =>
  JSON.stringify({ from, to: "S2", kind, Term });
const elected = (term?: number): string[] => [
  MEMBERS,
  says("S1", "follower", term),
  says("S0", "leader", term),
];

function framesOf(...lines: readonly string[]): readonly string[] {
  const reader = new PrintedLineReader();
  const frames = [...lines.flatMap((line) => reader.read(line) ?? []), ...reader.flush()];
  // Without the roles that follow from them.
  return frames.map((frame) => JSON.stringify([JSON.parse(frame)].flat()[0]));
}

describe("a repeated members line", () => {
  it.each<[string, string[], string[]]>([
    ["processes start together", [MEMBERS], [says("S0", "candidate", 1)]],
    ["one joins an election", [MEMBERS, says("S0", "candidate", 1)], [says("S1", "candidate", 1)]],
    ["one starts late", elected(1), [says("S2", "follower", 0), says("S2", "follower", 1)]],
    ["the leader restarts", elected(1), [says("S0", "follower", 1), says("S1", "candidate", 2)]],
    ["one lost its term", elected(3), [says("S1", "follower", 0), sends("S0", "Heartbeat", 3)]],
    ["nothing more is known", elected(3), [says("S1", "follower", 0)]],
  ])("changes nothing if %s", (_what, before, after) => {
    expect(framesOf(...before, MEMBERS, ...after)).toEqual([...before, ...after].map(frameInLine));
  });

  it.each<[string, string[], string[]]>([
    ["term 1 has another election", elected(1), [sends("S2", "RequestVote", 1)]],
    ["terms go back", elected(5), [says("S1", "follower", 0), says("S0", "candidate", 1)]],
    [
      "several nodes begin again",
      elected(1),
      [says("S0", "follower", 0), says("S1", "follower", 0)],
    ],
    ["no line has a term", elected(), [says("S1", "leader")]],
  ])("begins a cluster if %s", (_what, before, after) => {
    const lines = [...before, MEMBERS, ...after];
    expect(framesOf(...lines)).toEqual(lines.map(frameInLine));
  });

  it("begins a cluster after the late messages of the last one", () => {
    const late = sends("S0", "AppendEntries", 4);
    const first = says("S1", "candidate", 1);
    expect(framesOf(...elected(4), MEMBERS, late, first)).toEqual(
      [...elected(4), late, MEMBERS, first].map(frameInLine),
    );
  });
});
