/** Computes the figures of a timeline as it grows: messages, active nodes, and who led. */
import { type Instant, instant } from "../../base/index.ts";
import { Members, uuidOfChange } from "../incidents/index.ts";
import {
  type ClusterSnapshot,
  type InitialMembers,
  type Note,
  type Timeline,
  TimelineCursor,
} from "../../stream/timeline/index.ts";
import { Series } from "./series.ts";
import { type Tenure, Tenures } from "./tenures.ts";

const readers = new WeakMap<Timeline, FiguresReader>();

/** One reader per timeline. Calling it again changes nothing, so components may while rendering. */
export function readFigures(
  timeline: Timeline,
  snapshot: ClusterSnapshot,
  now: Instant,
): FiguresReader {
  const reader = readers.get(timeline) ?? new FiguresReader(timeline);
  readers.set(timeline, reader);
  reader.catchUp(instant(Math.max(now, timeline.lastAt + 0.001)), snapshot);
  return reader;
}

export class FiguresReader {
  /** Another object after the timeline was cut. */
  series = new Series();
  readonly #timeline: Timeline;
  readonly #cursor: TimelineCursor;
  #tenures = new Tenures();
  #members = new Members();
  /** Changes at one instant count together; undefined if all of them are counted. */
  #changedAt: Instant | undefined;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#cursor = new TimelineCursor(timeline, this);
  }

  get tenures(): readonly Tenure[] {
    return this.#tenures.list.filter(({ end = Infinity }) => end >= this.from);
  }

  /** Nothing is known of the time before, or it is forgotten. */
  get from(): Instant {
    return instant(Math.max(this.#cursor.from, this.#timeline.from));
  }

  /** Reads up to the snapshot. `now`: the source's newest instant. */
  catchUp(now: Instant, snapshot: ClusterSnapshot): void {
    this.#cursor.catchUp(snapshot, Math.min(snapshot.until, this.#timeline.next));
    this.#settleBefore(now);
    this.series.advance(now);
  }

  onRestart({ from, nodes }: InitialMembers): void {
    this.series = new Series();
    this.#tenures = new Tenures();
    this.#members = new Members();
    for (const after of nodes.values()) this.#members.apply(after.uuid, { after });
    this.#changedAt = nodes.size > 0 ? from : undefined;
  }

  onEvent(index: number): void {
    const { columns, kinds } = this.#timeline;
    this.series.message(columns.at[index] ?? 0, kinds.textOf(columns.kind[index] ?? 0));
  }

  onNote(note: Note): void {
    if (note.type === "change") {
      const { change } = note;
      this.#settleBefore(change.at);
      this.#members.apply(uuidOfChange(change), change);
      this.#changedAt = change.at;
      return;
    }
    this.#settle();
    if (note.state === "open") this.#members.markStale();
    else {
      this.#tenures.cutOff(note.at);
      this.series.setActive(note.at, undefined);
    }
  }

  onSilence(begin: Instant, end: Instant): void {
    this.#settle();
    this.#tenures.cutOff(begin);
    this.#changedAt = end;
  }

  #settleBefore(now: Instant): void {
    if (this.#changedAt !== undefined && now > this.#changedAt) this.#settle();
  }

  #settle(): void {
    if (this.#changedAt === undefined) return;
    const { active, leaders } = this.#members;
    this.#tenures.setLeaders(this.#changedAt, leaders);
    this.series.setActive(this.#changedAt, active);
    this.#changedAt = undefined;
  }
}
