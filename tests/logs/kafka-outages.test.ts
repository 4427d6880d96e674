/** Kafka's growing timeouts, idle connections and slow exits, in lines written after its source. */
import { describe, expect, it } from "vitest";
import { historyOfLines } from "../support/server/log-samples.ts";

type Line = readonly [second: number, text: string];

const BEGIN = Date.UTC(2026, 2, 10, 10);
const raft = (second: number, text: string): Line => [second, `INFO [RaftManager id=1] ${text}`];
const other = (second: number): Line => [second, "INFO [GroupCoordinator 1]: Stabilized group a"];
const becomes = (second: number, state: string, from = "Unattached(epoch=4)"): Line =>
  raft(second, `Completed transition to ${state} from ${from}`);
const timeout = (second: number, waited: number): Line =>
  raft(
    second,
    "Disconnecting from node 3 due to socket connection setup timeout. " +
      `The timeout value is ${waited * 1_000} ms.`,
  );
const refusals = (from: number): readonly Line[] =>
  [0, 5, 10, 15].map((after) =>
    raft(from + after, "Connection to node 3 (/192.0.2.3:9093) could not be established."),
  );
const start = (second: number): Line =>
  becomes(second, "Unattached(epoch=4, voters=[1, 2, 3])", "null");
const LEADS = [start(0), becomes(1, "Leader(localId=1, epoch=5)")];

function problemsIn(lines: readonly Line[]) {
  const log = lines
    .toSorted(([a], [b]) => a - b)
    .map(([second, text]) => {
      const time = new Date(BEGIN + second * 1_000).toISOString();
      return `[${time.slice(0, 10)} ${time.slice(11, 23).replace(".", ",")}] ${text}`;
    });
  return historyOfLines({ "server.log": log }).diagnosis.problems;
}

/** When each cut began, and whether it lasts. */
function cutsIn(lines: readonly Line[]) {
  return problemsIn(lines)
    .filter(({ kind }) => kind === "unreachable")
    .map(({ from, until }) => [(from - BEGIN) / 1_000, until === undefined]);
}

describe("attempts to connect that time out", () => {
  const TIMEOUTS = [timeout(12, 10), timeout(33, 20), timeout(69, 35), timeout(95, 25)];

  it("are one cut, which lasts while the next attempt may be waiting", () => {
    expect(cutsIn([...LEADS, ...TIMEOUTS, other(130)])).toEqual([[12, true]]);
  });

  it("are over once the next one is overdue, and may begin again", () => {
    expect(cutsIn([...LEADS, ...TIMEOUTS, other(140)])).toEqual([[12, false]]);
    expect(cutsIn([...LEADS, ...TIMEOUTS, timeout(300, 10), timeout(320, 20)])).toEqual([
      [300, true],
      [12, false],
    ]);
  });

  it("last if the limit of the timeout was raised", () => {
    const longer = [timeout(160, 64), timeout(288, 127), other(400)];
    expect(cutsIn([...LEADS, ...TIMEOUTS, ...longer])).toEqual([
      [160, true],
      [12, false],
    ]);
  });

  it("are one cut for a member that is unattached between its pre-votes", () => {
    const rounds = Array.from({ length: 30 }, (_, round) => [
      becomes(4 * round + 0.5, "ProspectiveState(epoch=4)"),
      becomes(4 * round + 2.5, "UnattachedState(epoch=4)", "ProspectiveState(epoch=4)"),
    ]);
    expect(cutsIn([start(0), ...rounds.flat(), ...TIMEOUTS])).toEqual([[12, true]]);
  });
});

describe.each([
  ["with a leader", LEADS],
  ["in an excerpt", []],
])("an idle connection that closes, %s", (_, before) => {
  it.each([100, 3_000])("adds nothing to a failure at second %i", (second) => {
    const lines = [...before, ...refusals(second), other(601)];
    expect(cutsIn(lines)).toHaveLength(1);
    expect(cutsIn([...lines, raft(601, "Node 3 disconnected.")])).toEqual(cutsIn(lines));
  });
});

describe("a fatal line", () => {
  const fatal = (second: number): Line => [
    second,
    "ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)",
  ];

  const stops = (second: number): readonly Line[] => [
    raft(second, "Beginning graceful shutdown"),
    becomes(second + 3, "CandidateState(localId=1, epoch=6)"),
    raft(second + 5, "Graceful shutdown timed out after 5000ms"),
  ];

  const causesIn = (lines: readonly Line[]): readonly string[] =>
    problemsIn(lines).flatMap(({ kind, sentence }) => (kind === "no-majority" ? [] : sentence));

  it.each([54, 59, 60.1, 64, 75])("is a crash with a shutdown at second %d", (second) => {
    const causes = causesIn([start(0), fatal(60), ...stops(second)]);
    expect(causes).toEqual([expect.stringMatching(/^node 1 crashed at 10:01:00/)]);
  });

  it("is counted once for each exit", () => {
    const first: Line = [54, "ERROR Shutdown broker because all log dirs in /a have failed"];
    expect(causesIn([start(0), first, ...stops(54.5), fatal(60)])[0]).toMatch(/^node 1 crashed at/);
    const twice = [0, 70].flatMap((at) => [start(at), fatal(at + 60), ...stops(at + 60.1)]);
    expect(problemsIn(twice)[0]).toMatchObject({ kind: "crash", count: 2 });
  });

  it("is another process's if the member is shut down much later", () => {
    const causes = causesIn([...LEADS, fatal(60), ...stops(600)]);
    expect(causes).toEqual([expect.stringContaining("was shut down")]);
  });
});
