/** Lines that a copy, a dump or journald has changed give the same answer, or say so. */
import { expect, test } from "vitest";
import { answerTo } from "../support/server/paste-answer.ts";

const REJECTED = JSON.stringify({
  level: "warn",
  ts: "2026-03-10T09:00:00.500Z",
  msg: "prober detected unhealthy status",
  "remote-peer-id": "b2000000000000b2",
  error: "x509: certificate signed by unknown authority",
});
const inJournal = (line: string): string =>
  JSON.stringify({ __REALTIME_TIMESTAMP: "1773133200500000", MESSAGE: [...Buffer.from(line)] });

test.each([
  ["backslashes", REJECTED.replaceAll('"', '\\"')],
  ["entities", REJECTED.replaceAll('"', "&quot;")],
  ["bytes", inJournal(REJECTED)],
])("a line in %s keeps its fields", (_, line) => {
  expect(answerTo(line).kinds).toEqual(["certificate b2000000000000b2"]);
});

test("a line in bytes may be a telling one", () => {
  const line = "2026-03-10T09:00:00.500Z [WARN] raft: no known peers, aborting election";
  expect(answerTo(inJournal(line)).kinds).toEqual(["not-joined this member"]);
});

test.each([
  ["07:00:01", "07:00:00 UTC"],
  ["09:13:00", "09:00:00 on 2026-03-10 (time zone unknown)"],
])("only a prompt wrapper gives the zone: %s", (stamp, end) => {
  const line = "[7] 2026/03/10 09:00:00.500000 [INF] Self is new JetStream cluster metadata leader";
  expect(answerTo(`2026-03-10T${stamp}.000Z ${line}`).ending).toContain(end);
});

test("seconds since the boot are no time beside the program's own dates", () => {
  const { history, ending } = answerTo(
    "[  100.000000] s1 consul[7]: ==> Starting Consul agent...",
    "[  101.000000] s1 consul[7]: 2026-03-10T09:00:00.500Z [INFO] raft: entering leader state",
    "[  102.000000] s1 consul[7]: ==> Consul agent running!",
  );
  expect(ending).toContain("09:00:00 UTC on 2026-03-10");
  expect(history.paragraphs.map(({ at }) => new Date(at).getUTCFullYear())).toEqual([2026]);
});

test.each([
  '[ERROR] raft: failed to appendEntries to: peer="{Voter 17bc3425-787a>',
  "[WARN] raft: unable to get address for server, using fallback address: id=17bc3425-7>",
])("what is left of a name is no member: %s", (line) => {
  const { members, kinds } = answerTo(
    "2026-03-10T09:00:00.500Z [INFO] raft: entering leader state",
    `2026-03-10T09:00:01.500Z ${line}`,
  );
  expect([members.length, kinds]).toEqual([1, []]);
});
