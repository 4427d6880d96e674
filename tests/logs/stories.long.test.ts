/** Logs of real clusters that went through several faults: whole, in part, and by wrong clocks. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { LogHistory } from "#diagnosis/core/logs/index.ts";
import { explanationsOf } from "#diagnosis/core/logs/recording/explanations.ts";
import { messagesOf } from "#diagnosis/core/logs/recording/to-recording.ts";
import {
  type LogLines,
  changeLines,
  historyOfLines,
  readLines,
  sampleLogs,
  shifted,
} from "../support/server/log-samples.ts";
import { shortOrLong } from "../support/core/long.ts";

const clock = (at: number | undefined) => at && new Date(at).toISOString().slice(11, 23);

/** Of each change of leader: to whom what happened, and who won. */
const changesIn = ({ elections }: LogHistory) =>
  elections
    .filter(({ winner }) => winner !== undefined)
    .map(
      ({ culprit, cause, winner }) =>
        `${culprit?.at(-1) ?? "?"} ${cause ?? "?"}: ${winner?.name.at(-1)}`,
    );

describe.each([
  ["consul", ["a stopped: b", "b unreachable: a", "a shutdown: b"]],
  ["consul-json", ["c stopped: a", "a unreachable: c", "c shutdown: a"]],
  ["nomad", ["c stopped: a", "a unreachable: c", "c shutdown: b", "b transfer: c"]],
  ["vault", ["a stopped: c", "c unreachable: a", "a shutdown: b", "b transfer: c"]],
  ["nats-debug", ["a stopped: b", "? ?: c", "c shutdown: a"]],
  ["etcd-seconds", ["2 stopped: 1", "1 lost-majority: 1", "1 late-heartbeats: 3"]],
])("%s", (name, changes) => {
  const logs = sampleLogs(`stories/${name}`);
  const history = historyOfLines(logs);

  it("tells what happened to each leader", () => {
    expect(readLines(logs).unread).toEqual([]);
    expect(history.members.map(({ files }) => files.length)).toEqual([1, 1, 1]);
    expect(changesIn(history).slice(-changes.length)).toEqual(changes);
    expect(history.leaders.at(-1)?.until).toBeUndefined();
    expect([...history.clocks.values()].map(({ offsetMs }) => offsetMs)).toEqual([0, 0, 0]);
  });

  it("never shows two leaders for any time", () => {
    const leading = new Set<string>();
    let latest = 0;
    for (const { at, message } of messagesOf(history, { kind: "logs" })) {
      if (message.type !== "nodechange") continue;
      if (at > latest) expect(leading.size, `at ${latest}`).toBeLessThan(2);
      latest = at;
      if (message.node.state?.startsWith("leader")) {
        leading.add(message.node.uuid);
      } else {
        leading.delete(message.node.uuid);
      }
    }
  });

  it.each([-3_600, -37, 37, 3_600])("tells the same if a clock is off by %i s", (seconds) => {
    const [, second] = Object.keys(logs);
    const off = historyOfLines(
      changeLines(logs, (line, file) => (file === second ? shifted(line, seconds) : line)),
    );
    const { offsetMs = 0, errorMs = 0 } = off.clocks.get(off.members[1]!) ?? {};
    expect(Math.abs(offsetMs - 1_000 * seconds)).toBeLessThanOrEqual(errorMs);
    expect(changesIn(off).slice(-changes.length)).toEqual(changes);
  });
});

it.each([
  ["consul", "01:20:00", "a shutdown: b"],
  ["nomad", "01:21:00", "b transfer: c"],
  ["etcd-seconds", "01:22:15", "1 late-heartbeats: 3"],
])("%s: logs that begin after a leader's election tell why it went", (name, begin, change) => {
  const late = changeLines(sampleLogs(`stories/${name}`), (line) =>
    (/\d\d:\d\d:\d\d/.exec(line)?.[0] ?? "") >= begin ? line : [],
  );
  expect(changesIn(historyOfLines(late))).toEqual([change]);
});

it("a killed leader leads until its connections close", () => {
  const [first] = historyOfLines(sampleLogs("stories/etcd-seconds")).leaders;
  expect(clock(first?.from)).toBe("01:21:23.000");
  expect(clock(first?.until)).toMatch(/^01:21:41\.7/);
});

it.each(["consul", "vault", "nats-debug"])(
  "%s: nobody is without contact for longer than it was",
  (name) => {
    const { events } = historyOfLines(sampleLogs(`stories/${name}`));
    const cuts = events.filter(({ type }) => type === "lost-contact");
    expect(cuts.filter(({ at, until = at }) => until - at > 17_000)).toEqual([]);
  },
);

