import { expect, it, test } from "vitest";
import { reportOfLogs, answerJson, answerOf } from "#diagnosis/core/answer/index.ts";
import { LogReader, historyEnd, historyOf } from "#diagnosis/core/logs/index.ts";

function read(...files: readonly (readonly string[])[]) {
  const reader = new LogReader(2026);
  for (const [index, lines] of files.entries()) {
    const file = reader.open(`m${index + 1}.log`, true);
    file.add(`${lines.join("\n")}\n`);
    file.end();
  }

  const logs = reader.result;
  const history = historyOf(reader.result);
  const answer = answerOf(reportOfLogs(history, logs));
  return { logs, history, json: answerJson(answer), end: answer.clock.dated(historyEnd(history)) };
}

const pfsd = (time: string, text: string): string => `2026/03/09 10:${time} [INFO]  ${text}`;
const won = (time: string, term: number): string =>
  pfsd(time, `raft: Started leading for term  ${term}`);
const START = pfsd("00:00", "main: Peer address: 10.0.0.1:21575");
const OFFSET = pfsd("00:01", "intercom: 2026-03-09 10:00:01.853444793 +0530 IST m=+3.555552279");
const FOLLOWS = '[INFO]  raft: entering follower state: follower="Node at r1:4002 [Follower]"';
const local = (time: string): string => `2026/03/09 ${time} ${FOLLOWS}`;
const zoned = (time: string): string => `2026-03-09T${time}.000-0300 ${FOLLOWS}`;
const UNKNOWN = "on 2026-03-09 (time zone unknown)";

test.each([
  ["no zone", [START, won("00:05", 1)], `10:00:05 ${UNKNOWN}`],
  ["pfsd's offset", [START, OFFSET, won("00:05", 1)], "04:30:05 UTC on 2026-03-09"],
  [
    "one zone among local times",
    [local("10:00:01"), local("10:00:02"), zoned("10:00:03")],
    `10:00:03 ${UNKNOWN}`,
  ],
  [
    "one zone among times in UTC",
    [local("13:00:01"), local("13:00:02"), zoned("10:00:03")],
    `13:00:03 ${UNKNOWN}`,
  ],
  [
    "one local time among zones",
    [zoned("10:00:01"), zoned("10:00:02"), local("10:00:03")],
    "13:00:03 UTC on 2026-03-09",
  ],
])("a log with %s ends at the right time", (_, lines, expected) => {
  const { end, json } = read(lines);
  expect(end).toBe(expected);
  expect(json).toMatchObject({ zoneAssumed: expected.endsWith(UNKNOWN) || undefined });
});

it("a log that lacks its start is put into the zone of the others, with a note", () => {
  const { end, logs } = read([won("00:30", 2)], [START, OFFSET, won("00:05", 1)]);
  expect(end).toBe("04:30:30 UTC on 2026-03-09");
  expect(logs.assumed).toEqual([
    "The times in m1.log were taken to be in the zone of another log.",
  ]);
});

it("leaders that step down some seconds from the next win show no error of a clock", () => {
  const { history } = read(
    [won("05:09", 9), pfsd("05:58", "raft: Stopped leading"), won("07:45", 18)],
    [won("05:53", 15), pfsd("07:41", "raft: Stopped leading")],
  );
  expect([...history.clocks.values()].map(({ offsetMs }) => offsetMs)).toEqual([0, 0]);
});
