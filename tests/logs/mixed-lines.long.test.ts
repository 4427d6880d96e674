/** The ends of several members' logs in one file, and one member's logs that look like that. */
import { describe, expect, it } from "vitest";
import { LiveHistory, LogReader } from "#diagnosis/core/logs/index.ts";
import { historyOfLines, shifted } from "../support/server/log-samples.ts";
import { byFile, trueOutages } from "../support/server/true-outages.ts";
import { shortOrLong } from "../support/core/long.ts";

const isRefused = (lines: readonly string[]): boolean =>
  historyOfLines({ stdin: lines }).mixedFiles.length > 0;

const pfsd = (time: string, text: string): string => `2026/01/05 10:${time} [INFO]  ${text}`;
const ping = (time: string, host: number): string =>
  pfsd(time, `pnetserver: Got Ping from Node:%!(EXTRA globals.Node=10.0.0.${host}:22081)`);
const start = (time: string, host: number): string =>
  pfsd(time, `main: Peer address: 10.0.0.${host}:22081`);
const stands = (time: string): string => pfsd(time, "raft: Starting new election");
const wins = (time: string, term: number): string =>
  pfsd(time, `raft: Started leading for term  ${term}`);
const nats = (pid: number, time: string, text: string): string =>
  `[${pid}] 2026/01/05 10:${time} [INF] ${text}`;
const follows = (pid: number, time: string, leader: string): string =>
  nats(pid, time, `JetStream cluster new metadata leader: ${leader}/east`);

it.each<[string, readonly string[]]>([
  ["a win while it leads", [wins("00:10", 3), ping("00:20", 2), wins("00:30", 5)]],
  [
    "candidacies of a leader",
    [wins("00:10", 3), stands("00:20"), stands("00:25"), ping("00:26", 2)],
  ],
  [
    "a term that goes back",
    [wins("00:10", 5), pfsd("00:20", "raft: Stopped leading"), ping("00:21", 2), wins("00:30", 3)],
  ],
  ["life after a shutdown", [pfsd("00:10", "main: SIGTERM received. Exiting."), ping("00:40", 2)]],
  ["pings in pairs", [ping("00:10", 3), ping("00:10", 3), ping("01:10", 3), ping("01:10", 3)]],
  ["a ping from its own new name", [start("00:10", 1), ping("00:20", 2), start("00:20", 2)]],
  [
    "three views of one minute",
    [
      [ping("00:10", 2), ping("00:20", 3), stands("00:50")],
      [ping("00:05", 1), ping("00:20", 3), stands("00:30"), stands("00:45")],
      [stands("00:03"), ping("00:05", 1), ping("00:10", 2), stands("00:40")],
    ].flat(),
  ],
  [
    "two processes at a time",
    [follows(7, "00:10.000", "a"), follows(7, "00:30.000", "b"), follows(8, "00:20.000", "c")],
  ],
  [
    "two views of one election",
    [
      nats(1, "00:10.000", "Self is new JetStream cluster metadata leader"),
      follows(1, "00:10.002", "a"),
    ],
  ],
  ["a server that follows itself", [nats(1, "00:10.000", "Name: a"), follows(1, "00:20.000", "a")]],
  [
    "two servers that start together",
    [
      nats(1, "00:10.000", "Name: a"),
      nats(1, "00:13.000", "Name: b"),
      follows(1, "00:20.000", "c"),
    ],
  ],
])("%s: these are several members", (_, lines) => {
  expect(isRefused(lines)).toBe(true);
});

it.each<[string, readonly string[]]>([
  [
    "a peer starts again just after its ping",
    [ping("00:10", 2), ping("00:11", 2), ping("01:11", 2)],
  ],
  ["a peer crashes again and again", [10, 11, 14, 15, 18, 19].map((at) => ping(`00:${at}`, 2))],
  ["only its wins were picked out", [wins("00:10", 3), wins("00:30", 5)]],
  [
    "it starts again with a clock that is behind",
    [
      follows(7, "00:10.000", "a"),
      follows(7, "00:30.000", "b"),
      nats(8, "00:15.000", "Starting nats-server"),
      follows(8, "00:20.000", "b"),
    ],
  ],
])("%s: this may be one member", (_, lines) => {
  expect(isRefused(lines)).toBe(false);
});

it("a long followed log can still turn out to be of several members", () => {
  const reader = new LogReader(2026);
  const file = reader.open("stdin");
  const live = new LiveHistory(() => ({ kind: "logs" }), 4);
  const minutes = Array.from({ length: 20 }, (_, minute) => ping(`${minute + 10}:00`, 2));
  for (const lines of [[...minutes, wins("29:10", 3)], [wins("29:20", 5)]]) {
    file.add(`${lines.join("\n")}\n`);
    live.update(reader.result, 0);
  }
  expect([live.recent?.mixedFiles, live.messages]).toEqual([["stdin"], []]);
});

it("the lines that following has forgotten make no log one of several members", () => {
  const reader = new LogReader(2026);
  const file = reader.open("stdin");
  const live = new LiveHistory(() => ({ kind: "logs" }), 4);
  const stop = pfsd("00:10", "main: SIGTERM received. Exiting.");
  const minutes = Array.from({ length: 20 }, (_, minute) => ping(`${minute + 10}:00`, 2));
  const before = [stop, start("00:15", 1), ping("00:40", 3), start("09:00", 1), ...minutes];
  for (const lines of [before, [wins("29:20", 5)]]) {
    file.add(`${lines.join("\n")}\n`);
    live.update(reader.result, 0);
  }

  expect(live.recent?.mixedFiles).toEqual([]);
  expect(JSON.stringify(live.messages)).toContain('"state":"leader"');
});

const outages = trueOutages().filter(({ name }) => /^(?:pfsd|nats)/.test(name));

describe.each(outages)("$name", ({ lines }) => {
  const logs = Object.values(byFile(lines));

  it("the last 50 lines of each log are not one member's", () => {
    const { members } = historyOfLines({ stdin: logs.flatMap((own) => own.slice(-50)) });
    expect(members.filter(({ files }) => files.length > 0)).not.toHaveLength(1);
  });

  it.each(["", ">"])("one log that is cut at 80 columns with '%s' is one member's", (mark) => {
    const cut = (line: string) =>
      line.length > 80 ? line.slice(0, 80 - mark.length) + mark : line;
    expect(logs.map((own) => own.map(cut)).filter(isRefused)).toEqual([]);
  });

  it("one log is read, also if it repeats itself or its clock was set back", () => {
    const forms = logs.flatMap((all) => {
      const own = all.slice(-60);
      return shortOrLong([0.5], [0.3, 0.5, 0.8]).flatMap((share) => {
        const cut = Math.floor(own.length * share);
        const before = own.slice(0, cut);
        const after = own.slice(cut);
        return [
          [...own, ...own],
          [...after, ...before],
          [...before, ...before.slice(-10), ...after],
          ...[3, 60, 120].map((by) => [...before, ...after.map((line) => shifted(line, -by))]),
        ];
      });
    });

    expect(forms.filter(isRefused)).toEqual([]);
  });
});
