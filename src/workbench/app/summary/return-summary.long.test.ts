/** The sentence about a return, on recordings that end where it is read. */
import { expect, test } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { buildStatusLine, connectionOf } from "../ui/status/index.ts";
import { summarize } from "./summarize.ts";

const LECTURE = new URL("../slow-motion/pfsd-lecture.ndjson.gz", import.meta.url);

function toldAt(time: string, recording = LECTURE) {
  const { store, live } = watchRun(recording, time);
  const [state, now] = [store.getState(), live.liveTime()];
  const connection = connectionOf(state, now);
  const sentence = summarize(state, now, buildStatusLine(state, now, connection), connection);
  return { text: `${sentence.lead} ${sentence.rest}`, hasReplay: "returnedAt" in sentence };
}

test.each([
  ["18:12:35", "host-5 is back, and lacked entry 12. It got it from host-3."],
  ["18:15:15", "host-4 is back, and follows host-1. It had still claimed to lead term 9."],
])("the return before %s is told", (time, text) => {
  expect(toldAt(time)).toEqual({ text, hasReplay: true });
});

test.each([
  ["18:12:30.400", "it is still to come"],
  ["18:13:05", "another member has gone missing"],
  ["18:17:50.500", "the election before it has not been read"],
])("no return is told at %s: %s", (time) => {
  expect(toldAt(time).hasReplay).toBe(false);
});

test("an old leader that has come back follows nobody while it is a candidate", () => {
  const recording = new URL(
    "../../../../tests/fixtures/lectures/pfsd-writes-and-restarts.ndjson.gz",
    import.meta.url,
  );
  const { text, hasReplay } = toldAt("21:08:18.619", recording);
  expect(text).toMatch(/^host-5 leads\./);
  expect(hasReplay).toBe(false);
});
