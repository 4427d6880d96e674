import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { reportOfLogs, answerJson, answerOf } from "#diagnosis/core/answer/index.ts";
import { openInputs } from "#workbench/core/inputs/index.ts";
import {
  ReadAhead,
  type ThreadEvent,
  plainHistory,
  readAlone,
  readLogs,
  wholeHistoryOf,
} from "#diagnosis/core/logs/index.ts";
import { TEXT_FORMATS } from "#shell/text-formats.ts";
import { sampleLogs } from "../support/server/log-samples.ts";

type Files = Record<string, Uint8Array>;

function filesOf(sample: string): Files {
  const entries = Object.entries(sampleLogs(sample));
  return Object.fromEntries(entries.map(([name, lines]) => [name, Buffer.from(lines.join("\n"))]));
}

/** Each look at the clock takes `stepMs`. `alter` may change what a thread sends. */
async function read(
  files: Files,
  { most = 0, stepMs = 1e6, alter = (event: ThreadEvent) => event },
) {
  const named = (name: string) => ({
    name,
    bytes: {
      async *[Symbol.asyncIterator]() {
        for (let at = 0; at < files[name]!.length; at += 70_000) {
          yield files[name]!.slice(at, at + 70_000);
        }
      },
    },
  });

  const threads = { open: 0, logs: 0 };
  let now = 0;
  const sized = Object.entries(files).map(([name, { length }]) => ({ name, size: 1e4 * length }));

  const start = (onEvent: (event: ThreadEvent) => void) => {
    let isOpen = true;
    threads.open += 1;

    return {
      send: ({ name }: { name: string }) =>
        void readAlone(named(name), 2026, {}).then((event) => {
          const sent = alter(structuredClone(event));
          if ("log" in sent && sent.log) threads.logs += 1;
          return onEvent(sent);
        }),
      close() {
        threads.open -= Number(isOpen);
        isOpen = false;
      },
    };
  };

  const tick = (): number => {
    now += stepMs;
    return now;
  };

  const ahead = new ReadAhead(sized, { most, start, now: tick }, () => {});
  const opened = await openInputs(
    sized.map(({ name }) => named(name)),
    TEXT_FORMATS,
  );
  if (opened.type !== "logs") throw new Error("These are no logs.");

  // Small files have too few parts to show a pace, so the threads are started here.
  const take = (name: string) => {
    const taken = ahead.take(name);
    for (let count = 0; count <= most; count += 1) ahead.add(1_000);
    return taken;
  };

  const { logs, notes } = await readLogs(opened, 2026, { ahead: { take, add: () => {} } });
  ahead.close();
  const history = wholeHistoryOf(logs);
  const answer = answerJson(answerOf(reportOfLogs(history, logs)));
  const { unread, assumed, lines } = logs;
  const told = { answer, notes, unread, assumed, lines, ...plainHistory(history) };

  return { threads, told };
}

describe("logs that other threads have read", () => {
  it.each([
    "consul",
    "etcd-3.3-journald-short",
    "etcd-docker-json-file",
    "k3s-journald-short",
    "rabbitmq",
    "outages/nats-frozen",
    "repaired/etcd-other-cluster",
    "repaired/vault-forced-cluster",
  ])("give the same history and answer: %s", async (sample) => {
    const { told } = await read(filesOf(sample), {});
    for (const most of [1, 3]) {
      const threaded = await read(filesOf(sample), { most });
      expect(threaded.told).toEqual(told);
      expect(threaded.threads.logs).toBeGreaterThan(0);
      expect(threaded.threads.open).toBe(0);
    }
  });

  it("give the same notes of files that are cut off, binary or without times", async () => {
    const whole = filesOf("consul");
    const packed = gzipSync(Object.values(whole)[0]!);

    const files = {
      ...whole,
      "undated.log": Buffer.from("raft: entering candidate state: term=9\n"),
      "cut.log.gz": packed.subarray(0, packed.length - 100),
      "core.bin": new Uint8Array(100),
    };

    const { told } = await read(files, {});
    expect(told.notes).toHaveLength(2);
    expect((await read(files, { most: 3 })).told).toEqual(told);
  });

  it("are read again by the first thread if theirs is lost", async () => {
    const { told } = await read(filesOf("consul"), {});
    const alter = (): ThreadEvent => ({ type: "lost" });
    expect((await read(filesOf("consul"), { most: 2, alter })).told).toEqual(told);
  });

  it("don't exist while the first thread is quick", async () => {
    expect((await read(filesOf("consul"), { most: 3, stepMs: 1 })).threads.logs).toBe(0);
  });
});
