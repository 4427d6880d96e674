/** Lines of systems that no test runs, in the forms of their sources. */
import { expect, test } from "vitest";
import { type LogHistory, LogReader, historyOf } from "../../index.ts";
import { diagnosisOf } from "../../causes/log-problems.ts";

function historyIn(files: Readonly<Record<string, readonly string[]>>): LogHistory {
  const reader = new LogReader(2026);
  for (const [name, lines] of Object.entries(files)) {
    const open = reader.open(name);
    open.add(`${lines.join("\n")}\n`);
    open.end();
  }
  expect(reader.result.unread).toEqual([]);
  return historyOf(reader.result);
}

const leadersIn = ({ leaders }: LogHistory): readonly string[] =>
  leaders.map(({ leader, term }) => `${leader.name} ${term}`);

test("Kafka's controllers: who led, who voted, and who was shut down", () => {
  const line = (id: number, second: number, words: string): string =>
    `[2026-01-05 10:00:${10 + second},000] INFO [RaftManager id=${id}] ${words} ` +
    "(org.apache.kafka.raft.QuorumState)";
  const to = (state: string): string => `Completed transition to ${state} from Unattached(epoch=2)`;

  const history = historyIn({
    "kafka-1.log": [
      line(1, 0, to("CandidateState(localId=1, epoch=3, retries=1)")),
      line(1, 1, to("Leader(localId=1, epoch=3, highWatermark=Optional.empty)")),
      line(1, 5, "Beginning graceful shutdown"),
      line(1, 6, to("ResignedState(localId=1, epoch=3, voters=[1, 2, 3])")),
    ],
    "kafka-2.log": [
      line(2, 1, to("FollowerState(fetchTimeoutMs=2000, epoch=3, leaderId=1, voters=[1, 2, 3])")),
      line(2, 7, to("CandidateState(localId=2, epoch=4, retries=1)")),
      line(2, 8, to("Leader(localId=2, epoch=4, highWatermark=Optional.empty)")),
    ],
    "kafka-3.log": [
      line(3, 7, to("Unattached(epoch=4, votedKey=ReplicaKey(id=2, directoryId=Optional.empty))")),
      line(3, 8, to("FollowerState(epoch=4, leader=kafka-2:9093 (id: 2 rack: null))")),
    ],
  });

  expect(leadersIn(history)).toEqual(["node 1 3", "node 2 4"]);
  const { reason, votes } = history.elections.at(-1) ?? {};
  expect(reason).toBe("node 1 was shut down.");
  expect(votes).toMatchObject([{ from: { name: "node 3" }, for: { name: "node 2" } }]);
});

test("TiKV: the votes of a region, and none of those before the vote", () => {
  const line = (peer: number, words: string, more = ""): string =>
    `[2026/01/05 10:00:01.000 +08:00] [INFO] [raft.rs:1] ["${words}"] ${more}` +
    `[term=7] [raft_id=${peer}] [region_id=4]`;
  const cast = "[logterm: 6, index: 6, vote: 0] cast vote for 11 [logterm: 6, index: 6] at term 7";

  const history = historyIn({
    "tikv-1.log": [
      line(11, "became candidate at term 7"),
      line(11, "broadcasting vote request", '[to="[12, 13]"] [type=MsgRequestVote] '),
      line(11, "became leader at term 7"),
    ],
    "tikv-2.log": [line(12, cast, '["msg type"=MsgRequestVote] ')],
    "tikv-3.log": [line(13, cast, '["msg type"=MsgRequestPreVote] ')],
  });

  expect(leadersIn(history)).toEqual(["tikv-1 7"]);
  const votes = history.elections[0]?.votes.map((vote) => `${vote.from.name} ${vote.for.name}`);
  expect(votes).toEqual(["tikv-2 tikv-1"]);
});

