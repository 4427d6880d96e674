/** A few pasted lines of one member, written after the kinds that public reports have. */
import { describe, expect, it } from "vitest";
import {
  RecordingHistory,
  reportOfLogs,
  reportOfRecording,
  answerOf,
  statusToKeep,
} from "#diagnosis/core/answer/index.ts";
import { historyOf, readLogs, recordingText } from "#diagnosis/core/logs/index.ts";
import { readRecording } from "#workbench/core/stream/recording/index.ts";
import { pastesOf } from "../support/server/pastes.ts";

const paste = pastesOf("pastes");

function fileOf(name: string, lines: readonly string[]) {
  const parts = (async function* () {
    yield await Promise.resolve(`${lines.join("\n")}\n`);
  })();
  return { name, parts };
}

async function answerTo(...lines: readonly string[]) {
  const { logs, notes } = await readLogs({ texts: [fileOf("log.txt", lines)], notes: [] }, 2026);
  return { ...answerOf(reportOfLogs(historyOf(logs), logs)), notes, logs };
}

describe("a paste", () => {
  it("is read if dots stand for its times", async () => {
    const error = "failed to resolve http://a:2380 to match --initial-cluster=a=http://b:2380";
    const { problems } = await answerTo(`... C | etcdmain: ${error}`);
    expect(problems[0]?.kind).toBe("crash");
    expect(problems[0]?.next.check).toContain("--initial-cluster");
  });

  it.each([
    [
      "This member crashed",
      "==> Error starting agent: Failed to start Raft: open raft.db: timeout",
    ],
    ["This member crashed because its data is damaged", "stderr F panic: invalid page type: 7: 10"],
    [
      "because its disk is full",
      "2026-03-10T09:00:00.000Z [ERROR] storage.raft: failed to append to logs: " +
        'error="write raft.db: no space left on device"',
    ],
    [
      "has this member at 10.0.0.2:2380, but it uses 10.0.0.6",
      'time="2026-03-10T09:00:00Z" level=info msg="this server is a not a member of the ' +
        'etcd cluster. Found [a-1=https://10.0.0.2:2380], expect: a-1=10.0.0.6"',
    ],
    [
      "has rejected this member's peer certificate",
      "2026/03/10 09:00:00 [ERR] raft: Failed to make RequestVote RPC to 10.0.0.3:8300: " +
        "remote error: bad certificate",
    ],
    [
      "knows no other members",
      "2026-03-10T09:00:00.000Z [WARN]  nomad: raft: no known peers, aborting election",
    ],
    [
      "lost some or all of its data",
      "Mar 10 09:00:00  etcd: panic: tocommit(58) is out of range [lastIndex(0)]",
    ],
    [
      "stopped its Raft after an error",
      "[7] 2026/03/10 09:00:00.000000 [ERR] JetStream out of File resources, will be DISABLED",
    ],
    [
      "data is damaged",
      'aller":"snap/db.go:92","msg":"failed to find ' +
        '[SNAPSHOT-INDEX].snap.db","error":"snap: snapshot file',
    ],
    [
      "has rejected a member's peer certificate",
      "Mar 10 09:00:00 a etcd[9]: rejected connection (tls: 10.0.0.3 does not match any of " +
        "DNSNames)",
    ],
    [
      "wasn't hearing from the leader",
      "2026/03/10 09:00:00 [WARN] raft: Rejecting vote request from 10.0.0.3:8300 since we " +
        "have a leader: 10.0.0.1:8300",
    ],
    [
      "address already in use",
      "2026-03-10 09:00:00.000000 C | etcdmain: listen tcp :2380: bind: address already in use",
    ],
    [
      "This member hasn't been able to join",
      '{"level":"warn","ts":"2026-03-10T09:00:00Z","msg":"failed to resolve URL Host",' +
        '"host":"b:2380","error":"lookup b: no such host"}',
    ],
    [
      '"/a/passwd newer than datastore".',
      'time="2026-03-10T09:00:00Z" level=fatal msg="/a/passwd newer than datastore and could ' +
        'cause a cluster outage. Remove the file(s) from disk"',
    ],
    [
      "10.0.0.2:9093 has been unreachable",
      "[2026-03-10 09:00:00,000] WARN [RaftManager id=1] Connection to node -2 (b/10.0.0.2:9093) " +
        "could not be established.",
    ],
  ])("says “%s”", async (words, line) => {
    const { problems, status } = await answerTo(line);
    expect(problems.map(({ sentence }) => sentence)).toEqual([expect.stringContaining(words)]);
    expect(status.state).toBe("unknown");
  });

  const at = (second: number, line: string) => `2026-03-10T09:00:${10 + second}.000Z ${line}`;
  const kindsIn = async (...lines: readonly string[]) =>
    (await answerTo(...lines.map((line, second) => at(second, line)))).problems.map(
      ({ kind, members }) => [kind, ...members].join(" "),
    );

  it("of the first election after a loss misses no majority", async () => {
    const { problems } = await answerTo(...paste("first-election-after-loss-misses"));
    expect(problems.map(({ kind }) => kind)).toEqual(["unreachable"]);
  });

  it("behind the local time of a web console keeps its own time", async () => {
    const { problems } = await answerTo(...paste("behind-local-time-web-console"));
    expect(problems.map(({ from }) => from)).toEqual([Date.UTC(2026, 2, 10, 9)]);
  });

  it("takes the year and the writer that its first line lacks from the next", async () => {
    const { members, problems } = await answerTo(...paste("takes-year-writer-first-line"));
    expect(members.map(({ name }) => name)).toEqual(["a"]);
    expect(problems[0]?.from).toBe(Date.UTC(2021, 2, 10, 9));
  });

  it("calls a server that has been silent for hours unreachable, not slow", async () => {
    const line = "[DEBUG] raft: Failed to contact 10.0.0.3:8300 in 2h0m1.5s";
    expect(await kindsIn(line, line, line)).toEqual(["unreachable 10.0.0.3:8300"]);
  });

  it("keeps a crash that comes before its first time", async () => {
    const { problems } = await answerTo(...paste("keeps-crash-comes-before-first"));
    expect(problems[0]?.kind).toBe("crash");
  });

  it("gets a hint only if nothing else explains it", async () => {
    const hint = "[WARN] raft: Rejecting vote request from b:4647 since we have a leader: a:4647";
    const cause = "[ERR] worker: failed to dequeue evaluation: dial tcp a:4647: connection refused";
    expect(await kindsIn(hint, cause)).toEqual(["unreachable a:4647"]);
  });

  it("gets a symptom only if it shows no problem", async () => {
    const symptom = '{"level":"warn","msg":"waiting for ReadIndex response took too long"}';
    expect(await kindsIn(symptom)).toEqual(["slow-disk this member"]);
    expect(await kindsIn(symptom, "INFO: 1a2b became candidate at term 7")).toEqual([
      "no-majority",
    ]);
  });

  it("of a server that is leaving shows no lost majority", async () => {
    expect(
      await kindsIn(
        "[INFO] consul: server starting leave",
        "[INFO] raft: Node at a:8300 [Candidate] entering Candidate state in term 9",
        "[WARN] raft: Unable to get address for server id 1a2b, using fallback address a:8300: no",
      ),
    ).toEqual(["unreachable a:8300"]);
  });

  it.each([
    [
      "agree on TLS",
      'W | embed: rejected connection from "10.0.0.3:51884" (error "tls: first ' +
        'record does not look like a TLS handshake")',
    ],
    ["still has that address", "listen tcp 10.0.0.3:2380: bind: cannot assign requested address"],
    ["the file member_id", "Error: bad member ID arg, expecting ID in Hex"],
    [
      "if it is sealed",
      '[ERROR] storage.raft: failed to heartbeat to: peer=b:8201 error="remote ' +
        'error: tls: internal error"',
    ],
  ])("is told to check “%s”", async (words, line) => {
    const { problems } = await answerTo(at(0, line));
    expect(problems[0]?.next.check).toContain(words);
  });

  it("doesn't give a server's win to a client whose output follows", async () => {
    const { status } = await answerTo(...paste("doesnt-give-servers-win-client"));
    expect(status.leaders).toEqual(["a:8300"]);
  });

  it("names a member as the gossip does, unless two have had its address", async () => {
    const adding = (name: string) =>
      `[INFO]  agent.server: Adding LAN server: server="${name} (Addr: tcp/c:8300) (DC: dc1)"`;
    const lost = '[ERROR] raft: failed to appendEntries to: peer="{Voter 1a2b c:8300}" error=EOF';
    expect(await kindsIn(adding("third"), lost)).toEqual(["unreachable third"]);
    expect(await kindsIn(adding("old"), adding("new"), lost)).toEqual(["unreachable 1a2b"]);
  });

  it("of a crash loop has one problem for the crashes that it got over", async () => {
    const crash = (minute: number) =>
      [
        "0:00.000 I | etcdmain: etcd Version: 3.4.23",
        "0:01.000 I | raft: raft.node: 1a2b elected leader 3c4d at term 2",
        "1:30.000 C | etcdserver: failed to purge wal file",
      ].map((line) => `2026-03-10 09:${minute}${line}`);
    const { problems } = await answerTo(...[1, 2, 3, 4].flatMap(crash));
    const crashes = problems.filter(({ kind }) => kind === "crash");
    expect(crashes.map(({ count }) => count)).toEqual([1, 3]);
  });

  it.each([
    [2, false],
    [9, true],
  ])("of a healthy etcd from term %d on warns of unseen alarms: %s", async (term, warns) => {
    const { status } = await answerTo(
      at(0, "INFO: 1a switched to configuration voters=(26)"),
      at(1, `INFO: 1a became leader at term ${term}`),
    );
    expect(status.state).toBe("healthy");
    expect(status.sentence.includes("alarm")).toBe(warns);
  });

  it("without times is given none", async () => {
    const { problems, ending, notes } = await answerTo(...paste("without-times-given-none"));
    expect(problems[0]?.sentence).toBe(
      "10.0.0.3:8300 has been unreachable from this member: connections to it time out.",
    );
    expect([ending, ...notes].join()).toMatch(/No line has a date and time.*placed at 00:00:00/);
  });

  it("of a name that doesn't resolve asks for a lookup", async () => {
    const { problems } = await answerTo(...paste("name-doesnt-resolve-asks-lookup"));
    expect(problems.map(({ next }) => next.command)).toEqual(["getent hosts b.kafka"]);
  });

  it("of one follower that names its leader is no healthy cluster", async () => {
    const { status } = await answerTo(...paste("one-follower-names-leader-no"));
    expect(status).toMatchObject({ state: "unknown", leaders: ["n1"] });
  });

  it("of a follower that has stepped back doesn't say that it has no leader", async () => {
    const { status } = await answerTo(...paste("follower-stepped-back-doesnt-say"));
    expect(status.sentence).toMatch(/^Leader not known/);
  });

  it("speaks for its writer under one name, and so does its recording", async () => {
    const { status, members, logs } = await answerTo(...paste("speaks-writer-under-one-name"));
    const recording = new RecordingHistory();
    const told = { status: statusToKeep(reportOfLogs(historyOf(logs), logs)) };
    for (const entry of readRecording(recordingText(historyOf(logs), logs, told))) {
      recording.add(entry);
    }
    expect(members.map(({ name }) => name)).toEqual(["this member"]);
    expect(status.sentence).toMatch(/^This member has had no leader since 09:00:02/);
    expect(answerOf(reportOfRecording(recording)).status.sentence).toBe(status.sentence);
  });

  const stands = (time: string, term: number): readonly string[] => [
    `2026-03-10 ${time} I | raft: 8211f1d0f64f3269 is starting a new election at term ${term - 1}`,
    `2026-03-10 ${time} I | raft: 8211f1d0f64f3269 became candidate at term ${term}`,
    `2026-03-10 ${time} I | raft: 8211f1d0f64f3269 [logterm: 4, index: 9] sent MsgVote ` +
      `request to fd422379fda50e48 at term ${term}`,
  ];

  it("of unanswered requests for votes sends its reader to the peer ports", async () => {
    const { problems } = await answerTo(...stands("09:00:00.1", 5), ...stands("09:00:01.5", 6));
    expect(problems[0]?.next.check).toContain("8211f1d0f64f3269 can reach their peer ports");
  });

  it("does not count the election that has just begun as failed", async () => {
    const { problems } = await answerTo(...paste("does-not-count-election-just"));
    expect(problems.at(-1)?.sentence).toContain("2 elections failed");
  });

  it("of a member of another cluster does not speak for that cluster", async () => {
    const { status } = await answerTo(...paste("member-another-cluster-does-not"));
    expect(status.sentence).not.toContain("Nothing can be written.");
  });

  it("says that its writer had stepped down as leader", async () => {
    const { problems } = await answerTo(...paste("says-writer-had-stepped-down"));
    expect(problems[0]?.sentence).toContain("10.0.0.2:8300 stepped down as leader");
  });

  it("with a long pause between the same complaints tells of one problem", async () => {
    const { problems } = await answerTo(...paste("long-pause-between-same-complaints"));
    expect(problems.map(({ sentence }) => sentence)).toEqual([
      expect.stringContaining("since 09:00:00"),
    ]);
  });

  it("of complaints alone is read behind an unknown prefix", async () => {
    const { problems } = await answerTo(...paste("complaints-alone-read-behind-unknown"));
    expect(problems[0]).toMatchObject({ kind: "unreachable", members: ["fd422379fda50e48"] });
  });

  it("does not blame the others for a connection that its writer has closed", async () => {
    const { problems } = await answerTo(...paste("does-not-blame-others-connection"));
    expect(problems.map(({ kind }) => kind)).toEqual(["no-majority"]);
  });

  it("does not name its writer after a logger", async () => {
    const { members } = await answerTo(...paste("does-not-name-writer-after"));
    expect(members.map(({ name }) => name)).toEqual(["10.0.0.2:8088"]);
  });

  it("does not call another candidate cut off while its writer has no leader either", async () => {
    const { problems } = await answerTo(...paste("does-not-call-another-candidate"));
    expect(problems.map(({ kind }) => kind)).toEqual(["no-majority"]);
  });

  it("of several members lets only those lack a majority who say so", async () => {
    const { problems, members } = await answerTo(...paste("several-members-lets-only-those"));
    expect(problems.find(({ kind }) => kind === "no-majority")?.sentence).toMatch(
      /^a_1 has had no leader/,
    );
    expect(members.map(({ name }) => name)).not.toContain("a:8300");
  });

  it("of two leaders that stepped down an hour apart has no outage in between", async () => {
    const { status, problems } = await answerTo(...paste("two-leaders-stepped-down-hour"));
    expect(status.state).toBe("unknown");
    expect(problems.filter(({ until }) => until === undefined)).toHaveLength(1);
  });

  it("gives no time for a crash that stands before the first line with one", async () => {
    const { problems } = await answerTo(...paste("gives-no-time-crash-stands"));
    expect(problems[0]?.sentence).toMatch(/^This member crashed: /);
  });

  it("counts a complaint that is left out because its file has no times", async () => {
    const texts = [
      fileOf("a.log", stands("09:00:00.1", 5)),
      fileOf("b.log", ["etcdserver: the member has been permanently removed from the cluster"]),
    ];
    const { logs } = await readLogs({ texts, notes: [] }, 2026);
    expect(logs.unread).toMatchObject([{ file: "b.log", line: 1 }]);
  });

  it("of a request that times out does not say that there is no leader", async () => {
    const { status, problems } = await answerTo(...paste("request-times-out-does-not"));
    expect(status.sentence).toMatch(/^Requests of this member time out\. Leader not known/);
    expect(problems[0]?.sentence).toContain("time out before they are committed");
  });

  it("does not take a local client's certificate for a member's", async () => {
    const { problems } = await answerTo(...paste("does-not-take-local-clients"));
    expect(problems.map(({ kind }) => kind)).toEqual(["no-majority"]);
  });

  it("takes its year from a line that has one", async () => {
    const { problems } = await answerTo(...paste("takes-year-from-line-one"));
    expect(new Date(problems[0]?.from ?? 0).getUTCFullYear()).toBe(2020);
  });
});
