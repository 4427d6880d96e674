import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  LiveHistory,
  LogReader,
  hasRoles,
  historyOf,
  wholeHistoryOf,
} from "#diagnosis/core/logs/index.ts";
import { explanationsOf } from "#diagnosis/core/logs/recording/explanations.ts";
import { messagesOf } from "#diagnosis/core/logs/recording/to-recording.ts";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, assess, reduce } from "#viewer/core/cluster/index.ts";
import { type Message, decode } from "#viewer/core/protocol/index.ts";
import { type Past, readPast, writePast } from "#viewer/core/relay/index.ts";
import { type TimedLine, trueOutages } from "#tests/support/server/true-outages.ts";
import { LiveLogs } from "./live-logs.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const outages = trueOutages();
const linesOf = (name: string) => outages.find((outage) => outage.name === name)!.lines;
const DELAY_MS = 40;

/** Follows logs as a page does. */
class Viewer {
  now = 0;
  readonly logs = new LiveLogs(() => this.now);
  messages: { at: number; message: Message }[] = [];
  readonly explanations = new Map<unknown, object>();
  present = 0;
  reopenings = 0;
  readonly #files = new Map<string, { add(part: string): void }>();

  constructor(lines: readonly TimedLine[], now: number) {
    this.now = now;
    this.add(lines);
    this.logs.news();
    this.#take(this.logs.past());
  }

  add(lines: readonly TimedLine[]): void {
    for (const { file, text } of lines) {
      if (!this.#files.has(file)) this.#files.set(file, this.logs.open(file, `host of ${file}`));
      this.#files.get(file)!.add(`${text}\n`);
    }
  }

  update(now = this.now): void {
    this.now = now;
    const news = this.logs.news();
    if (news?.revises === "all") this.reopenings += 1;
    if (news !== undefined) this.#take(news.revises === "all" ? this.logs.past() : news);
  }

  /** The last word on each node. */
  get states(): Record<string, string | undefined> {
    const nodes = this.messages.flatMap(({ message }) =>
      message.type === "state" ? message.nodes : message.type === "nodechange" ? message.node : [],
    );
    return Object.fromEntries(nodes.map(({ uuid, state }) => [uuid, state]));
  }

  #take(sent: Past): void {
    const past = readPast(writePast(sent))!;
    expect(past.frames).toHaveLength(sent.frames.length);
    if (past.revises === "all") this.explanations.clear();
    const kept = past.revises === "all" ? -Infinity : past.revises ? past.start : Infinity;
    this.messages = this.messages.filter(({ at }) => at <= kept);
    this.present = past.start + past.now;

    for (const [index, frame] of past.frames.entries()) {
      const [read] = decode(frame.wire);
      if (read?.ok !== true) throw new Error(frame.wire);

      const at = past.start + frame.at;
      const message = read.value;
      expect(at).toBeGreaterThanOrEqual((this.messages.at(-1)?.at ?? 0) - 0.001);
      if (past.revises !== "since" || index > 0) this.messages.push({ at, message });

      for (const each of message.type === "event" ? [] : (message.explanations ?? [])) {
        if ("type" in each) {
          this.explanations.set(each.id, each);
        } else {
          this.explanations.delete(each["id"]);
        }
      }
    }
  }
}

const changesIn = (messages: readonly { at: number; message: Message }[]) =>
  messages.flatMap(({ at, message }) =>
    message.type === "nodechange" ? `${at.toFixed(1)} ${JSON.stringify(message.node)}` : [],
  );

function readerOf(): readonly [LogReader, (line: TimedLine) => void] {
  const reader = new LogReader(2026);
  const files = new Map<string, ReturnType<LogReader["open"]>>();
  const add = ({ file, text }: TimedLine): void => {
    if (!files.has(file)) files.set(file, reader.open(file));
    files.get(file)!.add(`${text}\n`);
  };
  return [reader, add];
}

function drawnOf({ result }: LogReader) {
  const whole = wholeHistoryOf(result);
  return hasRoles(whole) ? whole : historyOf(result);
}

/** In parts of any size. */
function partsOf(lines: readonly TimedLine[], sizes: readonly number[]): TimedLine[][] {
  const parts: TimedLine[][] = [];
  for (let at = 0; at < lines.length; at += parts.at(-1)!.length) {
    parts.push(lines.slice(at, at + sizes[parts.length % sizes.length]!));
  }
  return parts;
}

/** Each part costs a reading of all lines so far, so the short form has about four of them. */
const sizesFor = ({ length }: readonly TimedLine[]) =>
  fc.array(fc.noBias(fc.integer({ min: 1, max: shortOrLong(Math.ceil(length / 2), 60) })), {
    minLength: 5,
    maxLength: 5,
  });
const RUNS = { endOnFailure: true, numRuns: shortOrLong(1, 25) };

describe.each(outages)("following $name", ({ lines }) => {
  it("leaves a page with the history that reading at the end tells", async () => {
    const [reader, add] = readerOf();
    lines.forEach(add);
    const whole = drawnOf(reader);

    const property = fc.property(sizesFor(lines), (sizes) => {
      const viewer = new Viewer([], lines[0]!.at);
      for (const part of partsOf(lines, sizes)) {
        viewer.add(part);
        viewer.update(part.at(-1)!.at + DELAY_MS);
      }
      viewer.update(viewer.now + 500);
      const told = [...messagesOf(whole, { kind: "" }, viewer.present)];
      expect(changesIn(viewer.messages)).toEqual(changesIn(told));
      expect(new Set(viewer.explanations.values())).toEqual(new Set(explanationsOf(whole)));
    });

    await fc.assert(property, RUNS);
  });
});

