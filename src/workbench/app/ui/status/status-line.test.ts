import { describe, expect, test } from "vitest";
import { INITIAL_STATE } from "#tests/support/app/fake-store.ts";
import { duration, instant } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER, markStale, reduce } from "#viewer/core/cluster/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import { connectionOf } from "./connection.ts";
import { LIVE, fakeSession } from "#tests/support/app/fake-session.ts";
import { type StatusLine, buildStatusLine } from "./status-line.ts";
import type { TimeView, AppState, SourceName } from "../../store/index.ts";

const DOWN = "inactive";
const OPEN: SourceStatus = { type: "open", at: instant(500) };

function after(cluster: Cluster, states: readonly string[], at: number): Cluster {
  const nodes = states.map((state, index) => {
    return { uuid: `${index}`, commonName: `node-${index + 1}`, state };
  });
  return reduce(cluster, { type: "state", nodes }, instant(at));
}

/** Five nodes, of which the first leads, and what becomes of them at 2 s. */
function clusterOf(...states: readonly string[]): Cluster {
  const first = after(EMPTY_CLUSTER, ["leader", "", "", "", ""], 1_000);
  return states.length === 0 ? first : after(first, states, 2_000);
}

function lineAt(now: number, appState: Partial<AppState>, name: SourceName = LIVE): StatusLine {
  const session = { ...fakeSession(() => instant(now), name), liveTime: () => instant(now) };
  const state: AppState = {
    ...INITIAL_STATE,
    timeFormat: "elapsed",
    session,
    status: OPEN,
    openedAt: instant(500),
    lastFrameAt: instant(now),
    lastMessageAt: instant(now),
    usualInterval: duration(1_000),
    ...appState,
  };

  return buildStatusLine(state, instant(now), connectionOf(state, instant(now)));
}

/** What stands in the header, from left to right. */
function written({
  pill,
  age,
  headline,
  since,
  cause,
  sentence,
  warning,
  retry,
}: StatusLine): string {
  const detail = [since, `${cause} ${sentence}`.trim(), warning].filter((part) => part !== "");
  return [pill, age, headline, detail.join(" · "), retry].filter((part) => part !== "").join(" | ");
}

test("of logs, a long silence says that nothing changed", () => {
  const view = { cluster: clusterOf(), lastFrameAt: instant(1_000), lastMessageAt: instant(1_000) };
  const recording = { type: "recording", title: "etcd.log" } as const;
  expect(lineAt(60_000, view, recording).headline).toBe("Last known: node-1 led");
  expect(lineAt(60_000, view, { ...recording, isLogged: true }).headline).toBe("node-1 leads");
});

test("quiet logs are not called normal while some can't be read", () => {
  const quiet = (warning?: string) => {
    const origin = {
      madeBy: "logs" as const,
      kind: "pfsd logs",
      ...(warning !== undefined && { warning }),
    };
    const cluster = { ...clusterOf(), origin };
    return written(lineAt(661_000, { cluster, lastMessageAt: instant(1_000) }));
  };
  expect(quiet()).toContain("That is normal");
  expect(quiet("Can't read a")).toBe("Quiet 11 min | Last known: node-1 led | Can't read a");
});

