/** What can't be read, or must be assumed, is said, and weakens what rests on absent lines. */
import { expect, it } from "vitest";
import { noRaftText, readLogs } from "#diagnosis/core/logs/index.ts";
import {
  type LogLines,
  changeLines,
  historyOfLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";
import { pattern, winSource } from "../support/core/wins.ts";

const ETCD = sampleLogs("etcd-3.5-json");
const CONSUL = sampleLogs("consul");
const textOf = (logs: LogLines) => terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");
const withLast = (logs: LogLines, file: string, line: string) => ({
  ...logs,
  [file]: [...logs[file]!, line],
});

it.each([
  ["a time of unknown form", `05 Frimaire 10:00:21 c3000000000000c3 became leader at term 4`],
  ["an unknown wording", '{"ts":"2026-01-05T10:00:21Z","msg":"c3000000000000c3 won at term 4"}'],
  ["a pager's mark", "2026-01-05T10:00:21Z c3000000000000c3 stepped down to foll>"],
  ["a lost end", `{"ts":"2026-01-05T10:00:21Z","msg":"c3000000000000c3 became leader at term 4`],
])("a last line with %s is counted, and the cluster is not called healthy", (_, line) => {
  const place = `etcd-c.log:${ETCD["etcd-c.log"]!.length + 1}`;
  expect(textOf(ETCD)).toMatch(/^Healthy/);
  expect(textOf(withLast(ETCD, "etcd-c.log", line))).toContain(
    `etcd-b leads, as far as is known. 1 line about Raft could not be read: ${place}.`,
  );
});

it("a line that borrows its time may belong anywhere", () => {
  const logs = withLast(ETCD, "etcd-c.log", "Frimaire c3000000000000c3 became follower at term 3");
  expect(textOf(logs)).toMatch(/^etcd-b leads, as far as is known.*given that of a line nearby/);
});

it("the caveat that recordings carry names no folder", () => {
  const lines = [...ETCD["etcd-b.log"]!, "2026-01-05T10:00:21Z c3000000000000c3 won at term 4"];
  expect(historyOfLines({ "/home/me/b.log": lines }).caveat).toMatch(/read: b\.log:\d+$/);
});

it("unread lines weaken the reason of an election near them, and no later state", () => {
  const logs = changeLines(ETCD, (line) =>
    line.includes("became leader at term 2") ? [line, line.replace("became", "crowned")] : line,
  );
  expect(historyOfLines(ETCD).elections[0]?.confidence).toBe("proven");
  expect(historyOfLines(logs).elections[0]?.confidence).toBe("probable");
  expect(textOf(logs)).toMatch(/^Healthy.*\(probably: some lines could not be read\)/);
});

it("what a client has stored is not Raft's, whatever it says", () => {
  const request = `key:"/a" value:"c3000000000000c3 became leader at term 9"`;
  const line = JSON.stringify({ ts: "2026-01-05T10:00:19Z", msg: "served a range", request });
  const { facts, unreadCount } = readLines(withLast(ETCD, "etcd-c.log", line));
  expect([facts.length, unreadCount]).toEqual([readLines(ETCD).facts.length, 0]);
});

it.each([
  ["Jan 05 10:00:01 a etcd[1]:", "The times in a.log have no year: 2026 was assumed."],
  ["2026-01-05 10:00:01 I | raft:", "The times in a.log have no zone"],
  ["1/5/2026 10:00:01 AM", "A date such as 1/2 in a.log was read as January 2."],
  ["[ 1234.567890] a etcd[1]:", "The times in a.log count from the machine's start"],
])("says what it assumes of %s", (prefix, sentence) => {
  const lines = [`${prefix} a1000000000000a1 became leader at term 2`];
  expect(textOf({ "a.log": lines })).toContain(sentence);
});

it("assumes nothing of complete times", () => {
  expect(readLines(CONSUL).assumed).toEqual([]);
});

it.each([false, true])("New Year lies between two lines, newest first: %s", (isReversed) => {
  const lines = [
    "Dez 31 23:59:58 a etcd[1]: a1000000000000a1 became candidate at term 2",
    `Jan 01 00:00:01 a etcd[1]: a1000000000000a1 became leader at term 2`,
  ];
  const [first, last] = historyOfLines({ "a.log": isReversed ? lines.toReversed() : lines }).facts;
  expect(last!.at - first!.at).toBe(3_000);
});

it("lines without any time, as of `journalctl -o cat`, still tell who led", async () => {
  const lines = sampleLogs("etcd-3.3-capnslog")["etcd-a.log"]!;
  const text = lines.map((line) => line.replace(/^.*?\| \w+: /, "")).join("\n");
  const parts = (async function* () {
    yield await Promise.resolve(text);
  })();
  const { logs, notes } = await readLogs({ texts: [{ name: "a", parts }], notes: [] }, 2026);
  expect(terminalTextOf(logs)).toMatch(pattern`${winSource("etcd-a", { term: 2 })}`);
  expect(notes.join()).toContain("without a time");
});

it("a part of a member list is not taken for all of it", () => {
  const cut = changeLines(CONSUL, (line) => line.replace(/ \{Suffrage:Voter ID:id-c.*/, ""));
  expect(historyOfLines(cut).areAllMembersKnown).toBe(false);
  expect(readLines(cut).unreadCount).toBeGreaterThan(0);
});

it("members on one machine are not one member", () => {
  const logs = sampleLogs("rabbitmq");
  const wrapped = changeLines(logs, (line) => `Jan 05 10:00:07 laptop rabbitmq[1]: ${line}`);
  const namesOf = (all: LogLines) => historyOfLines(all).members.map(({ name }) => name);
  expect(namesOf(wrapped)).toEqual(namesOf(logs));
});

it.each([
  ["2026/01/05 10:00:00 [INFO] raft: Compacting logs from 1 to 9", /^Raft has logged 1 line in it/],
  ["Frimaire: a1000000000000a1 crowned at term 2", /^1 line about Raft could not be read: a.log:1/],
  ["2026/01/05 10:00:00 [INFO] http: GET /v1/kv/a", /recognises no Raft lines/],
])("says that no line is about Raft only when that is so: %s", async (line, sentence) => {
  const parts = (async function* () {
    yield await Promise.resolve(line);
  })();
  const { logs } = await readLogs({ texts: [{ name: "a.log", parts }], notes: [] }, 2026);
  expect(noRaftText(logs)).toMatch(sentence);
});

const timeIn = (line: string) => /\d\d:\d\d:\d\d\.\d+/.exec(line)?.[0] ?? "";

it.each(["outages/full-disk-a", "outages/consul-disk-full"])(
  "%s in one file blames nobody for a line without a writer",
  (folder) => {
    const lines = Object.values(sampleLogs(folder)).flat().filter(timeIn);
    const text = textOf({
      "all.log": lines.toSorted((a, b) => timeIn(a).localeCompare(timeIn(b))),
    });
    expect(text).toMatch(/In all\.log, .*, so \d+ lines? without a writer's name w\w+ not read/);
    expect(text).not.toMatch(/^Healthy|disk is full/);
  },
);

it("Consul and Nomad in the same journals are two clusters", () => {
  const journal = (logs: LogLines, program: string) =>
    changeLines(logs, (line, file) => `Jan 05 10:00:00 ${file.slice(0, 8)} ${program}[1]: ${line}`);
  const consul = journal(CONSUL, "consul");
  const nomad = journal(sampleLogs("nomad"), "nomad");
  const both = changeLines(consul, (line, file) =>
    line === consul[file]!.at(-1) ? [line, ...nomad[file]!] : line,
  );
  const names = historyOfLines(both).groups.map(({ name }) => name);
  expect(names).toEqual(["consul of id-a", "nomad of id-a"]);
});

it("a log that has ended too fills in for nobody", () => {
  const isEarly = (line: string) => timeIn(line) < "10:00:02";
  const logs = changeLines(ETCD, (line, file) =>
    file === "etcd-b.log" || isEarly(line) ? line : [],
  );
  const gaps = historyOfLines(logs).gaps.filter(({ why }) => why === "ends early");
  expect(gaps.map(({ others }) => others.map(({ name }) => name))).toEqual([
    ["etcd-b"],
    ["etcd-b"],
  ]);
});