test("Redpanda: who led a partition, who voted, and a transfer, in old and new forms", () => {
  const line = (second: number, group: string, words: string): string =>
    `INFO  2026-01-05 10:00:${10 + second},072 [shard 0:raft] raft - [group_id:4, {${group}}] ` +
    `vote_stm.cc:74 - ${words}`;
  const orders = "kafka/orders/0";
  const main = "INFO  2026-01-05 10:00:09,000 [shard 0:main] main - application.cc:2828 - ";

  const history = historyIn({
    "rp-1.log": [
      `${main}Starting Redpanda with node_id 1, cluster UUID {7}`,
      line(
        1,
        orders,
        "starting pre-vote leader election, current term: 1, leadership transfer: false",
      ),
      line(
        1,
        orders,
        "[pre-vote: true] vote reply from {id: 2, revision: 0} - {term: 1, " +
          "target_node: {id: 1, revision: 0}, vote_granted: true, log_ok: true}",
      ),
      line(
        2,
        orders,
        "[pre-vote: false] vote reply from {id: 2, revision: 0} - {term: 2, " +
          "target_node: {id: 1, revision: 0}, vote_granted: true, log_ok: true}",
      ),
      line(2, orders, "becoming the leader term:2"),
      line(2, orders, "became the leader term: 2"),
      line(
        2,
        "redpanda/controller/0",
        "[heartbeat] Stepping down as leader in term 7, dirty offset 9",
      ),
      line(
        20,
        orders,
        "Starting leadership transfer from {id: 1, revision: 0} to {id: 2, revision: 0} in term 2",
      ),
    ],
    "rp-2.log": [
      line(
        21,
        orders,
        "vote reply from {id: {1}, revision: {0}} - {term:{3}, " +
          "target_node_id{id: {2}, revision: {0}}, vote_granted: 1, log_ok:1}",
      ),
      line(21, orders, "becoming the leader term:3"),
    ],
  });

  expect(history.group).toBe(orders);
  expect(leadersIn(history)).toEqual(["node 1 2", "node 2 3"]);
  const { reason, votes } = history.elections.at(-1) ?? {};
  expect(reason).toBe("node 1 handed the lead to node 2.");
  expect(votes).toMatchObject([
    { from: { name: "node 1" }, for: { name: "node 2" }, granted: true },
  ]);
});

test("the winner is not the leader before its election, though a clock says so", () => {
  const log = (...lines: readonly (readonly [string, string])[]): readonly string[] =>
    lines.map(([second, words]) => `2026-01-05T10:00:${second}Z|00001|raft|INFO|${words}`);

  const { elections } = historyIn({
    "a.log": log(
      ["00.000", "local server ID is 7a1c"],
      ["01.000", "term 2: 1170 ms timeout expired, starting election"],
      ["01.001", "term 2: elected leader by 2+ of 3 servers"],
      ["08.900", "Transferring leadership to write a snapshot."],
      ["08.901", "server b011 is leader for term 3"],
    ),
    "b.log": log(
      ["00.000", "local server ID is b011"],
      ["01.100", "server 7a1c is leader for term 2"],
      ["09.000", "received leadership transfer from 7a1c in term 2"],
      ["09.000", "term 3: starting election"],
      ["09.001", "term 3: elected leader by 2+ of 3 servers"],
    ),
  });

  expect(elections.at(-1)?.reason).toBe("a handed the lead to b.");
});

test("pfsd: who led, and who was stopped", () => {
  const line = (second: number, words: string): string =>
    `2026/01/05 10:00:${10 + second} [INFO]  raft: ${words}`;

  const elected = (second: number, term: number): readonly string[] => [
    line(second, "Starting new election"),
    line(second, "Sending RequestVote RPCs to peers"),
    line(second, "Dialing  10.0.0.2:10101"),
    line(second, "Got response from 10.0.0.2:10101"),
    line(second, "Vote granted. Current votes : 2"),
    line(second, "Node elected leader with 2  votes"),
    line(second, `Started leading for term  ${term}`),
  ];

  const history = historyIn({
    "one.log": [...elected(0, 1), line(9, "Exiting heartbeat loop")],
    "two.log": elected(14, 2),
  });

  expect(leadersIn(history)).toEqual(["one 1", "two 2"]);
  expect(history.elections.at(-1)?.reason).toBe("one was shut down.");
});

const kafka = (id: number, second: number, words: string): string =>
  `[2026-01-05 10:00:${10 + second},000] INFO [RaftManager id=${id}] ${words}`;
const following = (id: number, second: number, term: number, from: string): string =>
  kafka(
    id,
    second,
    `Completed transition to FollowerState(epoch=${term}, leaderId=1, voters=[1, 2, 3]) ` +
      `from ${from}`,
  );
const winning = (id: number, second: number, term: number): readonly string[] => [
  kafka(id, second, `Completed transition to CandidateState(epoch=${term}) from Voted(epoch=1)`),
  kafka(id, second + 1, `Completed transition to Leader(epoch=${term}) from CandidateState()`),
];

test("Kafka: a saved leader leads only once it has answered", () => {
  const saved = following(2, 0, 7, "null");
  const answered = kafka(2, 1, "High watermark set to Optional[9] for the first time for epoch 7");
  expect(historyIn({ "b.log": [saved] })).toMatchObject({ leaders: [], elections: [] });
  expect(leadersIn(historyIn({ "b.log": [saved, answered] }))).toEqual(["node 1 7"]);
});