it.each([
  "pfsd-master",
  "etcd-3.4.23",
  "etcd-3.5.30-cuts",
  "consul-1.7.3",
  "nomad-1.11.3",
  "nats-2.9.10-five",
])("%s: its recent lines alone tell the same as all of them", (name) => {
  const [reader, add] = readerOf();
  const live = new LiveHistory(
    () => ({ madeBy: "logs", kind: "Raft logs" }),
    name.startsWith("pfsd") ? 16 : 50,
  );
  let forgot = false;
  for (const part of partsOf(linesOf(name), [shortOrLong(50, 7)])) {
    part.forEach(add);
    live.update(reader.result, 0);
    forgot ||= live.isShortened;
  }

  expect(forgot).toBe(true);
  const whole = drawnOf(reader);

  // When a sign of life grew old is known better while the last lines before a restart are at hand.
  const leadershipIn = (messages: typeof live.messages) => {
    let cluster = EMPTY_CLUSTER;
    const said = messages.flatMap(({ at, message }, index) => {
      cluster = reduce(cluster, message, instant(at));
      const { leadership, claimants } = assess(cluster);
      const text = `${leadership} ${claimants.map(({ uuid }) => uuid).join()}`;
      return messages[index + 1]?.at === at ? [] : { at, text };
    });
    return said.filter(({ text }, index) => text !== said[index - 1]?.text);
  };

  expect(leadershipIn(live.messages)).toEqual(
    leadershipIn([...messagesOf(whole, { madeBy: "logs", kind: "Raft logs" })]),
  );

  const won = (all: typeof live.explanations) =>
    all.flatMap(({ type, at, node, reason }) =>
      type === "election" && node ? [[at, node, reason]] : [],
    );

  expect(won(live.explanations)).toEqual(won(explanationsOf(whole)));
});

describe("the clock of followed logs", () => {
  const lines = linesOf("pfsd-no-majority");
  const until = (time: string) => lines.filter(({ at }) => at <= Date.parse(`2026-12-26T${time}Z`));
  const calm = until("02:10:05");
  const next = until("02:10:11").slice(calm.length);

  it("dates an event by its line, also after a silence", () => {
    const viewer = new Viewer(calm, calm.at(-1)!.at);
    viewer.add(next);
    viewer.update(next.at(-1)!.at + 700);
    const stands = viewer.messages.find(
      ({ message }) => message.type === "nodechange" && message.node.state?.startsWith("candidate"),
    );
    expect(stands?.at).toBe(Date.parse("2026-12-26T02:10:10Z"));
    expect([viewer.present, viewer.reopenings]).toEqual([viewer.now, 0]);
  });

  it.each([-5, 2])("shows times without a zone that are %i h off as written", (hours) => {
    const real = (at: number): number => at - hours * 3_600_000;
    const local = calm.filter(({ text }) => !text.includes("intercom: "));
    const viewer = new Viewer(local, real(calm.at(-1)!.at) + 300);
    viewer.add(next);
    viewer.update(real(next.at(-1)!.at) + 300);
    expect(Math.abs(real(viewer.present) - viewer.now)).toBeLessThan(1_000);
    expect(viewer.messages[0]?.at).toBe(lines[0]!.at);
    expect(viewer.messages.at(-1)?.message).toMatchObject({ origin: { zoneAssumed: true } });
  });

  it("tells each leader in turn, second by second, and never two at once", () => {
    const viewer = new Viewer(calm, calm.at(-1)!.at);
    const led: string[] = [];
    for (const end = Date.parse("2026-12-26T02:11:24Z"); viewer.now < end;) {
      const { now } = viewer;
      viewer.add(lines.filter(({ at }) => at > now && at <= now + 1_000));
      viewer.update(now + 1_000);

      const cluster = viewer.messages.reduce(
        (before, { at, message }) => reduce(before, message, instant(at)),
        EMPTY_CLUSTER,
      );

      const names = assess(cluster)
        .claimants.map(({ uuid }) => uuid)
        .join();
      if (names !== led.at(-1)) led.push(names);
    }

    expect(led).toEqual(["ash", "", "birch", "", "cedar", ""]);
  });

  it("ends a candidacy that is not repeated, though no line comes", () => {
    const some = until("02:10:11");
    const viewer = new Viewer(some, some.at(-1)!.at);
    expect(viewer.states["birch"]).toBe("candidate|leaderless");
    viewer.update(viewer.now + 9_000);
    expect(viewer.states["birch"]).toBe("running");
  });
});

it("a host that can't be reached is named, and its member is not called down", () => {
  const lines = linesOf("quorum-lost-leader-dead-etcd-a");
  const viewer = new Viewer(lines, lines.at(-1)!.at);
  expect(viewer.states["m3"]).toMatch(/^inactive/);
  viewer.logs.setProblem("host of m3.log.gz", "Connection timed out");
  viewer.update();
  expect(viewer.states["m3"]).toBe("unreachable|its log can't be fetched");
  expect(viewer.logs.state()).toContain(
    "Can't read the logs of host of m3.log.gz: Connection timed",
  );
  viewer.logs.setProblem("host of m3.log.gz", undefined);
  viewer.update();
  expect(viewer.states["m3"]).toMatch(/^inactive/);
  expect(viewer.logs.state()).not.toContain("warning");
});

it("hosts that are lost for the same reason share one short warning", () => {
  const logs = new LiveLogs(() => 0);
  for (const host of ["b", "a"]) {
    logs.setProblem(host, `connect to host ${host} port 22: Connection timed out`);
  }
  logs.setProblem("c", "the host closed the connection");
  logs.news();
  expect(logs.state()).toContain(
    "Can't read the logs of a, b: Connection timed out · Can't read the logs of c: the host closed",
  );
});