it("any parts of the logs name only true leaders, and move no clock that was right", async () => {
  const stories = ["consul", "consul-json", "nomad", "vault", "nats-debug", "etcd-seconds"].map(
    (name) => sampleLogs(`stories/${name}`),
  );
  const wholes = stories.map((logs) => historyOfLines(logs));
  const part = fc.tuple(fc.nat(100), fc.nat(100));

  const property = fc.property(fc.nat(5), fc.tuple(part, part, part), (story, parts) => {
    const files = Object.entries(stories[story]!).map(([file, lines], index) => {
      const ends = parts[index]!.map((share) => (lines.length * share) / 100);
      return [file, lines.slice(Math.min(...ends), Math.max(...ends))] as const;
    });

    const { members, leaders, clocks } = historyOfLines(Object.fromEntries(files));
    expect(new Set(members.map(({ name }) => name)).size).toBe(members.length);
    expect(members.filter((member) => member.files.length > 1)).toEqual([]);
    expect([...clocks.values()].filter(({ offsetMs }) => offsetMs !== 0)).toEqual([]);

    for (const { leader, term, from, until = Infinity } of leaders) {
      expect(until).toBeGreaterThanOrEqual(from);
      if (term === undefined || leader.files.length === 0) continue;
      expect(leader.files).toEqual(
        wholes[story]!.leaders.find((leadership) => leadership.term === term)?.leader.files,
      );
    }
  });

  await fc.assert(property, { numRuns: shortOrLong(30, 150) });
});

it("a follower that stands still does not count as up, and its outage has two cards", () => {
  const history = historyOfLines(sampleLogs("stories/etcd-seconds"));
  const states = [...messagesOf(history, { kind: "logs" })].flatMap(({ at, message }) =>
    message.type === "nodechange" && message.node.uuid === "m3" ? [{ at, ...message.node }] : [],
  );

  const stateAt = (time: string) =>
    states
      .findLast(({ at }) => at <= Date.parse(`2026-12-25T${time}Z`))
      ?.state?.match(/^follower(?:\|unreachable)?/)?.[0];

  expect(["01:21:45", "01:21:58", "01:22:10"].map(stateAt)).toEqual([
    "follower",
    "follower|unreachable",
    "follower",
  ]);

  expect(explanationsOf(history).flatMap(({ term }) => term ?? [])).toEqual([2, 3, 4, 12, 13]);
});

it.each([
  ["raft-clocks", [0, -3_600_000, 37_500]],
  ["ovsdb-clocks", [0, 754_000, -4_200]],
])("%s: two clocks are corrected, though no vote is logged at both ends", (name, offsets) => {
  const { members, clocks } = historyOfLines(sampleLogs(`stories/${name}`));
  expect(members).toHaveLength(3);
  for (const [index, member] of members.entries()) {
    expect(Math.abs(clocks.get(member)!.offsetMs - offsets[index]!)).toBeLessThan(250);
  }
});

describe("collected otherwise", () => {
  const leadersIn = (logs: LogLines) => {
    const { members, leaders, clockJumps } = historyOfLines(logs);
    const order = leaders.map(({ leader }) => leader);
    return [
      members.length,
      clockJumps,
      leaders.map(({ leader, from }) => [order.indexOf(leader), from]),
    ];
  };

  const half = (lines: readonly string[]) => lines.length >> 1;
  const PATHS: readonly ((place: number) => string)[] = [
    (n) => `logs/${n}.log`,
    (n) => `srv-20261225-node${n}.log`,
    (n) => `raft.log.node${n}`,
  ];

  it.each(["consul", "consul-json", "nats-debug", "etcd-seconds"])(
    "%s has the same leaders",
    (name) => {
      const logs = sampleLogs(`stories/${name}`);
      const all = Object.values(logs);

      const forms = [
        ...PATHS.map((path) => all.map((lines, n) => [path(n), lines] as const)),
        ...["-previous.log", "-2026-12-24.log", ".log.1"].map((ending) =>
          all.flatMap(
            (lines, n) =>
              [
                [`pod-${n}${ending}`, lines.slice(0, half(lines))],
                [`pod-${n}.log`, lines.slice(half(lines))],
              ] as const,
          ),
        ),
        all.map((lines, n) => [`twice-${n}.log`, [...lines, ...lines.slice(half(lines))]] as const),
      ];
      for (const files of forms) {
        expect(leadersIn(Object.fromEntries(files)), files[0]?.[0]).toEqual(leadersIn(logs));
      }
    },
  );

  it.each(["consul", "nats-debug"])("%s has them in one file, too", (name) => {
    const logs = sampleLogs(`stories/${name}`);
    const prefixed = Object.values(logs).flatMap((lines, n) =>
      lines.map((line) => `10.0.0.${n}: ${line}`),
    );
    for (const lines of [Object.values(logs).flat(), prefixed]) {
      expect(leadersIn({ "all.log": lines })).toEqual(leadersIn(logs));
    }
  });
});

it.each(["consul", "consul-json", "nomad", "vault", "nats-debug"])(
  "%s: without one log, no other member is blamed for certain",
  (name) => {
    const logs = sampleLogs(`stories/${name}`);
    const whole = historyOfLines(logs);
    const filesOf = ({ members }: LogHistory, culprit?: string) =>
      members.find((member) => member.name === culprit)?.files[0];
    for (const missing of Object.keys(logs)) {
      const part = historyOfLines({ ...logs, [missing]: [] });
      expect(part.members).toHaveLength(3);
      for (const { term, culprit, confidence } of part.elections) {
        const truth = whole.elections.find((election) => election.term === term);
        expect(truth).toBeDefined();
        if (confidence === "proven" && culprit !== undefined) {
          expect(filesOf(part, culprit) ?? missing).toBe(filesOf(whole, truth?.culprit));
        }
      }
    }
  },
);
