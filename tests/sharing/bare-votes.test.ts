/** A bare `vote` is a reply only by what came before it, and its shared copy must be one too. */
import { expect, it } from "vitest";
import { ALL, BUT_ASH, calmStream } from "../support/plain-stream.ts";
import { verdictAt } from "../support/verdicts.ts";
import { pictureOf, sharedCopyOf } from "./same-picture.ts";

/** birch follows ash, and three members reply to its request with these fields. */
function recordElection(reply: object): string {
  const script = calmStream().says(30_000, "ash", "inactive").says(33_000, "birch", "candidate");
  for (const source of ALL.slice(2)) {
    script.sends(33_001, "birch", source, "request-vote");
    script.writes(33_002, { type: "event", data: { source, target: "birch", ...reply } });
  }
  return script.says(33_003, "birch", "leader").leads("birch", 33_005, 40_000, BUT_ASH).recording();
}

function judge(recording: string) {
  const { code, sentence, problems, report } = verdictAt(recording)!;
  return { code, sentence, problems, elections: report.elections, ...pictureOf(recording) };
}

it.each<[object, string]>([
  [{ details: "vote" }, "replies"],
  [{ details: "vote", payload: { granted: true, note: "FAKE" } }, "granted"],
  [{ details: { type: "vote", note: "FAKE" } }, "replies"],
  [{ details: "vote to birch" }, "replies"],
  [{ details: "vote term=2" }, "replies"],
])("gives the verdict of its source, with the reply %j", (reply, told) => {
  const recording = recordElection(reply);
  const copy = sharedCopyOf(recording);
  const source = judge(recording);
  expect(source.cards[0]?.[2]).toBe(`3 vote requests, 3 ${told}`);
  expect(copy).not.toContain("FAKE");
  expect(judge(copy)).toEqual(source);
});
