/** Finds the incidents in a timeline as it grows. */
import { type Instant, instant } from "../../base/index.ts";
import { isFromLogs } from "../../stream/analysis/index.ts";
import {
  type ClusterSnapshot,
  type InitialMembers,
  type Note,
  type Timeline,
  TimelineCursor,
} from "../../stream/timeline/index.ts";
import type { Incident } from "./incident.ts";
import { IncidentFold } from "./incident-fold.ts";

export class IncidentReader {
  list: readonly Incident[] = [];
  readonly #timeline: Timeline;
  readonly #cursor: TimelineCursor;
  #fold = new IncidentFold();
  /** The numbers of the kinds that matter to elections; undefined until the timeline has them. */
  #request: number | undefined;
  #reply: number | undefined;
  #transfer: number | undefined;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#cursor = new TimelineCursor(timeline, this);
  }

  /** Nothing is known of the time before, or it is forgotten. */
  get from(): Instant {
    return instant(Math.max(this.#cursor.from, this.#timeline.from));
  }

  /** Reads up to the snapshot. `now`: the source's newest instant. */
  catchUp(now: Instant, snapshot: ClusterSnapshot): void {
    const { kinds, next } = this.#timeline;
    this.#request = kinds.find("request-vote");
    this.#reply = kinds.find("request-vote-reply");
    this.#transfer = kinds.find("timeout-now");
    this.#cursor.catchUp(snapshot, Math.min(snapshot.until, next));
    this.#fold.advance(now);
    // Logs explain each of their elections themselves.
    const skipped = isFromLogs(snapshot.cluster) ? "leader-change" : undefined;
    // An incident without its messages would lead to another instant.
    this.list = this.#fold.incidents.filter(
      ({ type, end = now }) => end >= this.from && type !== skipped,
    );
  }

  onRestart({ seq, from, nodes }: InitialMembers): void {
    this.#fold = new IncidentFold();
    for (const after of nodes.values()) this.#fold.change(seq, { at: from, after });
  }

  onNote(note: Note, seq: number): void {
    if (note.type === "change") this.#fold.change(seq, note.change);
    else this.#fold.connection(seq, note.at, note.state, note.knownUntil);
  }

  onSilence(begin: Instant, end: Instant, seq: number): void {
    this.#fold.silence(seq, begin, end);
  }

  onEvent(index: number, seq: number): void {
    this.#fold.arrive(instant(this.#timeline.columns.at[index] ?? 0));
    const kind = this.#timeline.columns.kind[index];
    if (kind !== this.#request && kind !== this.#reply && kind !== this.#transfer) return;
    const event = this.#timeline.eventAt(seq);
    if (event === undefined) return;
    const { at, source, target, outcome, latencyMs = 0 } = event;
    if (kind === this.#transfer) {
      this.#fold.transfer({ at, source, target });
      return;
    }
    const arrivesAt = outcome === "delivered" ? instant(at + latencyMs) : undefined;
    this.#fold.vote({ at, source, target, isAnswer: kind === this.#reply, arrivesAt });
  }
}
