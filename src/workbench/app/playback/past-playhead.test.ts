import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { stateWith } from "#tests/support/core/problem-fixture.ts";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { openPlayhead } from "./past-playhead.ts";

/** Goes to the end of a recording of which 5 s have been read. */
function goToEndWhileReading() {
  const { store, inbox, advance } = fakePage({ type: "recording", title: "long" });
  const readUntil = (at: number): void => advance(at, stateWith(at, "leader follower follower"));
  readUntil(0);
  readUntil(5_000);
  const playhead = requireValue(openPlayhead(store, { now: () => 0 }), "a playhead");
  playhead.seek(instant(1_000));
  playhead.goLive();

  const shownAt = (): number | undefined => {
    playhead.publish(0);
    return store.getState().session?.playheadTime();
  };

  return { inbox, playhead, readUntil, shownAt };
}

it("the end of a recording that is being read is as far as it has been read", () => {
  const { inbox, readUntil, shownAt } = goToEndWhileReading();
  expect(shownAt()).toBe(5_000);
  readUntil(9_000);
  expect(shownAt()).toBe(9_000);
  readUntil(12_000);
  inbox.onStatus({ type: "ended", at: instant(12_000) });
  expect(shownAt()).toBe(12_000);
});

it("a playhead that has left the end stays where it is", () => {
  const { playhead, readUntil, shownAt } = goToEndWhileReading();
  playhead.seek(instant(2_000));
  readUntil(9_000);
  expect(shownAt()).toBe(2_000);
});
