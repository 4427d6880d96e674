/** For tests: a fixture's timeline, read and composed as the page does it. */
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import {
  type TimelineInput,
  composeTimeline,
} from "#workbench/core/picture/timeline/compose-timeline.ts";
import { Timeline } from "#workbench/core/picture/timeline/read-timeline.ts";
import type { TimelineFixture } from "./timeline-fixture.ts";
import {
  type TimelineIncidents,
  timelineIncidentsOf,
} from "#workbench/core/picture/timeline/timeline-incidents.ts";
import {
  type TimelineScene,
  createTimelineScene,
} from "#workbench/core/picture/timeline/timeline-scene.ts";
import { fullWindow } from "#workbench/core/picture/axis/time-window.ts";

export const SIZE = { width: 1_248, height: 124 };

export function read(
  fixture: TimelineFixture,
  now: number,
): { timeline: Timeline; marks: TimelineIncidents } {
  const timeline = new Timeline(new EventLogHistory(fixture.eventLog));
  timeline.catchUp(fixture.known, undefined, instant(now));
  return { timeline, marks: timelineIncidentsOf(timeline.history.incidents) };
}

export function composed(
  fixture: TimelineFixture,
  now: number,
  more: Partial<TimelineInput> = {},
): TimelineScene {
  const scene = createTimelineScene();
  const { timeline, marks: incidents } = read(fixture, now);
  const window = fullWindow({ from: timeline.from, to: now });

  composeTimeline(scene, {
    timeline,
    incidents,
    window,
    size: SIZE,
    liveTime: now,
    markers: [],
    ...more,
  });

  return scene;
}
