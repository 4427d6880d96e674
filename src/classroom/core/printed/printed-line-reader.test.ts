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

describe("unknown keys and roles", () => {
  const TEST = '{"test":"T","members":["S0","S1","S2"]}';

  function notesOf(...lines: readonly string[]): readonly string[] {
    const reader = new PrintedLineReader();
    for (const line of lines) reader.read(line);
    return [...reader.notes];
  }

  it.each(['"seed":7', '"test":"T","node":"S1","term":2'])(
    "a running test may fail with %s",
    (more) => {
      const lines = [TEST, `12:00:00 {"failed":"no agreement","ts":900,${more}}`];
      expect(framesOf(...lines)).toEqual(framesOf(TEST, '{"failed":"no agreement","ts":900}'));
      expect(notesOf(...lines)).toEqual([]);
    },
  );

  it.each([
    [[TEST], '{"failed":"dial","level":"warn"}', "failed", "level"],
    [[TEST], '{"msg":"sent","failed":"S2"}', "failed", "msg"],
    [[TEST], '{"failed":3,"sent":9}', "failed", "sent"],
    [[MEMBERS], '{"failed":"no agreement","seed":7}', "failed", "seed"],
    [[TEST, '{"passed":true}'], '{"failed":"late","seed":7}', "failed", "seed"],
    [[TEST], '{"passed":true,"seed":7}', "passed", "seed"],
    [[], '{"test":"T","members":["S1"],"seed":7}', "test", "seed"],
  ])("after %j, %s is skipped, and the key is named", (before, line, mark, key) => {
    expect(framesOf(...before, line)).toEqual(framesOf(...before));
    expect(notesOf(...before, line)).toEqual([
      `A line with "${mark}" was skipped, because it also has the key "${key}".`,
    ]);
  });

  it("a message that has failed is no verdict", () => {
    const sent = '{"from":"S0","to":"S1","kind":"heartbeat","failed":"timeout"}';
    expect(framesOf(TEST, sent).at(-1)).toContain('"details":"heartbeat"');
  });

  it("an unknown role is named once", () => {
    const roles = ["Role.LEADER", "Role.LEADER", "Leader", "learner", "down", "pre-candidate"];
    expect(notesOf(MEMBERS, ...roles.map((role) => says("S1", role, 1)))).toEqual([
      'The role "Role.LEADER" is unknown. Write follower, candidate, leader, learner or down.',
    ]);
  });
});
