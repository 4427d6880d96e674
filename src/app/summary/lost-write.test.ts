/** What the page says when a split heals, and the old leader's writes are lost or commit late. */
import { expect, it } from "vitest";
import { watchDemo } from "../../../tests/support/app/demo-fixture.ts";
import { watchRun } from "../../../tests/support/app/exporter-runs.ts";
import { requireValue } from "../../core/base/index.ts";
import { type ShownSentence, holdSentence } from "./hold-sentence.ts";
import { summarize } from "./summarize.ts";
import { connectionOf, statusLineOf } from "../ui/status/index.ts";

it("tells of a lost write at once, in front of an unread election", { tags: "long" }, () => {
  const { environment, state } = watchDemo(5, 1);
  const told: { readonly text: string; readonly index: number | undefined }[] = [];
  let shown: ShownSentence | undefined;
  environment.pass(54_000);
  for (let ms = 0; ms < 9_000; ms += 100) {
    environment.pass(100);
    const now = requireValue(state().session, "the demo is open").liveTime();
    const connection = connectionOf(state(), now);
    const line = statusLineOf(state(), now, connection);
    const next = summarize(state(), now, line, connection);
    shown = holdSentence(shown, next, state(), now, line);
    const { lead, rest, entry } = shown.sentence;
    if (next.lead.includes("lost")) told.push({ text: `${lead} ${rest}`, index: entry?.index });
  }
  const loss =
    "Writes were lost: x = 5, x = 7 and x = 9 (entries 7 to 9 of term 2) were never committed, so Raft promised them to no client.";
  const both = `${loss} node-3 was elected 20 s ago, while node-4 still claimed to lead.`;
  expect(told.slice(0, 30)).toEqual(Array.from({ length: 30 }, () => ({ text: both, index: 7 })));
  expect(told.at(-1)).toEqual({ text: loss, index: 7 });
});

it("tells from real etcd's log alone of a write that commits late", { tags: "long" }, () => {
  const { store, live } = watchRun("../lectures/etcd-late-commit");
  const state = store.getState();
  const now = live.liveTime();
  const connection = connectionOf(state, now);
  const sentence = summarize(state, now, statusLineOf(state, now, connection), connection);
  expect(sentence.lead).toBe("A write was committed after all:");
  expect(sentence.rest).toMatch(
    /^x = 8 \(entry 43 of term 10\) waited at least 2\d s for a majority/,
  );
  expect(sentence.entry).toEqual({ index: 43, term: 10 });
});
