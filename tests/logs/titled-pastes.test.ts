/** Pastes with the lines of several members, and details that a few lines don't bear out. */
import { expect, test } from "vitest";
import { answerTo } from "../support/server/paste-answer.ts";
import { readLines, sampleLogs, terminalTextOf } from "../support/server/log-samples.ts";
import { pastesOf } from "../support/server/pastes.ts";

const paste = pastesOf("titled-pastes");
const at = (second: number, line: string): string =>
  `${new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString()} ${line}`;
const textOf = (...lines: string[]) =>
  terminalTextOf(readLines({ "paste.log": lines })).replaceAll(/\s+/g, " ");
const namesOf = (...lines: string[]) => answerTo(...lines).members.map(({ name }) => name);
const role = (state: string) =>
  `[INFO] raft: Node at 10.0.0.1:8300 [${state}] entering ${state} state`;
const FULL = at(1, '[ERROR] raft: failed to commit logs: error="no space left on device"');
const ALONE = at(0, "[WARN] raft: no known peers, aborting election");

test.each([
  ["**s1**", "**s2**"],
  ["## Logs of s1", "## Logs of s2"],
  ["s1 log:", "s2 log:"],
  ["Here is s1:", "And this is the log of s2:"],
  ["We lost s3. Here's what `s1` says:", "Finally, server **s2** (the new one):"],
  ["s1 | CHANGED | rc=0 >>", "s2 | CHANGED | rc=0 >>"],
  [
    "==== START logs for container c of pod db/s1 ====",
    "==== START logs for container c of pod db/s2 ====",
  ],
  ["$ kubectl -n db logs --tail 9 s1", "$ kubectl logs -n db2 s2 | grep raft"],
  ["root@s1:~# journalctl -u consul", "[root@s2 ~]# journalctl -u consul"],
])("the titles %s and %s name the writers of the lines below them", (one, other) => {
  const lines = [one, FULL, "", other, "...", ALONE];
  expect(answerTo(...lines).kinds.toSorted()).toEqual(["disk-full s1", "not-joined s2"]);
  expect(textOf(...lines)).toContain("paste.log:6");
});

test.each([
  ["Attempt 1:", "Attempt 2:"],
  ["**s1**", "**s1**"],
  ["Before", "After"],
  ["Here is s1:", "then s2 died:"],
  ["Here is s1:", "This is after we stopped s2:"],
  ["Here is s1:", "Now the leader is s2:"],
  ["Here is s1:", "And this is what it says of s2:"],
  ["Here is attempt 1:", "And this is attempt 2:"],
])("the titles %s and %s don't make two members", (one, other) => {
  expect(namesOf(one, FULL, other, ALONE)).toHaveLength(1);
});

test.each(["nats", "consul", "etcd-3.5-json"])(
  "%s in fences below prose is as in files",
  (folder) => {
    const logs = Object.values(sampleLogs(folder));
    const titles = ["Here is n1:", "And this is the log of n2:", "n3 shows this:"];

    const paste = logs.flatMap((lines, index) => [
      titles[index]!,
      "",
      "```text",
      ...lines,
      "```",
      "",
    ]);

    const files = Object.fromEntries(logs.map((lines, index) => [`n${index + 1}.log`, lines]));
    const [pasted, apart] = [{ "paste.log": ["Hi, can you help?", "", ...paste] }, files].map(
      (each) =>
        terminalTextOf(readLines(each))
          .replaceAll(/\w+\.log(?::\d+)?|line \d+/gi, "")
          .split("History:")[0],
    );

    expect(pasted).toBe(apart);
  },
);

test("a line without a time is quoted without one, and not as the last", () => {
  const { problems } = answerTo("==> Starting Nomad agent...", "panic: log not found", "exit 2");
  expect(Object.keys(problems[0]?.evidence[0] ?? {})).toEqual(["file", "line", "text", "quote"]);
});

test("a member whose last sign is a higher term is not called a follower", () => {
  const { members } = answerTo(...paste("member-whose-last-sign-higher"));
  expect(members.find(({ name }) => name === "10.0.0.2:8300")?.state).not.toContain("follower");
});

test.each([
  ["refused to recover cluster with no initial state", "lost-data"],
  ["can't parse the list", "crash"],
])("a recovery that fails forms no new cluster: %s", (why, kind) => {
  const { problems } = answerTo(
    at(0, "[INFO] agent.server: found peers.json file, recovering Raft configuration..."),
    at(0, `[ERROR] agent: Error starting agent: error="recovery failed: ${why}"`),
  );
  expect(problems.map((problem) => problem.kind)).toEqual([kind]);
});

test("a member that logs long after its shutdown is not said to be down", () => {
  const stop = at(0, "[INFO] agent: Caught signal: terminated");
  const text = textOf(at(0, role("Follower")), stop, at(400, "[INFO] agent: (LAN) joined: 3"));
  expect(text).toContain("was told to stop at 09:00:00, but ran at 09:06:40");
});

test("a shutdown alone doesn't hide the errors before it", () => {
  const text = textOf(...paste("shutdown-alone-doesnt-hide-errors"));
  expect(text).toContain("grpc: can't serve: x509");
});

test("etcd checks only the names of peers, so one such line is enough", () => {
  const error = '(error "x509: certificate is valid for 10.0.0.1, not 10.0.0.4", ServerName "")';
  const line = at(0, `I | embed: rejected connection from "10.0.0.4:40000" ${error}`);
  expect(answerTo(line).problems).toMatchObject([{ kind: "certificate", confidence: "proven" }]);
});

