import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, apply, openDraft } from "#viewer/core/cluster/index.ts";
import { decode, readExplanation } from "#viewer/core/protocol/index.ts";
import { LogReader, type ReadLogs, historyOf, recordingText } from "../index.ts";
import { explanationsOf } from "./explanations.ts";
import { messagesOf } from "./to-recording.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";

const SAMPLES = new URL("../../../../../tests/fixtures/logs/etcd-3.5-json/", import.meta.url);

function sample(): ReadLogs {
  const reader = new LogReader(2026);
  for (const name of ["etcd-a", "etcd-b", "etcd-c"]) {
    const file = reader.open(name);
    file.add(readFileSync(new URL(`${name}.log`, SAMPLES), "utf8"));
    file.end();
  }
  return reader.result;
}

/** What is known of each member once all logs were read. */
function lastStates(): unknown {
  const messages = messagesOf(historyOf(sample()), { kind: "etcd" });
  const cluster = openDraft(EMPTY_CLUSTER);
  for (const { at, message } of messages) apply(cluster, message, instant(at - 1_767_607_200_000));
  return Object.fromEntries(
    [...cluster.nodes.values()].map(({ uuid, role, flags, otherWords }) => [
      uuid,
      [role, ...flags, ...otherWords],
    ]),
  );
}

test("where a log has ended, only what others say is known", () => {
  expect(lastStates()).toEqual({
    "etcd-a": ["follower"],
    // etcd-a was back after etcd-b's last line, and followed it.
    "etcd-b": ["leader", "unreachable", "no recent sign of life"],
    "etcd-c": ["unknown", "unreachable", "no recent sign of life"],
  });
});

test("a recording of logs keeps every reason, and lasts until the last log ends", () => {
  const logs = sample();
  const history = historyOf(logs);
  const recording = parseRecording(recordingText(history, logs));
  if (!recording.ok) throw new Error("it can be read");

  const { frames } = recording.value;
  const explanations = frames
    .flatMap(({ wire }) => decode(wire))
    .flatMap((read) =>
      read.ok && read.value.type !== "event" ? (read.value.explanations ?? []) : [],
    );

  expect(explanations.map((json) => readExplanation({ ...json }))).toEqual(explanationsOf(history));
  expect(explanations).toHaveLength(2);
  const start = history.facts[0]?.at ?? 0;
  expect(frames.at(-1)?.at).toBe(Math.max(...history.ends.values()) - start);
});
