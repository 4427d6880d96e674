/** What the page says, moment by moment, of real partitions whose streams are merged. */
import { expect, it } from "vitest";
import { shownIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { mergeRun } from "#tests/support/pfsd-runs.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { ongoingProblems } from "../store/index.ts";
import { type ShownSentence, holdSentence } from "./hold-sentence.ts";
import { summarize } from "./summarize.ts";
import { connectionOf, buildStatusLine } from "../ui/status/index.ts";

function watch(run: string, first: number, options?: Parameters<typeof mergeRun>[1]) {
  const hosts = [first, ...[1, 2, 3, 4, 5].filter((host) => host !== first)];
  const { start, frames } = mergeRun(run, { hosts, ...options });
  const page = fakePage(undefined, 65_536);
  let shown: ShownSentence | undefined;

  const moments = frames.flatMap((frame, index) => {
    page.inbox.onFrame(frame);
    if ((frames[index + 1]?.at ?? Infinity) - frame.at < 50) return [];

    page.advance(frame.at);
    const state = page.store.getState();
    const connection = connectionOf(state, frame.at);
    const line = buildStatusLine(state, frame.at, connection);

    shown = holdSentence(
      shown,
      summarize(state, frame.at, line, connection),
      state,
      frame.at,
      line,
    );

    const { lead, rest } = shown.sentence;
    return {
      time: new Date(start + frame.at).toISOString().slice(14, 21),
      text: `${line.state} | ${line.headline} | ${lead} ${rest}`.trim(),
      links: ongoingProblems(state).flatMap(({ links }) => links).length,
    };
  });

  const between = (from: string, to: string) => [
    ...new Set(
      moments.flatMap(({ time, text, links }) =>
        time >= from && time < to ? `${text} | ${links} links` : [],
      ),
    ),
  ];

  return { between, cards: shownIn(page).cards.map(({ text }) => text) };
}

const REFUSED =
  "host-2, host-3 and host-4 refused to vote for host-1. Unlike in Raft, they must time out first.";
const RIVALS = "host-2 has committed entry 47. host-5 can't commit its own entry 47.";
const SPLIT = "The cluster has split: host-5 reaches only host-1, and a majority takes 3.";

it.each([1, 3, 5])("shows both sides within 3 s of the cut at 14:11, from host-%i", (first) => {
  const { between, cards } = watch("partition-a", first);
  expect(between("14:14", "14:18.6")).toEqual([
    `no-writes | host-5 leads, but writes fail | ${SPLIT} host-5 can't commit entry 47. | 0 links`,
    `no-writes | host-5 leads, but writes fail | The cluster has split. The votes of term 4 were split: nobody got 3. | 0 links`,
  ]);

  const twoLeaders = between("14:19.5", "14:37").map((text) =>
    text.replace(/with 3 of 5 votes|just now|under a minute ago/, "…"),
  );

  expect([...new Set(twoLeaders)]).toEqual(
    [
      `${toldWin("host-2")} …. The cluster has split. Only host-2 can commit.`,
      `The cluster has split. ${RIVALS}`,
    ].map((news) => `degraded | Two leaders: host-2, host-5 | ${news} | 0 links`),
  );

  // It ends with the reply that deposes host-5, which reports its new role 0.7 s later.
  expect(cards.at(-1)).toMatch(/^Two leaders for 19\.[01] s: .* host-5, the leader, was cut off\./);
});

it.each([1, 2, 5])("shows one cut link as one, from host-%i", (first) => {
  expect(watch("one-link", first).between("17:19", "17:54")).toEqual([
    `degraded | host-5 leads | No heartbeat reaches host-1. host-1 is trying to be elected. ${REFUSED} | 1 links`,
  ]);
});

it("doesn't blame the disks when the other side's leader freezes", () => {
  const { between, cards } = watch("diverged", 1);
  expect(between("25:06", "25:10").join()).toMatch(/^no-writes/);
  expect(cards.join()).not.toContain("Nothing committed");
});

it("keeps the sides while the far side's streams pause", () => {
  const paused = { pause: [9_000, 11_000] } as const;
  const { between } = watch("partition-a", 5, { faults: [{}, paused, paused, paused] });
  expect(between("14:14", "14:37").filter((text) => !text.includes("has split"))).toEqual([]);
});

it("says that both leaders took writes, and after the repair that one was lost", () => {
  const { between } = watch("partition-a", 3);
  expect(between("14:00", "14:20").join()).not.toMatch(/Both leaders|has committed|was lost/);
  expect(between("14:23", "14:37")).toEqual([expect.stringContaining(RIVALS)]);
  expect(between("14:39", "14:40")).toEqual([
    expect.stringContaining(
      "The cut has healed. host-5 stepped down: host-3 answered with the newer term 5.",
    ),
  ]);
  expect(between("14:47", "15:00")).toEqual([
    expect.stringContaining("Writes were lost: entries 47 and 48 of term 3 were never committed"),
  ]);
});