test("Kafka: a broker is no member, and its word counts only for lack of others", () => {
  const logs = (...ids: readonly number[]): LogHistory =>
    historyIn(Object.fromEntries(ids.map((id) => [id, [following(id, 0, 7, "Voted(epoch=7)")]])));
  expect(logs(2, 3, 4).members.map(({ name }) => name)).toEqual(["node 1", "node 2", "node 3"]);
  expect(leadersIn(logs(4))).toEqual(["node 1 7"]);
});

test("Kafka: a leader has not failed if it resigns, or if an idle connection closes", () => {
  const resigns = kafka(1, 5, "Received user request to resign from the current epoch 2");
  const history = historyIn({ "a.log": [...winning(1, 0, 2), resigns], "b.log": winning(2, 6, 3) });
  expect(history.elections.at(-1)).toMatchObject({ cause: "resigned", culprit: "node 1" });
  const idle = historyIn({
    "a.log": winning(1, 0, 2),
    "b.log": [following(2, 1, 2, "Voted(epoch=2)"), kafka(2, 40, "Node 1 disconnected.")],
  });
  expect(diagnosisOf(idle).problems).toEqual([]);
});

test("the first election of a paste keeps its reason", () => {
  const reasonIn = (lines: readonly string[]): string | undefined =>
    historyIn({ "a.log": lines }).elections[0]?.reason;
  const ovsdb = ["received leadership transfer from 7a1c in term 4", "term 5: starting election"];
  expect(reasonIn(ovsdb.map((words) => `2026-01-05T10:00:00.000Z|00001|raft|INFO|${words}`))).toBe(
    "7a1c handed the lead to a.",
  );

  const rabbit = [
    "queue 'q' in vhost '/': Leader monitor down with shutdown, setting election timeout",
    "node 'r@c' down: connection_closed",
    "queue 'q' in vhost '/': detected a new leader {'%2F_q','r@b'} in term 6",
  ];

  expect(
    reasonIn(rabbit.map((words, at) => `2026-01-05 10:00:0${at}.0+00:00 [info] <0.5.0> ${words}`)),
  ).toBe("The leader, probably r@c, was shut down.");
});

test.each([
  ["is cleared", "disk resource limit alarm cleared on node 'r@a'"],
  ["ends with a restart", "Starting RabbitMQ 4.2.5 on Erlang 27"],
])("RabbitMQ: an alarm lasts until it %s", (_, end) => {
  const lines = ["node           : r@a", "disk resource limit alarm set on node 'r@a'.", end].map(
    (words, at) => `2026-01-05 10:0${at}:00.0+00:00 [warning] <0.5.0> ${words}`,
  );
  const sentences = (count: number): readonly string[] =>
    diagnosisOf(historyIn({ "a.log": lines.slice(0, count) })).problems.map((p) => p.sentence);
  expect(sentences(2)).toEqual([
    "r@a has been low on disk space since 10:01:00, so writes are refused.",
  ]);
  expect(sentences(3)).toEqual([
    "r@a was low on disk space from 10:01:00 to 10:02:00, so writes were refused.",
  ]);
});

test("RabbitMQ: a follower that names its old leader in a new term doesn't make it lead", () => {
  const lines = ["'r@a'} in term 1", "'r@a'} in term 2", "'r@c'} in term 2"].map(
    (words, at) =>
      `2026-01-05 10:00:00.00${at}+00:00 [info] <0.5.0> q: detected a new leader {q,${words}`,
  );
  expect(leadersIn(historyIn({ "b.log": lines }))).toEqual(["r@a 1", "r@c 2"]);
});

test.each([
  [2, "b was shut down."],
  [5, "a and b restarted."],
])("hashicorp/raft: a is back after %d s, and the leader stops after 3", (back, reason) => {
  const line = (second: number, words: string): string =>
    `2026-01-05T10:00:${10 + second}.000Z [INFO]  agent.server.raft: ${words}`;
  const enters = (second: number, name: string, state: string): string =>
    line(second, `entering ${state} state: node="Node at ${name}:8300 [${state}]"`);

  const restarts = (down: number, up: number): readonly string[] => [
    line(down, "Caught signal: terminated"),
    line(up, "initial configuration: index=1 servers=[]"),
  ];

  const { elections } = historyIn({
    "a.log": [enters(0, "a", "follower"), ...restarts(1, back)],
    "b.log": [enters(0, "b", "leader"), ...restarts(3, 6)],
    "c.log": [enters(0, "c", "follower"), enters(8, "c", "candidate"), enters(8, "c", "leader")],
  });

  expect(elections.at(-1)?.reason).toBe(reason);
});