describe("now", () => {
  test.each([
    ["calm", [], "Live | node-1 leads | 5 of 5 voters up · tolerates 2 failures"],
    [
      "calm, since somebody saw it begin",
      ["", "leader", "", "", ""],
      "Live | node-2 leads | since 00:02 · 5 of 5 voters up · tolerates 2 failures",
    ],
    [
      "at risk",
      ["leader", "", "", DOWN, DOWN],
      "Live | node-1 leads | 3 of 5 voters up · tolerates no more failures",
    ],
    [
      "no leader",
      [DOWN, "candidate", "", "", ""],
      "Live | No leader for 3 s | node-1 went down. node-2 is asking for votes.",
    ],
    [
      "no leader, and nobody knows why",
      ["", "", "", "", ""],
      "Live | No leader for 3 s | 5 of 5 voters up · tolerates 2 failures",
    ],
    [
      "two leaders",
      ["leader", "leader|isolated", "", "", ""],
      "Live | Two leaders: node-1, node-2 | node-2 is cut off and can't commit.",
    ],
    [
      "no majority",
      ["leader", "", DOWN, DOWN, DOWN],
      "Live | No majority for 3 s | 2 of 5 voters up. Nothing can be committed.",
    ],
    [
      "not known",
      ["leader", "", "unreachable", "unreachable", "unreachable"],
      "Live | node-1 claims to lead | No majority in reach · 2 of 5 reachable, 3 not known",
    ],
  ])("%s", (_, states, text) => {
    expect(written(lineAt(5_900, { cluster: clusterOf(...states) }))).toBe(text);
  });

  test.each([
    [[], false, false],
    [["leader", "", "", DOWN, DOWN], false, false],
    [[DOWN, "", "", "", ""], true, true],
    [["leader", "leader", "", "", ""], true, true],
    [["leader", "", DOWN, DOWN, DOWN], true, true],
  ])("%j: the headline is an alarm: %j, and so is the ground: %j", (states, isBad, isAlarm) => {
    const line = lineAt(5_900, { cluster: clusterOf(...states) });
    expect(line).toMatchObject({ isBad, isAlarm });
  });

  test("an election that takes no longer than usual does not tint the header", () => {
    const line = lineAt(3_500, { cluster: clusterOf(DOWN, "", "", "", "") });
    expect(line).toMatchObject({ headline: "No leader for 1 s", isBad: true, isAlarm: false });
  });

  test("says nothing of the leader before the connection that shows it", () => {
    const cluster = clusterOf("", "leader", "", "", "");
    expect(lineAt(5_900, { cluster, openedAt: instant(3_000) }).since).toBe("");
  });
});

describe("the past", () => {
  const time = (playing: boolean): TimeView => ({
    playing,
    speed: 1,
    loop: undefined,
    newMessages: 0,
    from: instant(0),
    connection: connectionOf(INITIAL_STATE, instant(0)),
  });

  test.each([
    [29_000, "24 s ago"],
    [5_400, "Paused"],
    [5_000 + 3 * 3_600_000, "3 h ago"],
  ])("at %i ms, 5 s are %s", (live, pill) => {
    const session = { ...fakeSession(() => instant(5_000)), liveTime: () => instant(live) };
    const cluster = clusterOf(DOWN, "", "", "", "");
    const line = lineAt(5_000, { session, cluster, time: time(false) });
    expect(line).toMatchObject({ pill, tone: "past", isBad: true, isAlarm: false });
    expect(line.headline).toBe("No leader for 3.0 s");
  });

  test("counts whole seconds while it plays", () => {
    const cluster = clusterOf(DOWN, "", "", "", "");
    expect(lineAt(5_000, { cluster, time: time(true) }).headline).toBe("No leader for 3 s");
  });
});

