import { expect, it } from "vitest";
import { diagnosisOf } from "#diagnosis/core/logs/index.ts";
import { type LogLines, historyOfLines } from "../support/server/log-samples.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9) + 1_000 * second).toISOString()} ${line}`;
const both = (a: readonly string[], b: readonly string[]): LogLines => ({
  "a.log": [at(0, `I | raft: ${A} became leader at term 2`), ...a],
  "b.log": [at(0, `I | raft: raft.node: ${B} elected leader ${A} at term 2`), ...b],
});
const idle = (second: number): string => at(second, "I | mvcc: store.index: compact 7");
const slow = at(20, "W | wal: sync duration of 2s, expected less than 1s");
const raised = (second: number): string =>
  at(second, `W | etcdserver: alarm NOSPACE raised by peer ${A}`);
const cleared = (second: number): string =>
  at(second, "I | etcdserver: alarm disarmed memberID:1 alarm:NOSPACE");
const removal = at(20, `I | etcdserver/membership: removed member ${B} from cluster c1`);
const exit = (second: number): string =>
  at(second, "E | etcdserver: the member has been permanently removed from the cluster");
const alarm = [raised(20), cleared(60)];
const problemsIn = (logs: LogLines) => diagnosisOf(historyOfLines(logs)).problems;

it.each<[string, LogLines, readonly string[]]>([
  ["its writer's silence ends a condition", both([], [slow, idle(400)]), ["slow-disk over"]],
  ["a short silence does not", both([], [slow, idle(100)]), ["slow-disk lasts"]],
  ["another's silence does not", both([idle(400)], [slow]), ["slow-disk lasts"]],
  ["no silence ends an alarm", both([raised(20), idle(900)], []), ["quota lasts"]],
  ["a replayed alarm is none", both(alarm, [raised(80), cleared(80.1)]), ["quota over"]],
  ["nor is half a replay", both([...alarm, idle(90)], [raised(80)]), ["quota over"]],
  [
    "a second alarm is one",
    both([...alarm, raised(80), idle(90)], [raised(80)]),
    ["quota lasts", "quota over"],
  ],
  ["a removed member may exit", both([removal, idle(90)], [exit(20)]), []],
  ["but not try again", both([removal, idle(90)], [exit(20), exit(80)]), ["removed lasts"]],
])("%s", (_, logs, expected) => {
  const told = problemsIn(logs).map(({ kind, until }) => `${kind} ${until ? "over" : "lasts"}`);
  expect(told).toEqual(expected);
});

it.each<[RegExp, ...string[]]>([
  [
    /has been behind .* snapshot failed/,
    '[ERROR] raft: failed to send snapshot to: peer="{Voter c c:4002}" error="no such file"',
  ],
  [
    /certificate has been rejected since .* doesn't cover server\.west\.consul/,
    "[ERROR] agent.server.rpc: failed to read byte: conn=from=127.0.0.1:40007 " +
      'error="remote error: tls: bad certificate"',
    "[WARN]  agent: error getting server health from server: server=one " +
      'error="x509: certificate is valid for kv, not server.west.consul"',
    '[INFO]  agent.server.raft: entering leader state: leader="Node at 127.0.0.1:8300 [Leader]"',
  ],
  [
    /sent 1 heartbeat late .* No line says why/,
    "W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 61ms)",
  ],
  [
    /with a higher term/,
    `I | raft: ${A} became leader at term 2`,
    `I | raft: ${A} [term: 2] received a MsgAppResp message with higher term from ${B} [term: 9]`,
  ],
])("says %s, also behind blank lines", (sentence, ...said) => {
  const lines = said.map((line, index) => at(index / 2, line));
  for (const blanks of ["", "\n".repeat(200)]) {
    expect(problemsIn({ "x.log": [blanks, ...lines] })[0]?.sentence).toMatch(sentence);
  }
});
