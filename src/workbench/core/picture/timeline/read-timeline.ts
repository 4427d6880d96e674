/** What the timeline shows of a history: a lane for each member, and who led. */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import {
  ABSENT,
  CUT_OFF,
  GHOST,
  type NodeTrack,
  type NodeTracks,
} from "../../history/detect/tracks/index.ts";
import type { EventLogHistory } from "../../history/intake/index.ts";
import type { ClusterSnapshot } from "#viewer/core/event-log/index.ts";

const NO_MEMBER = (1 << ABSENT) | (1 << GHOST);

export class Timeline {
  readonly history: EventLogHistory;
  /** The track of each node that was a member during the known history, sorted by name. */
  lanes: readonly NodeTrack[] = [];
  /** Where the known history begins. */
  from: Instant = START;
  /** Grows when changes are read or forgotten. */
  version = 0;
  #read: readonly [NodeTracks, number] | undefined;

  constructor(history: EventLogHistory) {
    this.history = history;
  }

  get leadership(): NodeTracks["leadership"] {
    return this.history.tracks.leadership;
  }

  /** Whether there were records before `from`, which have been forgotten. */
  get isForgotten(): boolean {
    return this.history.isForgotten || this.from > this.history.eventLog.begin;
  }

  laneOf(uuid: string): NodeTrack | undefined {
    return this.history.tracks.nodes.get(uuid);
  }

  /**
   * Reads what is new in the history, and updates the lanes. The timeline begins no earlier than
   * `least`, even if the event log goes back further.
   */
  catchUp(known: ClusterSnapshot, least = -Infinity as Instant, now?: Instant): void {
    const { tracks, tracksFrom } = this.history.read(known, now);
    const from = instant(Math.max(tracksFrom, least));
    if (from === this.from && this.#read?.[0] === tracks && this.#read[1] === tracks.version) {
      return;
    }

    this.#read = [tracks, tracks.version];
    this.from = from;
    this.version += 1;

    this.lanes = tracks.byName.filter(
      ({ track }) =>
        (track.codesIn(Math.max(0, track.indexAt(from)), track.length - 1) & ~NO_MEMBER) !== 0,
    );
  }
}

/**
 * Picks the code to draw when several fall into one pixel. `bits` has one bit for each code. The
 * result is the status with the highest priority (the lowest code), marked as cut off if any of
 * them is.
 */
export function topPriorityCode(bits: number): number {
  const cutOff = bits >> CUT_OFF;
  const all = bits | cutOff;
  return 31 - Math.clz32(all & -all) + (cutOff === 0 ? 0 : CUT_OFF);
}