test("a peer that only a problem names is among the members", () => {
  const late = at(0, "[WARN] raft: Failed to contact 10.0.0.2:8300 in 600ms");
  expect(namesOf(late)).toContain("10.0.0.2:8300");
});

test("a broker of Kafka that sees epochs pass has no leader, and no vote", () => {
  const state = (epoch: number) => `Unattached(epoch=${epoch}, voters=[0, 1, 2])`;
  const lines = [5, 6, 7].map(
    (epoch) =>
      `[2026-03-10 09:00:00,${epoch}00] INFO [RaftManager id=9] Completed transition to ` +
      `${state(epoch)} from ${state(epoch - 1)} (org.apache.kafka.raft.QuorumState)`,
  );
  expect(textOf(...lines)).toMatch(
    /^node 9 has had no leader .* node 0, node 1 and node 2 may have one/,
  );
});

test("a crash has its own time, not that of the first complaint", () => {
  const { problems } = answerTo(...paste("crash-own-time-not-first"));
  expect(problems.map(({ sentence }) => sentence)).toEqual([
    "This member crashed at 09:00:09 because its disk is full.",
  ]);
});

test.each([
  ["Sun 2023-03-05 00:18:35 UTC; 3min ago", "Mar 05", "2023-03-05"],
  ["Sun 2023-03-05 00:18:35 UTC; 3min ago", "Feb 20", "2023-02-20"],
  ["Fri 2022-12-30 00:18:35 UTC; 1 week 2 days ago", "Jan 08", "2023-01-08"],
  ["Sun 2023-03-05 00:18:35 UTC; 2 years 1 month ago", "Apr 05", "on Apr 05"],
])("systemctl's status since %s gives the year of a line of %s", (since, day, date) => {
  const { ending } = answerTo(
    `     Active: active (running) since ${since}`,
    `${day} 00:22:04 s1 etcd[7]: a1000000000000a1 became candidate at term 3`,
  );
  expect(ending).toContain(date);
});

test("lines that systemctl has shortened to one width are not joined", () => {
  const line = (second: number) =>
    `Mar 01 02:26:${second} s1 etcd[7]: health check for peer b2000000000000b2 could not ` +
    'connect: dial ...AGE")';
  const { ending } = answerTo("-".repeat(line(10).length), line(10), line(20), line(30));
  expect(ending).toContain("02:26:30");
});

test("a leader that is missed minutes later has not lost the lead", () => {
  const text = textOf(...paste("leader-missed-minutes-later-not"));
  expect(text).not.toContain("lost the lead");
});

test("requests that time out beside a slow disk say nothing of the majority", () => {
  const { kinds } = answerTo(...paste("requests-time-out-beside-slow"));
  expect(kinds).toEqual(["slow-disk this member"]);
});

test("a tool of OVSDB that gives up waiting has not shut its server down", () => {
  const ends = (signal: string) =>
    `2026-03-10T09:00:09Z|00002|fatal_signal|WARN|terminating with signal ${signal}`;
  const starts = "2026-03-10T09:00:00Z|00001|raft|INFO|term 2: starting election";
  expect(textOf(starts, ends("15 (Terminated)"))).toContain("was shut down");
  expect(textOf(starts, ends("14 (Alarm clock)"))).not.toContain("shut down");
});

test("a peer that has not answered for days may be gone for good", () => {
  const failed = "[ERR] raft: Failed to heartbeat to 10.0.0.2:8300: dial tcp: i/o timeout";
  const after = (time: string) =>
    textOf(at(0, failed), at(1, `[DEBUG] raft: Failed to contact 10.0.0.2:8300 in ${time}`));
  expect(after("50h4m2.5s")).toMatch(/no answer from it for 50 hours or more.*gone for good/);
  expect(after("4m2.5s")).not.toMatch(/hours|gone for good/);
});

test.each([
  ["<Warning> Keeper: Election timeout, asking the others", "from line 2"],
  ["[Error] store: checksum mismatch in segment 4", "from line 2"],
  ["hook.rs:8: [ERROR] thread 'main' panicked 'no id' at main.rs:3", "the fatal one"],
])("a line of an unknown kind has a check: %s", (line, check) => {
  expect(textOf(at(0, role("Follower")), at(1, line))).toContain(check);
});

test("a leader that panics has no time of death, nor an election that the lines lack", () => {
  const text = textOf(at(0, "[INFO] nomad: cluster leadership acquired"), "panic: runtime error");
  expect(text).toContain("09:00:00.000 to 09:00:00.000 or later");
  expect(text).toContain("paste.log:2, 09:00:00, or later");
  expect(text).not.toContain("started an election");
});

test("a line without a time is not dated 1970", () => {
  const { problems } = answerTo(...paste("line-without-time-not-dated"));
  expect(problems.map(({ sentence }) => sentence)).toEqual([
    "This member's data is probably damaged.",
  ]);
});

test("the level that a banner names is no warning", () => {
  const text = textOf("Log Level: WARN", at(0, role("Follower")), at(1, "[WARN] serf: odd"));
  expect(text).toContain("Read paste.log from line 3.");
});

test("the warnings of NATS's groups have one shape", () => {
  const nats = (line: string) => `[7] 2026/03/10 09:00:00.000001 ${line}`;
  const warns = (group: string) =>
    nats(`[WRN] RAFT [abcdWXYZ - S-R3F-${group}] Error storing entry to WAL`);
  const text = textOf(nats("[INF] Starting nats-server"), warns("aaaaBBBB"), warns("ccccDDDD"));
  expect(text).toMatch(/2 times paste.log:2.*Error storing entry to WAL/);
});
