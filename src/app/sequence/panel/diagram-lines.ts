/**
 * The diagram's lines, in order, and its search. Both keep their identity until they change,
 * because a new one draws everything again.
 */
import { type Instant, displayText, instant } from "../../../core/base/index.ts";
import {
  type EventMatcher,
  type DiagramSearch,
  createEventMatcher,
} from "../../../core/picture/diagram/index.ts";
import {
  type NodeTracks,
  type TimelineHistory,
  timelineHistory,
} from "../../../core/history/fold/index.ts";
import type { ElectionReplay } from "../../../core/history/replay/index.ts";
import { shortNames } from "../../../core/stream/cluster/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import type { Session } from "../../store/index.ts";
import { laneOrder, replayOrder } from "./lane-order.ts";
import type { ViewWindow } from "./view-window.ts";

const UUID_LENGTH = 8;

export class DiagramLines {
  readonly timeline: Timeline;
  readonly history: TimelineHistory;
  order: readonly string[] = [];
  /** By uuid: names without what all of them have in common. */
  shortNames = shortNames([]);
  readonly #journal: Session["journal"];
  #byName: readonly string[] = [];
  #names = "";
  #tracks: NodeTracks["byName"] = [];
  #matcher: EventMatcher | undefined;
  #search: DiagramSearch | undefined;
  #hiddenKinds: ReadonlySet<string> | undefined;

  constructor({ fullTimeline, journal }: Pick<Session, "fullTimeline" | "journal">) {
    const timeline = fullTimeline;
    this.timeline = timeline;
    this.#journal = journal;
    this.history = timelineHistory(timeline);
  }

  readonly nameOf = (uuid: string): string =>
    this.history.tracks.nodes.get(uuid)?.name ?? displayText(uuid, UUID_LENGTH);

  /** The instant of the oldest record. */
  get beginning(): Instant {
    const { timeline } = this;
    const first = timeline.columns.at[timeline.indexOf(timeline.first)] ?? 0;
    return instant(timeline.first === timeline.next ? 0 : first);
  }

  update(view: ViewWindow, replay?: ElectionReplay): void {
    const { tracks } = this.history.read({
      cluster: this.#journal.observer.cluster,
      until: this.timeline.next,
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
    this.shortNames = shortNames(nodes);
    this.#matcher = undefined;
  }

  matcher(search: DiagramSearch, hiddenKinds: ReadonlySet<string>): EventMatcher {
    const { timeline, nameOf, history } = this;
    const isSame = search === this.#search && hiddenKinds === this.#hiddenKinds;
    if (this.#matcher === undefined || !isSame) {
      this.#matcher = createEventMatcher({ timeline, search, hiddenKinds, nameOf, history });
      this.#search = search;
      this.#hiddenKinds = hiddenKinds;
    }
    return this.#matcher;
  }
}
