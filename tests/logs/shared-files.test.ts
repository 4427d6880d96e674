/** Files that hold the output of other programs beside that of the members. */
import { describe, expect, test } from "vitest";
import { readLines } from "../support/server/log-samples.ts";
import { answerTo } from "../support/server/paste-answer.ts";

const ID = "a100000000000000";
const time = (second: number): string =>
  new Date(Date.UTC(2026, 2, 10, 9, 0, second)).toISOString();
const etcd = (second: number, msg: string, level = "info"): string =>
  JSON.stringify({ level, ts: time(second), caller: "etcdserver/server.go:1", msg });
const consul = (second: number, line: string): string => `${time(second)} ${line}`;
const STANDS = etcd(0, `${ID} became candidate at term 2`);
const WINS = [STANDS, etcd(0, `${ID} became leader at term 2`)];
const LEADS = consul(0, "[INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state");

describe("another program's warnings", () => {
  const OTHER = [1, 2, 3].map((second) => `${time(second)} [WARN] index is not loaded`);
  const composed = (service: string, lines: readonly string[]): string[] =>
    lines.map((line) => `${service.padEnd(12)} | ${line}`);
  const journal = (program: string, lines: readonly string[]): string[] =>
    lines.map((line) => `Mar 10 09:00:03 srv-a ${program}[812]: ${line}`);

  const titled = (name: string, lines: readonly string[]): string[] => [
    `==> ${name} <==`,
    ...lines,
  ];

  test.each([
    ["compose", composed, [STANDS, etcd(4, "something odd", "warn")]],
    [
      "a journal",
      journal,
      [LEADS.replaceAll("Leader", "Candidate"), consul(4, "[WARN] agent: something odd")],
    ],
    ["a dump with sections", titled, [STANDS, etcd(4, "something odd", "warn")]],
  ])("in %s name their writer, and follow the member's", (_, wrap, own) => {
    const { unexplained } = answerTo(...wrap("search", OTHER), ...wrap("store", own));
    const [first, second] = unexplained?.warnings ?? [];
    expect(first?.text).toContain("something odd");
    expect(first?.note).not.toContain("member");
    expect(second?.note).toContain("from search, not a known member");
    expect(unexplained?.check).toContain(`from line ${first?.place.line}.`);
  });

  test("are not those of a host that is named like a member", () => {
    const { unexplained } = answerTo(...composed("store-1", WINS), ...composed("store-2", OTHER));
    expect(unexplained?.warnings.map(({ note }) => note)).toEqual(["first at 09:00:01"]);
  });
});

describe("a section that is in alphabetical order by chance", () => {
  const notesOf = (lines: readonly string[]): string =>
    readLines({ "dump.log": lines }).assumed.join(" ");

  const ETCD = [
    etcd(0, `${ID} became follower at term 3`),
    etcd(0, `${ID} became leader at term 2`),
  ];

  const CONSUL = [
    consul(0, "[INFO] raft: Node at 10.0.0.1:8300 [Follower] entering Follower state"),
    LEADS,
  ];

  const KERNEL = ["==> kernel <==", "Linux srv-a 6.1.0"];

  test.each([
    ["etcd", ETCD],
    ["consul", CONSUL],
  ])("of %s doesn't make its dump a sorted one", (name, lines) => {
    const section = [`==> ${name} <==`, ...lines];
    expect(notesOf([...KERNEL, ...section])).not.toContain("alphabetical");
    expect(notesOf([...section, ...KERNEL])).not.toContain("alphabetical");
    expect(notesOf([...section, ...KERNEL].toSorted())).toContain("alphabetical");
  });
});
