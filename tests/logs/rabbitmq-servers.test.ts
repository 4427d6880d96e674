/** RabbitMQ logs neither a lost majority, nor whether its nodes share their metadata store. */
import { describe, expect, test } from "vitest";
import { answerOf, reportOfLogs } from "#diagnosis/core/answer/index.ts";
import { historyOf, wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { type LogLines, readLines, sampleLogs } from "../support/server/log-samples.ts";

function answerIn(logs: LogLines) {
  const read = readLines(logs);
  const answer = answerOf(reportOfLogs(wholeHistoryOf(read), read));
  const outages = answer.problems.filter(({ kind }) => kind === "no-majority");
  return { ...answer, ...answer.status, outages, servers: answer.members.map(({ name }) => name) };
}

/** A written line. Each node's name is one letter, and `writers` has one for each log. */
type Line = readonly [second: number, writers: string, text: string];

const STORE = "RabbitMQ metadata store";
const QUEUE = "queue 'orders' in vhost '/'";
const LOST = "One queue has probably lost its majority";
const LED = "The one queue that Raftglass found has a leader";

const wins = (second: number, node: string, group: string, term = 1): Line => [
  second,
  node,
  `${group}: candidate -> leader in term: ${term} machine version: 1`,
];
const follow = (second: number, nodes: string, group: string, leader: string, term = 1): Line => [
  second,
  nodes,
  `${group}: detected a new leader {id,rabbit@${leader}} in term ${term}`,
];
const boots = (second: number, node: string): readonly Line[] => [
  [second, node, " Starting RabbitMQ 3.13.7 on Erlang 26.2.5 [jit]"],
  [second, node, ` node           : rabbit@${node}`],
];
/** The nodes start one after the other, and each elects itself in its own store. */
const start = (nodes: string): readonly Line[] =>
  nodes.split("").flatMap((node, place) => [wins(place, node, STORE), ...boots(place + 5, node)]);
const meet = (second: number, nodes: string): readonly Line[] =>
  nodes
    .split("")
    .map((node) => [second, nodes.replace(node, ""), `rabbit on node rabbit@${node} up`]);
const joinKhepri = (second: number, nodes: string, seed: string): readonly Line[] => [
  wins(second, nodes, STORE, 2),
  wins(second + 1, nodes, STORE),
  follow(second + 2, nodes, STORE, seed),
];
/** Declares the queue, which the first of the nodes leads. */
const declare = (second: number, nodes: string): readonly Line[] => [
  wins(second, nodes.charAt(0), QUEUE),
  follow(second, nodes.slice(1), QUEUE, nodes.charAt(0)),
];
const lose = (second: number, nodes: string, peer: string): Line => [
  second,
  nodes,
  `node rabbit@${peer} down: connection_closed`,
];
const forget = (second: number, node: string): readonly Line[] => [
  [second, "a", `${QUEUE}: removing member (replica) on node rabbit@${node}`],
  [second + 6, "a", `Asked to remove all stream replicas from node rabbit@${node}`],
];
const refuse = (second: number, nodes: string, peer: string): Line => [
  second,
  nodes,
  `** Connection attempt from node rabbit@${peer} rejected. Invalid challenge reply. **`,
];
const withMnesia = (nodes: string): readonly Line[] => [...start(nodes), ...meet(40, nodes)];
const withKhepri = (nodes: string): readonly Line[] => [
  ...start(nodes),
  ...joinKhepri(20, nodes.replace("a", ""), "a"),
  ...meet(40, nodes),
];

function logsOf(nodes: string, lines: readonly Line[]): LogLines {
  const written = ([second, , text]: Line): string =>
    `${new Date(Date.UTC(2026, 2, 10, 9) + 1_000 * second).toISOString()} [info] <0.9.0> ${text}`;
  const sorted = lines.toSorted(([a], [b]) => a - b);
  const logOf = (node: string) => sorted.filter(([, by]) => by.includes(node)).map(written);
  return Object.fromEntries(nodes.split("").map((node) => [`rabbit@${node}.log`, logOf(node)]));
}

describe.each([
  ["Mnesia", withMnesia],
  ["Khepri", withKhepri],
])("with %s", (_, form) => {
  const three = [...form("abc"), ...declare(60, "abc")];
  const killed = [...three, lose(100, "ac", "b"), lose(200, "a", "c")];
  const five = [...form("abcde"), ...declare(60, "abc")];

  test.each(["abc", "acb", "bac", "bca", "cab", "cba"])("a start as %s is healthy", (order) => {
    const answer = answerIn(logsOf("abc", [...form(order), ...declare(60, "cab")]));
    expect(answer.state).toBe("healthy");
    expect(answer.servers).toEqual(["rabbit@a", "rabbit@b", "rabbit@c"]);
  });

  test("a leader whose followers were both killed has lost its majority", () => {
    expect(answerIn(logsOf("abc", killed)).headline).toBe(LOST);
    expect(answerIn(logsOf("abc", [...killed, [900, "a", "compacting"]])).headline).toBe(LOST);
  });

  test("the outage is listed once a follower is back", () => {
    const back = [...boots(500, "c"), follow(505, "c", QUEUE, "a"), ...meet(506, "ac")];
    const answer = answerIn(logsOf("abc", [...killed, ...back]));
    expect(answer.headline).toBe(LED);
    expect(answer.outages.map(({ sentence }) => sentence).join()).toMatch(
      /from 09:03:20 to 09:08:26.* 1 queue\.$/,
    );
  });

  test("a leader's log alone doesn't show that the others are down", () => {
    const answer = answerIn(logsOf("a", [...three, lose(100, "a", "b"), lose(100, "a", "c")]));
    expect(answer.headline).toBe(LED);
    expect(answer.outages).toEqual([]);
  });

  test("a leader that is cut off is replaced", () => {
    const cut = [lose(100, "a", "b"), lose(100, "a", "c"), lose(100, "bc", "a")];
    if (form === withKhepri) cut.push(wins(102, "b", STORE, 2), follow(102, "c", STORE, "b", 2));
    const elected = [wins(102, "b", QUEUE, 2), follow(102, "c", QUEUE, "b", 2)];
    const answer = answerIn(logsOf("abc", [...three, ...cut, ...elected, [130, "abc", "idle"]]));
    expect(answer.leaders).toEqual(["rabbit@b"]);
    expect(answer.problems.flatMap(({ members }) => members)).toEqual(["rabbit@a"]);
    expect(answer.outages).toEqual([]);
  });

  test.each(["abcde", "ade"])("five nodes may lose two without a replica, in logs %s", (nodes) => {
    const answer = answerIn(
      logsOf(nodes, [...five, lose(100, "abce", "d"), lose(200, "abc", "e")]),
    );
    expect(answer.headline).toBe(LED);
    expect(answer.outages).toEqual([]);
  });

  test("a queue loses its majority only with its own replicas", () => {
    const lines = [...five, lose(100, "abce", "d"), lose(200, "abc", "e"), lose(300, "ab", "c")];
    const answer = answerIn(logsOf("abcde", lines));
    expect(answer.headline).toBe(LED);
    expect(answer.outages).toHaveLength(form === withKhepri ? 1 : 0);
    expect(answerIn(logsOf("abcde", [...lines, lose(400, "a", "b")])).headline).toBe(LOST);
  });

  test("a node that is forgotten and joins again counts again", () => {
    const again = [...boots(200, "b"), ...meet(210, "abc"), follow(220, "b", QUEUE, "a")];
    const lines = [...three, lose(100, "ac", "b"), ...forget(120, "b"), ...again];
    const answer = answerIn(logsOf("abc", [...lines, lose(300, "ac", "b"), lose(400, "a", "c")]));
    expect(answer.headline).toBe(LOST);
  });

  test("forgetting dead nodes mends nothing if their replicas can't be removed", () => {
    const failed = (second: number, node: string): Line => [
      second,
      "a",
      `${QUEUE}: failed to remove member (replica) on node rabbit@${node}, error: timeout`,
    ];
    const tried = [...forget(300, "b"), failed(305, "b"), ...forget(320, "c"), failed(325, "c")];
    expect(answerIn(logsOf("abc", [...killed, ...tried])).headline).toBe(LOST);
  });

  test("a broken link between two followers costs no majority", () => {
    const cut: Line[] = [
      [100, "b", "node rabbit@c down: net_tick_timeout"],
      [101, "c", "node rabbit@b down: net_tick_timeout"],
      [200, "abc", "compacting"],
    ];
    for (const more of [[], meet(160, "bc")]) {
      const answer = answerIn(logsOf("abc", [...three, ...cut, ...more]));
      expect(answer.headline).toBe(LED);
      expect(answer.outages).toEqual([]);
    }
  });

  test.each([
    ["abc", ["rabbit@b"]],
    ["a", []],
  ])("the survivor isn't blamed for a returning node's cookie, in logs %s", (nodes, blamed) => {
    const back = [...boots(300, "b"), refuse(301, "a", "b"), refuse(320, "a", "b")];
    const { problems } = answerIn(logsOf(nodes, [...killed, ...back]));
    const refused = problems.filter(({ kind }) => kind === "not-joined");
    expect(refused.map(({ members }) => members)).toEqual([blamed]);
  });

  test("shutting all nodes down is no outage", () => {
    const stop = (second: number, node: string): Line => [second, node, "SIGTERM received"];
    const lines = [...three, stop(100, "b"), stop(105, "c"), stop(110, "a")];
    expect(answerIn(logsOf("abc", lines)).outages).toEqual([]);
  });

  test.each([-1, 0.5, 3])("a node that starts at %d s and never joins is not healthy", (second) => {
    const outsider: Line[] = [wins(second, "c", STORE), ...boots(8, "c"), [60, "c", "compacting"]];
    const answer = answerIn(logsOf("abc", [...form("ba"), ...outsider, ...declare(60, "ab")]));
    expect(answer.state).toBe("unknown");
  });
});

test("nodes that never joined are not a healthy cluster", () => {
  const tried: Line = [20, "a", "node rabbit@b up"];
  const lines = [...start("abc"), tried, wins(60, "abc", QUEUE)];
  expect(answerIn(logsOf("abc", lines)).state).toBe("unknown");
});

test("a node that restarts with Mnesia is no new member, and its store is not drawn", () => {
  const restart = [lose(100, "ab", "c"), wins(120, "c", STORE, 2), ...boots(135, "c")];
  const back = [follow(140, "c", QUEUE, "a"), ...meet(141, "abc")];
  const logs = logsOf("abc", [...withMnesia("abc"), ...declare(60, "abc"), ...restart, ...back]);
  const answer = answerIn(logs);
  expect(answer.state).toBe("healthy");
  expect(JSON.stringify(answer.history)).not.toMatch(/metadata|new member/i);
  expect(answer.notes.join()).not.toContain("No log covers");
  expect(historyOf(readLines(logs)).group).toBe("orders in /");
});

test.each(["a", "b", "c"])("%s leads the metadata once Khepri is enabled", (seed) => {
  const enabled = joinKhepri(600, "abc".replace(seed, ""), seed);
  const lines: Line[] = [...withMnesia("abc"), ...declare(60, "abc"), ...enabled];
  const answer = answerIn(logsOf("abc", [...lines, [603, "abc", "migration finished"]]));
  expect(answer.state).toBe("healthy");
  expect(answer.members.find(({ state }) => state === "metadata leader")?.name).toBe(
    `rabbit@${seed}`,
  );
});

test("nodes that run no Raft group lack neither a leader nor a majority", () => {
  const losses = [lose(100, "ac", "b"), lose(200, "a", "c")];
  const beforeKhepri = withMnesia("abc").filter(([, , text]) => !text.includes(STORE));
  for (const lines of [withMnesia("abc"), beforeKhepri]) {
    const answer = answerIn(logsOf("abc", [...lines, ...losses]));
    expect(answer.problems.flatMap(({ members }) => members)).toEqual(["rabbit@b", "rabbit@c"]);
    expect(answer.outages).toEqual([]);
  }
  expect(answerIn(logsOf("abc", [...withMnesia("abc"), ...losses])).state).toBe("unknown");
});

test("a queue that was shrunk to one replica outlasts the other nodes", () => {
  const shrunk = [...forget(70, "b"), ...forget(80, "c")].filter(([, , it]) => it.includes(QUEUE));
  const lines = [...withMnesia("abc"), ...declare(60, "abc"), ...shrunk];
  const answer = answerIn(logsOf("abc", [...lines, lose(100, "ac", "b"), lose(200, "a", "c")]));
  expect(answer.headline).toBe(LED);
  expect(answer.outages).toEqual([]);
});

test("a connection that no boot follows ends the outage only if Mnesia finds the peer running", () => {
  const cut = [lose(100, "a", "b"), lose(100, "a", "c")];
  const mended: Line[] = [
    [200, "a", "node rabbit@b up"],
    [200, "a", "node rabbit@c up"],
    [900, "a", "compacting"],
  ];
  const lines = [...withMnesia("abc"), ...declare(60, "abc"), ...cut, ...mended];
  const awayIn = (all: readonly Line[]) =>
    answerIn(logsOf("abc", all)).problems.flatMap(({ until, members }) => (until ? [] : members));
  expect(awayIn(lines)).toEqual(["rabbit@b", "rabbit@c"]);

  const found = ["b", "c"].map((peer): Line => [
    200.1,
    "a",
    "Mnesia(rabbit@a): ** ERROR ** mnesia_event got " +
      `{inconsistent_database, running_partitioned_network, rabbit@${peer}}`,
  ]);
  expect(awayIn([...lines, ...found])).toEqual([]);
});

test("a node that is lost during its boot has been down all along", () => {
  const boot: Line[] = [lose(100, "ac", "b"), [200, "ac", "node rabbit@b up"]];
  const lines = [...withMnesia("abc"), ...declare(60, "abc"), ...boot];
  const [booting] = answerIn(logsOf("abc", lines)).problems;
  const { problems } = answerIn(logsOf("abc", [...lines, lose(210, "ac", "b")]));
  expect(booting?.sentence).toContain("may still be starting");
  expect(problems).toMatchObject([{ from: booting?.from, members: ["rabbit@b"] }]);
  expect(problems[0]?.sentence).toContain("its log ends");
});

test.each([
  ["c", "unknown"],
  ["ac", "healthy"],
])("if a queue's new leader is logged by %s, the state is %s", (followers, state) => {
  const first = [...withMnesia("abc"), ...declare(60, "abc")].filter(
    ([, , it]) => !it.includes(STORE),
  );
  const second = [wins(100, "b", QUEUE, 2), follow(100, followers, QUEUE, "b", 2)];
  expect(answerIn(logsOf("abc", [...first, ...second])).state).toBe(state);
});

test("a newcomer with another cookie hasn't joined", () => {
  const lines = [...withMnesia("ab"), ...declare(60, "ab"), refuse(100, "a", "c")];
  const answer = answerIn(logsOf("ab", [...lines, refuse(100, "a", "d"), refuse(120, "a", "c")]));
  expect(answer.problems.flatMap(({ members }) => members)).toEqual(["rabbit@c", "rabbit@d"]);
});

test("of two nodes that refuse each other, neither is blamed for its cookie", () => {
  const cut = [lose(100, "a", "b"), lose(100, "b", "a")];
  const refusals = [101, 120].flatMap((at) => [refuse(at, "a", "b"), refuse(at, "b", "a")]);
  const lines = [...withMnesia("ab"), ...declare(60, "ab"), ...cut, ...refusals];
  const refused = answerIn(logsOf("ab", lines)).problems.filter((it) => it.kind === "not-joined");
  expect(refused.map(({ members }) => members)).toEqual([[]]);
});

describe("removing a node", () => {
  const cluster = [...withKhepri("abc"), ...declare(60, "abc")];
  const dead = [...cluster, lose(100, "ab", "c"), [900, "ab", "compacting"] as const];
  const CLUSTER = "Removing node rabbit@c from cluster";
  const QUEUES = "Asked to remove all quorum queue replicas from node rabbit@c";
  const REPLICA = `${QUEUE}: removing member (replica) on node rabbit@c`;
  const STREAMS = "Asked to remove all stream replicas from node rabbit@c";
  const DONE = "Will remove all queues from node rabbit@c. The node is likely being removed.";
  const FAILED =
    'Failed to remove remote down node rabbit@c from Khepri cluster "a" due to timeout';
  const KEPT = `${QUEUE}: failed to remove member (replica) on node rabbit@c within 15 seconds`;

  const steps = (second: number, ...texts: readonly string[]): readonly Line[] =>
    texts.map((text, place) => [second + place, "a", text]);

  function outcomeOf(lines: readonly Line[]) {
    const { problems, history } = answerIn(logsOf("abc", lines));
    return {
      isRemoved: JSON.stringify(history).includes("was removed"),
      isMissed: problems.some(({ until }) => until === undefined),
    };
  }

  test.each([
    ["3.8 to 3.10", [CLUSTER, REPLICA]],
    ["3.12, or peer discovery", [CLUSTER, QUEUES, REPLICA]],
    ["3.13 with Khepri", [QUEUES, REPLICA, STREAMS]],
    ["3.13 with Khepri and no queue there", [QUEUES, STREAMS]],
    ["4.0 and 4.1", [DONE.replace("all", "all classic")]],
    ["4.2.5", [DONE, QUEUES, STREAMS]],
    ["4.2.6", [QUEUES, STREAMS, DONE]],
    ["a second attempt", [QUEUES, STREAMS, FAILED, QUEUES, STREAMS, DONE]],
    ["a success whose repeat fails", [CLUSTER, DONE, QUEUES, REPLICA, STREAMS, CLUSTER, FAILED]],
    ["two steps whose repeat fails", [QUEUES, STREAMS, QUEUES, STREAMS, FAILED]],
  ])("is read in the lines of %s", (_, texts) => {
    const outcome = outcomeOf([...dead, ...steps(200, ...texts)]);
    expect(outcome).toEqual({ isRemoved: true, isMissed: false });
  });

  test.each<readonly [string, readonly Line[]]>([
    ["only streams are moved", steps(200, STREAMS)],
    ["only queues are moved", steps(200, QUEUES, REPLICA)],
    ["it is only attempted", steps(200, CLUSTER)],
    ["queues are moved after an attempt", [...steps(200, CLUSTER), ...steps(205, QUEUES, REPLICA)]],
    ["streams are moved long after queues", [...steps(200, QUEUES), ...steps(260, STREAMS)]],
    ["another log moves the queues", [[200, "b", QUEUES], ...steps(201, STREAMS)]],
    ["another node's queues are moved", steps(200, QUEUES.replace("@c", "@b"), STREAMS)],
    ["the member list can't be changed", steps(200, QUEUES, STREAMS, FAILED)],
    ["the last of three steps fails", steps(200, QUEUES, STREAMS, CLUSTER, FAILED)],
    ["two attempts fail", steps(200, QUEUES, STREAMS, FAILED, QUEUES, STREAMS, FAILED)],
    ["a replica's removal times out", steps(200, QUEUES, REPLICA, KEPT, STREAMS)],
  ])("hides no dead node if %s", (_, lines) => {
    expect(outcomeOf([...dead, ...lines])).toEqual({ isRemoved: false, isMissed: true });
  });

  test("may wait for a slow queue", () => {
    const lines = [...dead, ...steps(200, QUEUES, REPLICA), ...steps(216, STREAMS)];
    expect(outcomeOf(lines)).toEqual({ isRemoved: true, isMissed: false });
  });

  test("is read if the node died while the forgetting one was down", () => {
    const lines = [...cluster, ...boots(150, "a"), ...steps(200, CLUSTER, QUEUES, REPLICA)];
    expect(outcomeOf(lines).isRemoved).toBe(true);
  });

  test("is not what both kinds of shrinking do to a running node", () => {
    const lines = [...cluster, ...steps(200, QUEUES, REPLICA, STREAMS)];
    expect(outcomeOf(lines)).toEqual({ isRemoved: false, isMissed: false });
  });

  test("is undone by a failure in the answer for one group too", () => {
    const read = readLines(logsOf("abc", [...dead, ...steps(200, QUEUES, STREAMS, FAILED)]));
    expect(historyOf(read, STORE).events.map(({ type }) => type)).not.toContain("removed");
  });
});

describe.each([
  ["Mnesia", withMnesia],
  ["Khepri", withKhepri],
])("a peer's stop_app with %s", (_, form) => {
  const cluster = [...form("abc"), ...declare(60, "abc"), [900, "ab", "compacting"] as const];
  const says = (second: number, nodes: string, text: string): Line => [second, nodes, text];
  const down = (second: number, nodes: string, peer = "c"): Line =>
    says(second, nodes, `rabbit on node rabbit@${peer} down`);
  const up = (second: number, nodes: string): Line =>
    says(second, nodes, "rabbit on node rabbit@c up");

  const answerTo = (nodes: string, ...lines: readonly Line[]) =>
    answerIn(logsOf(nodes, [...cluster, ...lines]));
  const sentencesOf = (nodes: string, ...lines: readonly Line[]) =>
    answerTo(nodes, ...lines).problems.map(({ sentence }) => sentence);

  test("costs its vote", () => {
    expect(answerTo("ab", down(100, "ab"))).toMatchObject({
      state: "degraded",
      problems: [{ sentence: "rabbit@c has been down since 09:01:40." }],
    });
  });

  test.each(["a", "ab"])("ends when it is up again, in logs %s", (nodes) => {
    expect(sentencesOf(nodes, down(100, "ab"), up(120, "ab"))).toEqual([
      "rabbit@c was down from 09:01:40 to 09:02:00.",
    ]);
  });

  test("ends when it leads, if its return is not in the lines", () => {
    const [sentence] = sentencesOf("ab", down(100, "ab"), follow(200, "ab", STORE, "c", 2));
    expect(sentence).toContain("rabbit@c was down from 09:01:40 to 09:03:20.");
  });

  test("is one problem with the exit of its process", () => {
    expect(sentencesOf("ab", down(100, "ab"), lose(200, "ab", "c"))).toEqual([
      "rabbit@c has been down since 09:01:40.",
    ]);
  });

  test("outlasts an announcement that is taken back at once", () => {
    expect(sentencesOf("ab", down(100, "ab"), up(200, "ab"), down(200.01, "ab"))).toEqual([
      "rabbit@c has been down since 09:01:40.",
    ]);
  });

  test("is only a caveat while a missing log may show its removal", () => {
    const { problems, sentence } = answerTo("a", down(100, "a"));
    expect(problems).toEqual([]);
    expect(sentence).toContain("rabbit@c has stopped: add the other logs");
  });

  test("is only a caveat in logs that show no peer coming up", () => {
    const lines = [...cluster, down(100, "ab")].filter(([, , text]) => !text.endsWith(" up"));
    const { problems, sentence } = answerIn(logsOf("ab", lines));
    expect(problems).toEqual([]);
    expect(sentence).toContain("rabbit@c has stopped: add the other logs");
  });

  test("is over once it is forgotten", () => {
    const { problems, sentence } = answerTo("a", down(100, "a"), ...forget(120, "c"));
    expect(problems.filter(({ until }) => until === undefined)).toEqual([]);
    expect(sentence).not.toContain("has stopped");
  });

  test("is told from one log if both peers have stopped", () => {
    const { problems } = answerTo("a", down(100, "a"), down(200, "a", "b"));
    expect(problems.flatMap(({ members }) => members)).toEqual(["rabbit@c", "rabbit@b"]);
  });

  test("is not believed against the peer's own log", () => {
    expect(sentencesOf("abc", down(100, "ab"), says(300, "c", "compacting"))).toEqual([]);
  });

  test.each([
    ["connection_closed", 100.1],
    ["net_tick_timeout", 100.1],
    ["net_tick_timeout", 140],
  ])("is not read into a loss by %s at %d s", (reason, second) => {
    const loss = says(second, "ab", `node rabbit@c down: ${reason}`);
    for (const nodes of ["a", "ab", "abc"]) {
      expect(sentencesOf(nodes, down(100, "ab"), loss)).toEqual(sentencesOf(nodes, loss));
    }
  });

  test("is not read into the boot of a peer", () => {
    const boot = [lose(100, "ab", "c"), says(200, "ab", "node rabbit@c up")];
    const takenBack = [up(200, "ab"), down(200.01, "ab")];
    expect(sentencesOf("ab", ...boot, ...takenBack, up(230, "ab"))).toEqual(
      sentencesOf("ab", ...boot, up(230, "ab")),
    );
    expect(sentencesOf("ab", ...boot, ...takenBack).join()).toContain(
      "no line says that its server is up",
    );
  });
});

describe("one node's log", () => {
  const waits: Line = [7, "a", "Waiting for Mnesia tables for 30000 ms, 9 retries left"];
  const migrates: Line = [6, "a", "Feature flags: `khepri_db`: starting migration of 20 tables"];

  const hasMetadata = (...lines: readonly Line[]): boolean =>
    answerIn(logsOf("a", [...start("a"), ...declare(60, "a"), ...lines])).sentence.includes(
      "metadata",
    );

  test("has no metadata group if the node started with Mnesia", () => {
    expect(hasMetadata(waits)).toBe(false);
  });

  test.each([
    ["no queue", []],
    ["a queue", declare(60, "a")],
  ])("says that writes fail during an alarm, with %s", (_, queue) => {
    const alarm: Line = [100, "a", "disk resource limit alarm set on node rabbit@a."];
    const { state, sentence } = answerIn(logsOf("a", [...start("a"), waits, ...queue, alarm]));
    expect(state).toBe("no-writes");
    expect(sentence).toContain("writes fail");
  });

  test("has one if the node only waited for Mnesia in order to move to Khepri", () => {
    expect(hasMetadata(migrates, waits)).toBe(true);
  });

  test("has one if the node then joins a shared store, or restarts without Mnesia", () => {
    expect(hasMetadata(waits, follow(100, "a", STORE, "b"))).toBe(true);
    expect(hasMetadata(waits, wins(199, "a", STORE, 2), ...boots(200, "a"))).toBe(true);
  });
});

describe("a follower that asks for entries", () => {
  const asks = (second: number): readonly Line[] => [
    [second, "c", `${STORE}: follower did not have entry at 95 in 1. Requesting {id,rabbit@a}`],
    follow(second + 0.1, "c", STORE, "a"),
  ];

  const restarts = (second: number): readonly Line[] => [
    [second - 15, "c", "SIGTERM received"],
    ...asks(second),
    ...boots(second + 1, "c"),
  ];

  const kindsIn = (lines: readonly Line[]) =>
    answerIn(logsOf("abc", [...withKhepri("abc"), ...lines])).problems.map(({ kind }) => kind);

  test("is not behind if it does so once at each start", () => {
    expect(kindsIn([...restarts(100), ...restarts(200)])).not.toContain("behind");
  });

  test("is behind if it goes on asking", () => {
    expect(kindsIn([...restarts(100), ...asks(130), ...restarts(200)])).toContain("behind");
  });
});

describe("real servers", () => {
  const KILLED = { "3.13": "outages/rabbitmq-3.13-killed", "4.2": "outages/rabbitmq-4.2-killed" };
  const COOKIE = "rabbitmq-changes/4.2-cookie";

  /** The answer at a time of day, from the logs of the nodes with these numbers. */
  function answerAt(folder: string, time: string, nodes = "123") {
    const logs = Object.entries(sampleLogs(folder))
      .filter(([file]) => nodes.includes(file.charAt(1)))
      .map(([file, lines]) => [file, lines.filter((line) => line.slice(11, 19) < time)] as const);
    const answer = answerIn(Object.fromEntries(logs));
    const ongoing = answer.problems.filter(({ until }) => until === undefined);
    return { ...answer, ongoing, blamed: ongoing.flatMap(({ members }) => members) };
  }

  test.each(Object.values(KILLED))("one node's return doesn't bring another back: %s", (folder) => {
    expect(answerAt(folder, "14:52:40", "23").blamed).toEqual(["r1@localhost"]);
  });

  test.each(Object.values(KILLED))("a node that is still booting has no vote: %s", (folder) => {
    expect(answerAt(folder, "14:52:00").headline).toBe(LOST);
    expect(answerAt(folder, "14:52:40").headline).toBe(LED);
  });

  test.each(Object.values(KILLED))("a booting node is not called down: %s", (folder) => {
    const [dead, booting] = answerAt(folder, "14:52:00").ongoing;
    expect(dead?.sentence).toMatch(/^r1@localhost.* its log ends/);
    expect(booting?.sentence).toMatch(/^r2@localhost.* may still be starting/);
  });

  test.each(["14:49:14", "14:49:19"])("a node that has yet to join doesn't lead at %s", (time) => {
    const answer = answerAt(COOKIE, time);
    expect(answer.sentence).toMatch(/^r2@localhost leads/);
    expect(answer.outages).toEqual([]);
  });

  test("with Mnesia, a partition ends although no node is announced", () => {
    expect(answerAt(KILLED["3.13"], "14:54:35").state).toBe("healthy");
  });

  test.each(["1", "2"])("a partition is still told after node %s has restarted", (node) => {
    const { problems } = answerAt(KILLED["3.13"], "24", node);
    expect(problems.map(({ sentence }) => sentence).join("\n")).toContain(
      `r3@localhost was unreachable from r${node}@localhost from 14:54:02 to 14:54:26`,
    );
  });

  test.each(["13", "23"])("a node that only a cut-off one has lost is not out: %s", (nodes) => {
    const answer = answerAt(KILLED["3.13"], "14:54:20", nodes);
    expect(answer.blamed).toEqual(["r3@localhost"]);
    expect(answer.headline).toBe(LED);
  });

  test.each(["3.13", "4.2"])("nodes that were removed are not missed: %s", (version) => {
    for (const nodes of ["123", "13", "23", "3"]) {
      const answer = answerAt(`rabbitmq-changes/${version}-shrunk`, "24", nodes);
      expect(answer.headline).toBe(LED);
      expect(answer.ongoing).toEqual([]);
      expect(answer.servers).toContain("r3@localhost");
    }
  });

  const STOP_APP = "rabbitmq-changes/3.13-stop-app";

  test.each(["123", "12"])("stop_app lasts until start_app or removal, in logs %s", (nodes) => {
    expect(answerAt(STOP_APP, "11:07:00", nodes).blamed).toEqual(["r3@localhost"]);
    expect(answerAt(STOP_APP, "11:07:29", nodes).state).toBe("healthy");
    expect(answerAt(STOP_APP, "24", nodes).state).toBe("healthy");
  });

  test("the last node's log shows that stop_app on both others cost the majority", () => {
    expect(answerAt(STOP_APP, "11:08:20", "3").headline).toBe(LOST);
  });

  test("a node that doesn't log a removal doesn't miss the node that was stopped for it", () => {
    expect(answerAt(STOP_APP, "24", "2").ongoing).toEqual([]);
  });

  test.each(["123", "12", "13", "23", "1", "2", "3"])("a wrong cookie in logs %s", (nodes) => {
    const answer = answerAt(COOKIE, "14:53:55", nodes);
    expect(answer.blamed).toEqual(["r3@localhost"]);
    expect(answer.ongoing[0]?.sentence).toContain("cookie differs");
    expect(JSON.stringify(answer.ongoing)).not.toContain("hasn't joined");
  });

  test("a refusal ends with the next connection, and hides no later outage", () => {
    expect(answerAt(COOKIE, "14:54:09").state).toBe("healthy");
    const { ongoing } = answerAt(COOKIE, "24");
    expect(ongoing.map(({ kind }) => kind)).toEqual(["unreachable", "unreachable", "no-majority"]);
  });
});
