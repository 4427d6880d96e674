/** What a Raft program printed, opened in the page: the rules that it breaks, and their proof. */
import { expect, test } from "../fixtures.ts";
import { startText } from "../../src/app/start/start.text.ts";

const ask = (from: string): object => {
  return { from, to: "S2", kind: "request-vote", term: 2, lastLogIndex: 0, lastLogTerm: 0 };
};
const vote = (to: string): object => {
  return { from: "S2", to, kind: "request-vote-reply", term: 2, granted: true };
};
const PRINTED = [{ members: ["S1", "S2", "S3"] }, ask("S1"), ask("S3"), vote("S1"), vote("S3")];

test("two votes in one term are a card, with the messages that prove it", async ({
  page,
  plain,
}) => {
  await plain.open();
  const buffer = Buffer.from(PRINTED.map((line) => JSON.stringify(line)).join("\n"));
  const file = { name: "run.txt", mimeType: "text/plain", buffer };
  await page.getByLabel(startText.recording.input).setInputFiles(file);
  const title = "Two votes in one term";
  const card = page.getByRole("listitem").filter({ hasText: title });
  await expect(card).toContainText("S2 voted for S1 and for S3 in term 2.");
  await card.getByRole("button", { name: title }).click();
  await expect(card).toContainText("S2 → S3: request-vote-reply, term 2, granted true");
  await expect(card.getByRole("link")).toHaveAttribute("href", /raft\.pdf$/);
});
