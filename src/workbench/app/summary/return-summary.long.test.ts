/** The sentence about a return, on recordings that end where it is read. */
import { expect, test } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { buildStatusLine, connectionOf } from "../ui/status/index.ts";
import { summarize } from "./summarize.ts";

const LECTURE = new URL("../slow-motion/pfsd-lecture.ndjson.gz", import.meta.url);

function toldAt(time: string) {
  const { store, live } = watchRun(LECTURE, time);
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
