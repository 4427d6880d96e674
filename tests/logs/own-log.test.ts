/** What a member's own log adds beside Raft's events: later files, stack traces, announcements. */
import { describe, expect, it } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { historyEnd, historyOf, readLogs } from "#diagnosis/core/logs/index.ts";

type Files = Record<string, readonly string[]>;

async function told(files: Files) {
  const texts = Object.entries(files).map(([name, lines]) => ({
    name,
    parts: (async function* () {
      yield new TextEncoder().encode(`${lines.join("\n")}\n`);
    })(),
  }));
  const { logs } = await readLogs({ texts, notes: [] }, 2026);
  const history = historyOf(logs);
  const { status, problems } = answerOf(reportOfLogs(history, logs));
  return { history, status, problems, end: clock(historyEnd(history)) };
}

const clock = (at: number): string => new Date(at).toISOString().slice(11, 19);
const kafka = (time: string, text: string): string => `[2026-03-03 ${time},000] ${text}`;
const becomes = (time: string, state: string, from: string): string =>
  kafka(time, `INFO [RaftManager id=4] Completed transition to ${state} from ${from}`);
const WINS = [
  becomes("08:10:01", "Unattached(epoch=0, voters=[4])", "null"),
  becomes("08:10:02", "Leader(localId=4, epoch=1)", "Unattached(epoch=0, voters=[4])"),
];
const routine = (time: string): string =>
  kafka(time, "INFO [SnapshotEmitter id=4] Successfully wrote snapshot 7200-1");

describe("a later file without a Raft event", () => {
  it.each([
    ["server.log.2026-03-03-08", "server.log.2026-03-03-09", "server.log"],
    ["a/server.log.2", "a/server.log.1", "a/server.log"],
    ["server-20260303T08.log", "server-20260303T09.log", "server.log"],
  ])("continues %s", async (first, second, last) => {
    const { end, history } = await told({
      [last]: [routine("13:10:03")],
      [first]: WINS,
      [second]: [routine("09:10:03")],
    });
    expect([end, history.unusedFiles]).toEqual(["13:10:03", []]);
  });

  it("counts among so many other files that most are only searched", async () => {
    const others = Array.from(
      { length: 40 },
      (_, at) => [`gc-${at}.log`, [routine("23:00:00")]] as const,
    );
    const long = [...Array.from({ length: 200 }, () => routine("12:00:00")), routine("13:10:03")];
    const files = { ...Object.fromEntries(others), "server.log": long, "server.log.1": WINS };
    expect((await told(files)).end).toBe("13:10:03");
  });

  it.each([
    ["of another name", "cleaner.log", [routine("13:10:03")]],
    ["in another folder", "b/server.log", [routine("13:10:03")]],
    ["that overlaps the log", "server.log", [routine("08:10:01"), routine("13:10:03")]],
  ])("%s is left out", async (_, name, lines) => {
    const { end, history } = await told({
      "server.log.1": [...WINS, routine("08:30:00")],
      [name]: lines,
    });
    expect([end, history.unusedFiles]).toEqual(["08:30:00", [name]]);
  });

  it("has the member's last line, which may announce an exit or outlive one", async () => {
    const exit = (time: string): string => kafka(time, "INFO Got SIGTERM");
    const stateOf = async (before: string, last: string) =>
      (await told({ "server.log.1": [...WINS, before], "server.log": [last] })).status.state;
    expect(await stateOf(exit("08:30:00"), routine("13:10:03"))).toBe("healthy");
    expect(await stateOf(routine("08:30:00"), exit("13:10:03"))).toBe("unknown");
  });
});

describe("a Java crash", () => {
  const FATAL = kafka("08:10:03", "ERROR Encountered fatal fault: caught exception (a.b.Handler)");
  const THROWN = ["java.lang.RuntimeException: Received a fatal error", "\tat a.b.C.d(C.java:68)"];
  const CAUSES = [
    "Caused by: java.lang.RuntimeException: Unable to start acceptor",
    "\tat a.b.C.e(C.java:530)",
    "Caused by: java.net.BindException: Address already in use",
    "\t... 3 more",
  ];
  const LATER = [kafka("08:10:03", "WARN Closing failed"), "java.io.IOException: Broken pipe"];
  const STAMP = "2026-03-03T08:10:03.000Z";

  it.each([
    ["plain", (line: string) => line],
    ["with a pod's prefix", (line: string) => `[pod/kafka-4/kafka] ${line}`],
    ["in a container's log", (line: string) => `${STAMP} stdout F ${line}`],
    ["in Docker's JSON", (line: string) => JSON.stringify({ log: `${line}\n`, time: STAMP })],
    ["in the journal", (line: string) => `Mar 03 08:10:03 host kafka[7]: ${line}`],
  ])("is quoted with its last cause, %s", async (_, wrap) => {
    const lines = [...WINS, FATAL, ...THROWN, ...CAUSES, ...LATER];
    const { problems } = await told({ "server.log": lines.map(wrap) });
    expect(problems).toMatchObject([{ kind: "crash" }]);
    expect(JSON.stringify(problems)).toContain('\\"BindException: Address already in use\\"');
    expect(JSON.stringify(problems)).toContain("see which process has the port");
  });

  it.each([
    [THROWN, /RuntimeException: Received a fatal error.*read the stack trace below/],
    [[], /Encountered fatal fault: caught exception\\".*read the lines before/],
  ])("without a cause is quoted by what it has", async (trace, words) => {
    const { problems } = await told({ "server.log": [...WINS, FATAL, ...trace, ...LATER] });
    expect(JSON.stringify(problems)).toMatch(words);
    expect(JSON.stringify(problems[0])).not.toContain("Broken pipe");
  });
});

describe("a member that had not joined", () => {
  const consul = (time: string, text: string): string => `2016/02/09 ${time} [INFO] ${text}`;
  const enters = (time: string, host: number, role: string): string =>
    consul(time, `raft: Node at 192.0.2.${host}:8300 [${role}] entering ${role} state`);
  const ALONE = [
    enters("07:02:10", 1, "Follower"),
    consul("07:02:11", "raft: EnableSingleNode disabled, and no known peers. Aborting election."),
  ];
  const wins = (time: string): string[] => [
    enters(time, 2, "Candidate"),
    enters(time, 2, "Leader"),
  ];

  async function joinedAt(east: readonly string[], west: readonly string[]) {
    const { history } = await told({ "east.log": east, "west.log": west });
    return history.conditions.map(({ until }) => clock(until));
  }

  it.each([
    ["ahead", "08:42:51", "07:05:31"],
    ["behind", "05:05:30", "07:05:31"],
    ["a little behind", "07:04:00", "07:05:31"],
    ["right", "07:05:30", "07:05:30"],
  ])("joins by its own log if the winner's clock is %s", async (_, won, joined) => {
    const east = [...ALONE, consul("07:05:31", "consul: New leader elected: west")];
    expect(await joinedAt(east, wins(won))).toEqual([joined]);
  });

  it("doesn't wait for its own win if its log announces no leaders", async () => {
    const east = [...ALONE, consul("09:00:00", "raft: Election won. Tally: 2")];
    expect(await joinedAt(east, wins("07:05:30"))).toEqual(["07:05:30"]);
  });
});
