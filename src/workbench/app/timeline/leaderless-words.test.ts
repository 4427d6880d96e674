/** The timeline and the chip for the live cluster call a time without a leader what the header does. */
import { afterEach, expect, it, vi } from "vitest";
import { change, pageOfThree } from "#tests/support/app/three-members.ts";
import { instant } from "#viewer/core/base/index.ts";
import { instantText } from "#workbench/core/picture/timeline/index.ts";
import { AlarmMonitor } from "../incidents/alarms/alarm-monitor.ts";
import { instantFormat } from "../store/index.ts";
import { createTimelineState } from "./canvas/timeline-state.ts";
import { timelineSourceOf } from "./timeline-source.ts";
import { connectionOf, buildStatusLine } from "../ui/status/index.ts";

afterEach(() => vi.unstubAllGlobals());

/** What is said at 20 s, if a begins in `firstState` and one frame follows each second. */
function wordsAfter(firstState: string, frames: readonly string[]) {
  vi.stubGlobal("window", {});
  const { store, live, advance } = pageOfThree(firstState);
  for (const [index, frame] of frames.entries()) advance(1_000 * (index + 1), frame);
  const now = instant(20_000);
  advance(now, change("c", "candidate", 3));
  const source = timelineSourceOf(store, live, instantFormat(store.getState()));
  const state = createTimelineState(source.history);
  state.catchUp(source);
  const monitor = new AlarmMonitor(store);
  monitor.check();
  const { headline } = buildStatusLine(store.getState(), now, connectionOf(store.getState(), now));
  const hover = instantText(state.timeline, state.incidents, now, { liveTime: now });

  return {
    header: headline.toLowerCase().replace(/ for .*/, ""),
    hover: / · (.*?) for /.exec(hover)?.[1],
    chip: monitor.get().trouble?.text,
    band: state.incidents.leaderless.texts.at(-1),
  };
}

const CUT_OFF = change("a", "leader|isolated", 1);

it.each([
  ["the leader is down", "leader", [change("a", "inactive", 1)], "no leader"],
  ["the leader is cut off", "leader", [CUT_OFF], "no working leader"],
  ["the leader was cut off before we watched", "leader|isolated", [], "no working leader"],
  [
    "the successor of a cut-off leader steps down",
    "leader",
    [CUT_OFF, change("b", "leader", 2), change("b", "follower", 2)],
    "no working leader",
  ],
])("all use the same words when %s", (_, firstState, frames, words) => {
  const said = wordsAfter(firstState, frames);
  expect(said).toEqual({ header: words, hover: words, chip: words, band: words });
});

it("once a cut-off leader has stepped down, the words for the whole time recall it", () => {
  expect(wordsAfter("leader", [CUT_OFF, change("a", "follower|isolated", 1)])).toEqual({
    header: "no working leader",
    hover: "no working leader",
    chip: "no leader",
    band: "no working leader",
  });
});
