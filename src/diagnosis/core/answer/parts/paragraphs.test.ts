import { expect, test } from "vitest";
import { RecordingHistory } from "../sources/recording-history.ts";
import { reportOfRecording } from "../sources/recording-report.ts";
import type { ReportElection } from "../report.ts";
import { answerHistoryIn } from "./paragraphs.ts";

const failed = (at: number, term: number): ReportElection => ({
  at,
  term,
  candidates: [],
  votes: [],
  reason: "",
  confidence: "unknown",
  evidence: [],
});

test("failed elections whose candidates are unknown are those of “members”", () => {
  const elections = [failed(1_000, 3), failed(2_000, 4)];
  const { paragraphs } = answerHistoryIn({
    ...reportOfRecording(new RecordingHistory()),
    elections,
  });

  expect(paragraphs.flatMap(({ sentences }) => sentences)).toEqual([
    "Members tried to get elected at least 2 times, in terms 3 to 4, until 2.0 s. No winner was logged.",
  ]);
});
