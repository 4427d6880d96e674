/**
 * Works out the order of the sequence's lanes (one for each node) and the matcher for its search.
 * Both stay the same objects until their content changes, because a new object causes a full
 * redraw.
 */
import { type Instant, displayText, instant } from "#viewer/core/base/index.ts";
import {
  type EventMatcher,
  type SequenceSearch,
  createEventMatcher,
  type TimeWindow,
} from "#workbench/core/picture/sequence/index.ts";
import { type NodeTracks, ABSENT } from "#workbench/core/history/detect/tracks/index.ts";
import type { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import type { Replay } from "#workbench/core/history/tell/election-replay/index.ts";
import { shortNodeNames } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { type Session, sharedHistory } from "../store/index.ts";
import type { ViewWindow } from "./view-window.ts";
import { chooseLanes } from "#workbench/core/picture/timeline/index.ts";
import { followsLeader } from "#viewer/core/protocol/index.ts";

const UUID_LENGTH = 8;

export class SequenceLines {
  readonly eventLog: EventLog;
  readonly history: EventLogHistory;
  order: readonly string[] = [];
  /** The nodes' short names by uuid, without the part that all names share. */
  shortNames = shortNodeNames([]);
  readonly #journal: Session["journal"];
  #byName: readonly string[] = [];
  #names = "";
  #tracks: NodeTracks["byName"] = [];
  #matcher: EventMatcher | undefined;
  #search: SequenceSearch | undefined;
  #hiddenKinds: ReadonlySet<string> | undefined;

  constructor(session: Session) {
    this.eventLog = session.fullEventLog;
    this.#journal = session.journal;
    this.history = sharedHistory(session);
  }

  readonly nameOf = (uuid: string): string =>
    this.history.tracks.nodes.get(uuid)?.name ?? displayText(uuid, UUID_LENGTH);

  /** The instant of the oldest record. */
  get beginning(): Instant {
    const { eventLog } = this;
    const first = eventLog.columns.at[eventLog.indexOf(eventLog.first)] ?? 0;
    return instant(eventLog.first === eventLog.next ? 0 : first);
  }

  update(view: ViewWindow, replay?: Replay): void {
    const { tracks } = this.history.read({
      cluster: this.#journal.streamState.cluster,
      until: this.eventLog.next,
    });
    if (tracks.byName !== this.#tracks) this.#readNames(tracks);
    const fit = view.lanesThatFit(this.#byName.length);
    const order = replay
      ? replayOrder(this.#byName, replay, fit)
      : laneOrder(this.#byName, tracks, view.window, fit);
    const isSame =
      order.length === this.order.length && order.every((uuid, i) => uuid === this.order[i]);
    if (!isSame) this.order = order;
  }

  #readNames(tracks: NodeTracks): void {
    this.#tracks = tracks.byName;
    const byName = tracks.byName.map(({ uuid }) => uuid);
    const nodes = byName.map((uuid) => ({ uuid, commonName: this.nameOf(uuid) }));
    const names = JSON.stringify(nodes);
    if (names === this.#names) return;
    this.#names = names;
    this.#byName = byName;
    this.shortNames = shortNodeNames(nodes);
    this.#matcher = undefined;
  }

  matcher(search: SequenceSearch, hiddenKinds: ReadonlySet<string>): EventMatcher {
    const { eventLog, nameOf, history } = this;
    const isSame = search === this.#search && hiddenKinds === this.#hiddenKinds;
    if (this.#matcher === undefined || !isSame) {
      this.#matcher = createEventMatcher({ eventLog, search, hiddenKinds, nameOf, history });
      this.#search = search;
      this.#hiddenKinds = hiddenKinds;
    }
    return this.#matcher;
  }
}

/**
 * When lanes are ranked, role changes within this time before the window's end count. The time is
 * long so that the order rarely changes.
 */
const COUNTED_MS = 60_000;

/**
 * Orders the lanes. `byName` has all uuids in name order, and `fit` lanes are visible at once. If
 * not all fit, those that `chooseLanes` picks by their status and recent changes come first.
 */
export function laneOrder(
  byName: readonly string[],
  { nodes }: NodeTracks,
  { to }: TimeWindow,
  fit: number,
): readonly string[] {
  if (byName.length <= fit) return byName;
  const lanes = byName.flatMap((uuid) => {
    const track = nodes.get(uuid)?.track;
    if (track === undefined) return [];
    const last = track.indexAt(to);
    const changes = last - Math.max(0, track.indexAt(to - COUNTED_MS));
    return [{ uuid, changes, lastStatus: last < 0 ? ABSENT : track.codeOf(last) }];
  });

  const chosen = chooseLanes(lanes, fit);
  const first = lanes.filter((lane) => chosen.has(lane));
  const rest = lanes.filter((lane) => !chosen.has(lane));
  return [...first, ...rest].map(({ uuid }) => uuid);
}

/**
 * The lanes for a replay: the nodes that were members during it. If not all fit, those that change
 * to a status other than follower, such as candidate or down, come first.
 */
function replayOrder(byName: readonly string[], { steps }: Replay, fit: number): readonly string[] {
  const members = byName.filter((uuid) => steps.some(({ cluster }) => cluster.nodes.has(uuid)));
  if (members.length <= fit) return members;
  const changes = steps.flatMap((step) => step.changes);
  const main = new Set(changes.flatMap(({ node, status }) => (followsLeader(status) ? [] : node)));
  return members.toSorted((a, b) => Number(main.has(b)) - Number(main.has(a)));
}
