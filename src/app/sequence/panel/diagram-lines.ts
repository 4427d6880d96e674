/**
 * The diagram's lines, in order, and its search. Both keep their identity until they change,
 * because a new one draws everything again.
 */
import { type Instant, displayText, instant } from "../../../core/base/index.ts";
import {
  type NodeHistories,
  type EventMatcher,
  type DiagramSearch,
  NodeTerms,
  createNodeHistories,
  createEventMatcher,
  uuidsByName,
} from "../../../core/picture/diagram/index.ts";
import { shortNames } from "../../../core/stream/cluster/index.ts";
import type { ClusterSnapshot, Timeline } from "../../../core/stream/timeline/index.ts";
import type { SourceStatus } from "../../sources/index.ts";
import type { Session } from "../../store/index.ts";
import { laneOrder } from "./lane-order.ts";
import type { ViewWindow } from "./view-window.ts";

const UUID_LENGTH = 8;

export class DiagramLines {
  readonly timeline: Timeline;
  readonly histories: NodeHistories;
  readonly terms: NodeTerms<SourceStatus>;
  order: readonly string[] = [];
  /** By uuid: names without what all of them have in common. */
  shortNames = shortNames([]);
  #byName: readonly string[] = [];
  #names = "";
  #version = -1;
  #matcher: EventMatcher | undefined;
  #search: DiagramSearch | undefined;
  #hiddenKinds: ReadonlySet<string> | undefined;

  constructor({ fullTimeline, journal }: Pick<Session, "fullTimeline" | "journal">) {
    const timeline = fullTimeline;
    this.timeline = timeline;
    this.terms = new NodeTerms(journal);
    this.histories = createNodeHistories(timeline);
  }

  readonly nameOf = (uuid: string): string =>
    this.histories.nodes.get(uuid)?.name ?? displayText(uuid, UUID_LENGTH);

  /** The instant of the oldest record. */
  get beginning(): Instant {
    const { timeline } = this;
    const first = timeline.columns.at[timeline.indexOf(timeline.first)] ?? 0;
    return instant(timeline.first === timeline.next ? 0 : first);
  }

  update(known: ClusterSnapshot, view: ViewWindow): void {
    const { histories } = this;
    histories.catchUp(known);
    this.terms.catchUp(this.timeline.cuts);
    if (histories.version !== this.#version) this.#readNames();
    const order = laneOrder(
      this.#byName,
      histories,
      view.window,
      view.lanesThatFit(this.#byName.length),
    );
    const isSame =
      order.length === this.order.length && order.every((uuid, i) => uuid === this.order[i]);
    if (!isSame) this.order = order;
  }

  #readNames(): void {
    const { histories } = this;
    this.#version = histories.version;
    const byName = uuidsByName(histories);
    const nodes = byName.map((uuid) => ({ uuid, commonName: this.nameOf(uuid) }));
    const names = JSON.stringify(nodes);
    if (names === this.#names) return;
    this.#names = names;
    this.#byName = byName;
    this.shortNames = shortNames(nodes);
    this.#matcher = undefined;
  }

  matcher(search: DiagramSearch, hiddenKinds: ReadonlySet<string>): EventMatcher {
    const { timeline, nameOf, terms } = this;
    const isSame = search === this.#search && hiddenKinds === this.#hiddenKinds;
    if (this.#matcher === undefined || !isSame) {
      this.#matcher = createEventMatcher({ timeline, search, hiddenKinds, nameOf, terms });
      this.#search = search;
      this.#hiddenKinds = hiddenKinds;
    }
    return this.#matcher;
  }
}
