import { expect, it } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import {
  type ElectionReplay,
  formatExactOffset,
  replayElection,
} from "#workbench/core/history/tell/election-replay/index.ts";
import { EMPTY_SEARCH, RowWindow, composeRows } from "#workbench/core/picture/sequence/index.ts";
import { sessionHistory } from "../store/index.ts";
import { SequenceLines } from "./sequence-lines.ts";
import { ViewWindow } from "./view-window.ts";

const { live } = watchRun("pfsd-five-host-2");
const replays = sessionHistory(live).elections.flatMap(
  (span) =>
    replayElection(live.fullEventLog, live.journal.streamState.cluster, span, (uuid) => uuid) ?? [],
);
const measure = (text: string, { size }: { size: number }): number => text.length * size * 0.6;

/** The scene of each step. */
function play(replay: ElectionReplay, width: number) {
  const size = { width, height: 320 };
  const lines = new SequenceLines(live);
  const rows = new RowWindow();
  const view = new ViewWindow(() => size);
  lines.update(view, replay);
  const { eventLog, history, order } = lines;
  const { window, orientation, scrolled } = view;
  const source = { eventLog, history, order, matcher: lines.matcher(EMPTY_SEARCH, new Set()) };
  const selection = { selectedNode: undefined, selectedEvent: undefined };
  const times = { liveTime: live.liveTime(), playheadTime: live.liveTime() };
  const input = { ...source, ...selection, ...times, window, orientation, scrolled, size };
  const focus = { isFollowing: true, isLive: true, isPlaying: false };

  return replay.steps.map((_, step) => {
    const shown = rows.update(input, { ...focus, slowMotion: { replay, step } });
    return composeRows(input, { ...shown, exporter: undefined, measure });
  });
}

it.each([390, 1_280])("outlines each step of real elections, %i pixels wide", (width) => {
  expect(replays.length).toBeGreaterThan(2);
  for (const replay of replays) {
    const outlined = play(replay, width).flatMap(({ rows }) =>
      rows.filter((row) => row.isOutlined),
    );
    expect(outlined.map(({ time }) => time)).toEqual(
      replay.steps.map(({ offset }) => formatExactOffset(offset)),
    );

    for (const { words, y } of outlined) {
      const sorted = words.toSorted((a, b) => a.x - b.x);
      const edges = [0, ...sorted.flatMap(({ x, width: w }) => [x - w / 2, x + w / 2]), width];
      expect(edges, "words neither overlap nor are cut off").toEqual(
        edges.toSorted((a, b) => a - b),
      );
      expect(y).toBeLessThan(310);
    }
  }
});

it("names roles, votes and the tally", () => {
  const rows = play(requireValue(replays[0], "an election"), 1_280).flatMap((scene) => scene.rows);
  const words = rows.flatMap((row) => row.words.map(({ text }) => text));
  for (const word of ["candidate, term 2", "refused", "granted", "3 of 5 votes", "leads term 3"]) {
    expect(words).toContain(word);
  }
});