describe("a source that sends nothing", () => {
  const lastReceived = { lastFrameAt: instant(5_000), lastMessageAt: instant(5_000) };
  const offline: SourceStatus = {
    type: "offline",
    at: instant(6_000),
    attempt: 1,
    reason: "refused",
  };

  test.each([
    [
      "for longer than usual",
      { cluster: clusterOf() },
      9_000,
      "No data | 4 s ago | Last known: node-1 led | " +
        "Longer than usual. An election may be under way.",
    ],
    [
      "for long",
      { cluster: clusterOf() },
      25_000,
      "No data | 20 s ago | Last known: node-1 led | host:10100 has stopped sending. | Reconnect",
    ],
    [
      "any more, and does not answer",
      { cluster: clusterOf(), status: offline },
      17_000,
      "No data | 12 s ago | Last known: node-1 led | host:10100 no longer answers. | Reconnect",
    ],
    [
      "and had no leader",
      { cluster: clusterOf(DOWN, "", "", "", ""), status: offline },
      17_000,
      "No data | as of 12 s ago | Last known: no leader for 3 s | " +
        "host:10100 no longer answers. | Reconnect",
    ],
    [
      "and forgot its nodes",
      { cluster: markStale(clusterOf()), status: offline },
      17_000,
      "No data | 12 s ago | Last known: node-1 led | host:10100 no longer answers. | Reconnect",
    ],
    [
      "because it has ended",
      { cluster: clusterOf(), status: { type: "ended", at: instant(6_000) } },
      17_000,
      "Ended | 12 s ago | Last known: node-1 led | host:10100 ended the stream. | Reconnect",
    ],
  ] satisfies [string, Partial<AppState>, number, string][])("%s", (_, view, now, text) => {
    const line = lineAt(now, { ...lastReceived, ...view });
    expect(written(line)).toBe(text);
    expect(line).toMatchObject({ isBad: false, isAlarm: false });
  });

  test.each([
    [
      { type: "connecting", at: instant(0), attempt: 1 },
      "Connecting | No node known yet | Connecting to host:10100.",
    ],
    [
      { type: "connecting", at: instant(0), attempt: 1, isRestoring: true },
      "Restoring | Restoring the past | Restoring what this tab saw before the reload.",
    ],
    [OPEN, "Waiting | No node known yet | Connected to host:10100; waiting for the first message."],
    [
      { type: "offline", at: instant(0), attempt: 1, reason: "refused" },
      "Offline | Not connected | " +
        "No connection to host:10100: is pfsd running with -enable-export? | " +
        "Reconnect",
    ],
    [
      { type: "blocked", at: instant(0), reason: "policy" },
      "Blocked | Not connected | The browser refused to connect to host:10100. | Reconnect",
    ],
  ] satisfies [SourceStatus, string][])("and never has: %j", (status, text) => {
    const never = { lastFrameAt: undefined, lastMessageAt: undefined, usualInterval: undefined };
    expect(written(lineAt(1_000, { ...never, status }))).toBe(text);
  });
});

test.each([
  [{ type: "recording", title: "Three crashes" }, "Recording"],
  [{ type: "simulation", title: "Five nodes" }, "Simulation"],
] satisfies [SourceName, string][])("%j is never called live, nor tints", (name, pill) => {
  const line = lineAt(5_900, { cluster: clusterOf(DOWN, "", "", "", "") }, name);
  expect(line).toMatchObject({ pill, tone: "plain", isBad: true, isAlarm: false });
  expect(line.headline).toBe("No leader for 3 s");
});

test("a retry changes nothing in the header of a page that has never connected", () => {
  const now = instant(1_000);
  const failed: AppState = {
    ...INITIAL_STATE,
    session: fakeSession(() => now, LIVE),
    status: { type: "offline", at: now, attempt: 1, reason: "refused" },
  };
  const retrying: AppState = { ...failed, status: { type: "connecting", at: now, attempt: 2 } };
  const failure = connectionOf(failed, now);
  expect(buildStatusLine(retrying, now, failure)).toEqual(buildStatusLine(failed, now, failure));
});

test("a fault that a test has caused is named as the cause, and raises no alarm", () => {
  const testFaults = [{ at: instant(1_500), cause: "The test has crashed node-1." }];
  const session = { ...fakeSession(() => instant(5_900)), testFaults };
  const line = lineAt(5_900, { session, cluster: clusterOf(DOWN, "candidate", "", "", "") });
  expect(written(line)).toBe("Live | No leader for 3 s | The test has crashed node-1.");
  expect(line).toMatchObject({ isBad: false, isCalm: false, isAlarm: false, outlook: "" });
});

test("only a header above the summary leaves out the candidates", () => {
  const line = lineAt(5_000, { cluster: clusterOf(DOWN, "candidate", "", "", "") });
  expect(line.factsAboveSummary).toEqual(["4 of 5 voters up"]);
  expect(line.facts).toEqual(["node-2 is asking for votes"]);
  expect(line.sentence).toBe("node-2 is asking for votes.");
});
