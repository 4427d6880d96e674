import { expect, test } from "vitest";
import { plainExporter } from "#tests/support/app/told-sentences.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { instant } from "#viewer/core/base/index.ts";
import { describeLoss } from "#workbench/core/stream/replicated-log/index.ts";
import { type SummarySentence, summaryText, withCaveat } from "./summary.text.ts";
import { listWordings, wordsOf } from "./wordings.ts";

const LINE = { headline: "a leads", remark: "", problem: "" };

function wordings(sentence: SummarySentence, line = LINE): readonly string[] {
  return [...new Set(listWordings(sentence, line, new Set(["a", "St. Paul"])).map(wordsOf))];
}

test("a sentence loses its details from the end, and then becomes its gist", () => {
  const { change, pass, told } = plainExporter([
    "leader",
    "follower",
    "follower",
    "follower",
    "inactive",
  ]);

  change("update", "a", "inactive");
  change("update", "b", "candidate");
  pass(1_000);
  change("update", "b", "leader");
  pass(500);

  expect([...new Set(told.at(-1)?.wordings)]).toEqual([
    `${toldWin("b")} just now, after a went down. e is down too. The cluster tolerates no more failures.`,
    `${toldWin("b")} just now, after a went down. e is down too.`,
    `${toldWin("b")} just now, after a went down.`,
    `${toldWin("b")}.`,
    "b leads. See Incidents for more.",
    "See Incidents for more.",
  ]);
});

test("a doubt stays beside every claim, and a lost write stays uncommitted", () => {
  const writes = { index: 36, last: 36, term: 125, at: instant(0) };
  const doubt = "Health not confirmed: c lacks 1 entry. It may be slow";
  const sentence = withCaveat(describeLoss(writes, [writes]), doubt, summaryText.unconfirmed);
  expect(wordings(sentence).slice(1)).toEqual([
    "A write was lost: entry 36 of term 125 was never committed, so Raft never reported it as saved. Health not confirmed.",
    "A write was lost before being committed. Health not confirmed.",
    "a leads. Health not confirmed. See Incidents for more.",
    "See Incidents for more.",
  ]);
});

test.each([
  "St. Paul is down.",
  "a said “It failed. Or it did not”.",
  "a went down (killed. On purpose).",
  "It says that 10.0.0.2 is inactive, but may be cut off itself.",
])("“%s” is kept whole or left out", (rest) => {
  const [, shorter] = wordings({ lead: "No leader.", rest });
  expect(shorter).toBe("No leader.");
});

test("the header's words keep whose view they are, and hide no problem", () => {
  const line = { headline: "No leader", remark: "as a sees it", problem: "c can't join" };
  expect(wordings({ lead: "c can't join.", rest: "" }, line).slice(1)).toEqual([
    "No leader, as a sees it. See Incidents for the problem.",
    "See Incidents for the problem.",
  ]);
});
