/** What a line states reaches the answer, and is told of the member that it is about. */
import { describe, expect, it } from "vitest";
import { shortAnswerOf } from "#server/commands/status.ts";
import {
  type LogLines,
  historyOfLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";
import { answerTo } from "../support/server/paste-answer.ts";
import { pastesOf } from "../support/server/pastes.ts";
import { toldWin } from "../support/core/wins.ts";

const PASTES = pastesOf("stated-reasons");

const logsOf = (name: string): LogLines => sampleLogs(`../../scoreboard/corpus/inference/${name}`);
const textOf = (logs: LogLines): string => terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");

describe("a Kafka controller whose event fails", () => {
  const line = (minute: number, text: string): string =>
    `[2026-03-10 09:0${minute}:00,000] ${text}`;

  const leads = (minute: number, id: number, epoch: number): string =>
    line(
      minute,
      `INFO [QuorumController id=${id}] Becoming the active controller at epoch ${epoch}.`,
    );

  const OLD =
    "WARN [Controller 1] createTopics: failed with unknown server exception " +
    "IllegalStateException at epoch 7 in 90 us.  ";
  const NEW = "IllegalStateException (treated as UnknownServerException) at epoch 7";
  const FAULT = "ERROR Encountered quorum controller fault: createTopics: event";
  const RENOUNCING = "Renouncing leadership and reverting to the last committed offset 40.";

  const WORDINGS = [
    `${OLD}Reverting to last committed offset 40.`,
    `${OLD}${RENOUNCING}`,
    `${FAULT} failed with ${NEW} in 90 microseconds. ${RENOUNCING}`,
    `${FAULT} unable to start processing because of ${NEW}. ${RENOUNCING}`,
  ];

  const WHY = "(createTopics failed with IllegalStateException).";

  it.each(WORDINGS)("has given up the lead: %s", (text) => {
    const { status, unexplained } = answerTo(leads(0, 1, 7), line(5, text));
    expect(status.leaders).toEqual([]);
    expect(unexplained?.sentence).toBe(`node 1 gave up the lead at 09:05:00 ${WHY}`);
    expect(unexplained?.check).toMatch(/^Read log\.txt from line 2\./);
  });

  it.each(WORDINGS)("has caused the next election: %s", (text) => {
    const logs = { "a.log": [leads(0, 1, 7), line(5, text)], "b.log": [leads(5, 2, 8)] };
    expect(textOf(logs)).toContain(`Reason: node 1 gave up the lead ${WHY}`);
  });

  it("is noticed without its election", () => {
    const { unexplained } = answerTo(...PASTES("controller-resigns"));
    expect(unexplained?.sentence).toBe(`node 2 gave up the lead at 09:05:00 ${WHY}`);
  });

  it("has not resigned if the failure is that it was replaced", () => {
    const text =
      "INFO [QuorumController id=1] createTopics: event failed with NotLeaderException (treated " +
      `as NotControllerException) at epoch 7 in 90 microseconds. ${RENOUNCING}`;
    const { status, unexplained } = answerTo(leads(0, 1, 7), line(5, text));
    expect(status.leaders).toEqual([]);
    expect(unexplained?.sentence).not.toContain("gave up");
  });

  it("needs server.log, not more of controller.log, to show who leads now", () => {
    const replayed = (id: number): string =>
      line(9, `INFO [QuorumController id=${id}] Replayed TopicRecord for topic a.`);
    const text = textOf({
      "a.log": [leads(0, 1, 7), line(5, `${OLD}${RENOUNCING}`), replayed(1)],
      "b.log": [leads(5, 2, 8), replayed(2)],
    });
    expect(text).toMatch(/^Leader not known\. [^.]+: add each controller's server\.log\./);
    expect(text).toContain(`${toldWin("node 2", { term: 8 })}.`);
    expect(text).not.toContain("only warnings");
  });

  it("has a whole line above its stack trace", () => {
    const notesOf = (next: string): string =>
      textOf({ "a.log": [leads(0, 1, 7), line(5, `${OLD}${RENOUNCING}`), next] });
    expect(notesOf("java.lang.IllegalStateException: no partition")).not.toContain("join them");
    expect(notesOf("(org.apache.kafka.controller.QuorumController)")).toContain("join them");
  });

  it("leads if it was elected again", () => {
    const lines = [leads(0, 1, 7), line(5, `${OLD}${RENOUNCING}`), leads(6, 1, 8)];
    const { status, unexplained } = answerTo(...lines);
    expect(status.leaders).toEqual(["node 1"]);
    expect(unexplained?.lasts).not.toBe(true);
  });
});

describe("a step that checks the other members", () => {
  const etcd = (second: number, text: string): string => `2026-03-10T09:00:0${second}.000Z ${text}`;
  const starts = (host: number): string[] => [
    etcd(0, "I | etcdmain: etcd Version: 3.3.11"),
    etcd(0, `I | etcdserver: advertise client URLs = https://10.0.0.${host}:2379`),
  ];

  it("has a placeholder if only the damaged member's address is known", () => {
    const { problems } = answerTo(...PASTES("damaged-member-alone"));
    expect(problems[0]?.next.command).toMatch(/^ETCDCTL_ENDPOINTS=URLS /);
  });

  it("asks another member whose address is known", () => {
    const other = [...starts(3), etcd(1, "I | raft: c3000000000000c3 became follower at term 2")];
    const text = textOf({ "m2.log": PASTES("damaged-member-alone"), "m3.log": other });
    expect(text).toContain("ETCDCTL_ENDPOINTS=https://10.0.0.3:2379 etcdctl");
  });

  it("doesn't ask only the member that gets no votes", () => {
    const tries = [2, 4, 6, 8].map((at) =>
      etcd(at, `I | raft: a1000000000000a1 became candidate at term ${at}`),
    );
    const next = answerTo(...starts(1), ...tries).problems[0]?.next;
    expect(next?.check).toMatch(/^See that the other members run/);
    expect(next?.command).toMatch(/^ETCDCTL_ENDPOINTS=URLS /);
  });

  it("asks that member rather than those that are known to be down", () => {
    const tries = [4, 6, 8].map((at) =>
      etcd(at, `I | raft: a1000000000000a1 became candidate at term ${at}`),
    );
    const logs = { "m1.log": [...starts(1), ...tries], "m2.log": PASTES("damaged-member-alone") };
    expect(textOf(logs)).not.toContain("10.0.0.2:2379 etcdctl");
  });

  it("says where to run a command that asks its own host", () => {
    const { problems } = answerTo(
      "[2026-03-10 09:00:00,000] INFO [RaftManager id=1] Starting request manager with voters: []",
      "org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 in file " +
        "/data/__cluster_metadata-0/0.log",
    );
    expect(problems[0]?.next.check).toMatch(/other members work.* Run this on another member\.$/);
  });
});

it("the short answer says that a certificate has expired, even beside another problem", () => {
  const { others } = shortAnswerOf(answerTo(...PASTES("expired-peers-reject-too")), false);
  expect(others).toContain("c3000000000000c3's certificate has expired or is not valid yet");
});

describe("a certificate with wrong dates", () => {
  const ERROR = "x509: certificate has expired or is not yet valid";
  const NOW = ": current time 2026-03-10T09:00:01Z";
  const rejects = (second: number, error: string): string =>
    `2026-03-10T09:00:0${second}.000Z W | rafthttp: health check for peer c3000000000000c3 ` +
    `could not connect: ${error}`;

  it.each([
    ["has expired", `${NOW} is after 2026-03-10T08:00:00Z`],
    ["is not valid yet", `${NOW} is before 2026-03-10T10:00:00Z`],
    ["has expired or is not valid yet", ""],
  ])("%s, even if a later line says less", (flaw, times) => {
    const [problem] = answerTo(rejects(1, ERROR + times), rejects(6, ERROR)).problems;
    expect(problem?.sentence).toContain(` It ${flaw}.`);
    expect(problem?.next.command).toContain("-issuer -dates -in");
  });
});

describe("a vote request that the leader refuses", () => {
  const logs = logsOf("handover-beside-removed-member");

  it("shows no lost heartbeats if it comes from a removed member", () => {
    const election = historyOfLines(logs).elections.find(({ term }) => term === 3);
    expect(election).toMatchObject({ winner: { name: "v2" }, confidence: "unknown" });
  });

  it("shows none either if it comes from a voter", () => {
    const isBeforeRemoval = (text: string): boolean => !/T02:56:27/.test(text);
    const kept = { ...logs, "v1.log": logs["v1.log"]!.filter(isBeforeRemoval) };
    const election = historyOfLines(kept).elections.find(({ term }) => term === 3);
    expect(election).toMatchObject({ winner: { name: "v2" }, confidence: "unknown" });
  });
});

it("a member whose only attempt wins is not among those who tried before", () => {
  const text = textOf(logsOf("late-candidate-wins"));
  expect(text).toContain("09:00:10.000 m2 tried to get elected 20 times, until 09:00:48.");
});
