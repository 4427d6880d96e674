/** For tests: a fixture's tape, read and composed as the page does it. */
import { TimelineHistory } from "../../../src/core/history/fold/index.ts";
import { instant } from "../../../src/core/base/index.ts";
import { type TapeInput, composeTape } from "../../../src/core/picture/tape/compose-tape.ts";
import { Tape } from "../../../src/core/picture/tape/read-tape.ts";
import type { TapeFixture } from "./tape-fixture.ts";
import {
  type TapeIncidents,
  tapeIncidentsOf,
} from "../../../src/core/picture/tape/tape-incidents.ts";
import { type TapeScene, createTapeScene } from "../../../src/core/picture/tape/tape-scene.ts";
import { fullWindow } from "../../../src/core/picture/axis/time-window.ts";

export const SIZE = { width: 1_248, height: 124 };

export function read(fixture: TapeFixture, now: number): { tape: Tape; marks: TapeIncidents } {
  const tape = new Tape(new TimelineHistory(fixture.timeline));
  tape.catchUp(fixture.known, undefined, instant(now));
  return { tape, marks: tapeIncidentsOf(tape.history.incidents) };
}

export function composed(
  fixture: TapeFixture,
  now: number,
  more: Partial<TapeInput> = {},
): TapeScene {
  const scene = createTapeScene();
  const { tape, marks: incidents } = read(fixture, now);
  const window = fullWindow({ from: tape.from, to: now });
  composeTape(scene, { tape, incidents, window, size: SIZE, liveTime: now, markers: [], ...more });
  return scene;
}
