/** A winner whose role is reported after its first entries, in `history` and on the page. */
import { expect, it } from "vitest";
import { shownIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { lateRun } from "#tests/support/core/late-runs.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { readRecording } from "#workbench/core/stream/recording/index.ts";
import { RecordingHistory, reportOfRecording } from "#diagnosis/core/answer/index.ts";

const ENTRIES = [...readRecording(lateRun("role-after-messages"))];

function electionsOf(entries: typeof ENTRIES) {
  const recording = new RecordingHistory();
  for (const entry of entries) recording.add(entry);
  return reportOfRecording(recording).elections;
}

it("has won in the history, with its votes", () => {
  const elections = electionsOf(ENTRIES);
  expect(elections).toMatchObject([{ term: 3, winner: "etcd-4" }]);
  const voters = elections.flatMap(({ votes }) => votes.map(({ from }) => from));
  expect(voters.toSorted()).toEqual(["etcd-2", "etcd-3", "etcd-5"]);
});

it("has won on the page's card and in slow motion", () => {
  const page = fakePage(undefined, 65_536);
  for (const entry of ENTRIES) {
    if (entry.type === "frame") page.inbox.onFrame({ at: entry.at, wire: entry.text });
  }

  page.advance(page.live.liveTime());
  expect(shownIn(page).cards).toMatchObject([
    {
      text: expect.stringContaining(`${toldWin("etcd-4", { hasAsked: true })}.`) as unknown,
      votes: "4 vote requests, 3 granted",
    },
  ]);
});

it("is not said to have won if its role is never reported", () => {
  const isRole = /^\{"type":"nodechange".*"etcd-4".*"leader"/;
  const entries = ENTRIES.filter((entry) => entry.type !== "frame" || !isRole.test(entry.text));
  expect(electionsOf(entries).map(({ winner }) => winner)).toEqual([undefined]);
});
