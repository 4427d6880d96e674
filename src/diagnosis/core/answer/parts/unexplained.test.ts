import { expect, test } from "vitest";
import { answerTo } from "#tests/support/server/paste-answer.ts";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { answerOf } from "../answer.ts";
import { RecordingHistory } from "../sources/recording-history.ts";
import { reportOfRecording } from "../sources/recording-report.ts";

test("a recording that can't confirm health advises asking again", () => {
  const recording = new RecordingHistory();
  const nodes = ["leader", "follower", "follower"].map((state, place) => ({
    uuid: `m${place}`,
    state,
  }));
  const origin = { madeBy: "bridge" as const, kind: "etcd", doubt: "no write was seen" };
  recording.add({ type: "frame", at: instant(0), text: encode({ type: "state", nodes, origin }) });

  expect(answerOf(reportOfRecording(recording)).unexplained).toEqual({
    heading: "",
    warnings: [],
    check: "Ask again in a few seconds. If the answer stays the same, try a write.",
  });
});

test("warnings without a time are not said to lie between two times", () => {
  const { unexplained } = answerTo(
    "[WARN] agent: the cache is cold",
    "[INFO] raft: Node at a:8300 [Candidate] entering Candidate state in term 3",
  );

  expect(unexplained?.heading).toBe("Most frequent warnings and errors in these lines:");
});
