/**
 * Builds a stream's history from its changes: each node's status over time, who led, and the
 * incidents. Changes of one instant are judged together, because a `state` lists its nodes one
 * after the other, and the cluster was never in the states in between.
 */
import { type Instant, START, instant, extended } from "#viewer/core/base/index.ts";
import { type ClusterChange, isDoubted } from "#viewer/core/cluster/index.ts";
import type { PauseKind } from "#viewer/core/event-log/index.ts";
import { type EventMessage, type Origin, electionKindOf } from "#viewer/core/protocol/index.ts";
import {
  type ClusterUpdate,
  type Incident,
  type IncidentDetector,
  type LossRule,
  type Pause,
  Absences,
  Leaderships,
  MemberRoles,
  WORST_FIRST,
  hasExactBeginning,
  kindOf,
  uuidOfChange,
} from "../incidents/index.ts";
import { Gaps } from "./gaps.ts";
import { NodeTracks } from "./node-tracks.ts";
import { Series } from "./series.ts";
import { Silences } from "./silences.ts";
import { Suspension } from "./suspension.ts";

/** The most incidents in memory; the oldest is dropped first. */
export const INCIDENTS_LIMIT = 10_000;

export type ElectionEvent = Pick<
  EventMessage,
  "source" | "target" | "details" | "outcome" | "latencyMs"
>;

function endedUnseen(incident: Incident, at: Instant): Incident {
  return { ...incident, end: incident.end ?? instant(Math.max(at, incident.begin)), cutOff: true };
}

function isLastingOutage({ type, end }: Incident): boolean {
  return end === undefined && (type === "leaderless" || type === "quorum-lost");
}

export class HistoryBuilder {
  readonly tracks = new NodeTracks();
  readonly leaderships = new Leaderships();
  readonly absences = new Absences();
  readonly series = new Series();
  readonly silences = new Silences();
  /** Grows when the incidents may have changed. */
  version = 0;
  /** The source, as far as it has described itself. */
  origin: Origin | undefined;
  readonly #ended: Incident[] = [];
  readonly #keep = (seen: Incident): void => {
    const incident = this.silences.withBounds(seen);
    this.#ended.push(incident);
    if (this.#ended.length > INCIDENTS_LIMIT) this.#ended.shift();
    this.version += 1;
    this.#onIncident?.(incident);
  };
  readonly #onIncident: ((incident: Incident) => void) | undefined;
  readonly #members = new MemberRoles();
  readonly #detectors: readonly IncidentDetector<Incident>[];
  #pending:
    | (Omit<ClusterUpdate, "members" | "origin"> & { readonly changes: ClusterChange[] })
    | undefined;
  /** The last two instants at which something arrived. */
  #arrivals: readonly [before: Instant, last: Instant] = [START, START];
  readonly #gaps = new Gaps();
  /** Set from a lost connection until it is decided whether the incidents go on. */
  #suspension: Suspension | undefined;

  /**
   * `onIncident` is called for each incident that ends, so it also sees those that are dropped
   * later. It gets no gaps, since one that has ended may turn out to go on.
   */
  constructor(lossRule: LossRule, onIncident?: (incident: Incident) => void) {
    this.#detectors = WORST_FIRST.flatMap(
      (type) => kindOf({ type }).detector?.(this.#keep, lossRule) ?? [],
    );
    this.#onIncident = onIncident;
  }

  /** All incidents, sorted by `begin`. Ongoing ones have no end. */
  get incidents(): readonly Incident[] {
    return [...this.#ended, ...this.ongoing, ...this.#gaps.list].toSorted(
      (a, b) => a.begin - b.begin || (a.seq ?? 0) - (b.seq ?? 0),
    );
  }

  /** The incidents of which `onIncident` has not been told yet. */
  get ongoing(): readonly Incident[] {
    const since = this.#suspension?.since;
    return this.#detectors
      .flatMap((detector) => detector.ongoing)
      .map((incident) => (since === undefined ? incident : endedUnseen(incident, since)))
      .map((incident) => this.silences.withBounds(incident));
  }

  /** Notes that a message arrived, which confirms the known state up to that instant. */
  arrive(at: Instant): void {
    const [, last] = this.#arrivals;
    if (at > last) this.#arrivals = [last, at];
  }

  change(seq: number, change: ClusterChange): void {
    this.advance(change.at);
    if (this.#endsNewLeader(change)) this.#settle();
    this.arrive(change.at);
    if (change.followsGap) this.silences.noteLateChange(change.at);
    this.#pending ??= { seq, at: change.at, confirmedAt: this.#arrivals[0], changes: [] };
    this.#pending.changes.push(change);
    this.#members.apply(uuidOfChange(change), change);
    this.tracks.change(change);
  }

  /** Passes a vote request, a vote or a handover to the detectors of incidents. */
  election(at: Instant, event: ElectionEvent): void {
    const { source, target, details, outcome = "delivered", latencyMs = 0 } = event;
    this.#settle();
    this.#endSuspension(at);
    this.version += 1;
    const arrivesAt = outcome === "delivered" ? instant(at + latencyMs) : undefined;
    const kind = electionKindOf(details);
    if (kind === "request" && this.#members.viewingMember !== undefined) {
      this.leaderships.noteCandidate(source);
    }

    for (const detector of this.#detectors) {
      if (kind === "transfer") {
        detector.transfer?.({ at, source, target });
      } else {
        detector.vote?.({ at, source, target, isAnswer: kind === "reply", arrivesAt });
      }
    }
  }

  /**
   * Notes a time in which the source sent nothing. An outage whose beginning was seen goes on through
   * it. Other incidents and leaderships end at `begin`, and begin anew at `end` if they still hold.
   */
  silence(seq: number, begin: Instant, end: Instant, kind?: PauseKind): void {
    this.#settle();
    this.#endSuspension(begin);

    const outages = kind === undefined ? [] : this.ongoing.filter(isLastingOutage);
    const wasWaiting = kind === "wait" && outages.length > 0;
    if (wasWaiting || outages.some(hasExactBeginning)) {
      this.#pause({ begin, end, wasWaiting, term: this.#members.newestTerm });
    } else {
      this.#cutOff(begin);
    }

    if (wasWaiting) return;
    this.silences.add(begin, end);
    this.tracks.silence(begin, end);
    this.#pending = { seq, at: end, confirmedAt: end, changes: [] };
  }

  /** Notes a time in which the reader was behind. It has missed nothing, so no incident ends. */
  lag(begin: Instant, end: Instant, isOver: boolean): void {
    this.silences.addLag(begin, end);
    this.silences.isBehind = !isOver;
    this.version += 1;
    // A lag is noticed only once it has lasted for a while.
    for (const [index, incident] of this.#ended.entries()) {
      if ((incident.end ?? end) > begin) this.#ended[index] = this.silences.withBounds(incident);
    }
  }

  connection(
    seq: number,
    at: Instant,
    state: "open" | "lost" | "ended",
    knownUntil = at,
    isReload = false,
  ): void {
    // If a silence ends only because the connection changes, don't resume what the silence ended.
    const wasSilent = this.#pending?.at === at && this.#pending.changes.length === 0;
    if (wasSilent) this.#pending = undefined;
    this.#settle();
    if (this.#suspension?.news !== undefined) this.#endSuspension(at);
    this.version += 1;
    this.tracks.connection(at, state === "open");

    if (state === "open") {
      this.#gaps.end(at);
      this.#members.markStale();
      return;
    }

    this.series.setActive(at, undefined);
    const comparison = new Suspension(knownUntil, at, this.#members);
    if (state === "lost") {
      this.#gaps.begin(seq, at, isReload, this.#arrivals[1], comparison);
    } else {
      this.#gaps.noteStreamEnd(seq, at, comparison);
    }

    if (state === "lost" && !wasSilent) {
      this.#suspension ??= new Suspension(knownUntil, at, this.#members);
      this.leaderships.cutOff(knownUntil);
      this.absences.cutOff(knownUntil);
    } else {
      this.#cutOff(this.#suspension?.since ?? knownUntil);
    }
  }

  /** Lets time pass up to `now`, and judges the changes that came before that instant. */
  advance(now: Instant): void {
    if (this.#pending !== undefined && now > this.#pending.at) this.#settle();
    if (this.#suspension !== undefined) {
      if (this.#pending !== undefined || this.#suspension.isUndecided(now)) return;
      this.#endSuspension(now);
    }
    for (const detector of this.#detectors) if (detector.advance?.(now)) this.version += 1;
  }

  /**
   * Whether this change ends a leadership that began in the same instant, as happens with coarse
   * timestamps. Its beginning must then be judged first, or the leadership would be missed.
   */
  #endsNewLeader({ before, after }: ClusterChange): boolean {
    if (before?.role !== "leader" || isDoubted(before)) return false;
    const isOver =
      after?.role !== "leader" || (after.raft?.term ?? 0) > (before.raft?.term ?? Infinity);
    const began = (change: ClusterChange): boolean => change.after?.uuid === before.uuid;
    return isOver && this.#pending?.changes.some(began) === true;
  }

  #cutOff(at: Instant): void {
    this.leaderships.cutOff(at);
    this.absences.cutOff(at);
    this.#endIncidents(at);
    this.#suspension = undefined;
  }

  #pause(pause: Pause): void {
    this.version += 1;
    this.absences.pause(pause);
    for (const detector of this.#detectors) detector.pause?.(pause);
    if (pause.wasWaiting) return;

    this.leaderships.cutOff(pause.begin);
    const others = this.#detectors.filter((each) => each.pause === undefined);
    this.#endIncidents(pause.begin, others);
  }

  #endIncidents(at: Instant, detectors = this.#detectors): void {
    for (const detector of detectors) {
      for (const incident of detector.ongoing) this.#keep(endedUnseen(incident, at));
      detector.reset();
    }
  }

  /** Lets the suspended incidents go on, or ends them for good. */
  #endSuspension(now: Instant): void {
    const suspension = this.#suspension;
    if (suspension === undefined) return;

    this.#suspension = undefined;
    this.version += 1;
    const { isUnchanged, since, news } = suspension;
    if (!isUnchanged) this.#gaps.noteNews();

    if (isUnchanged && suspension.isShort(now)) {
      this.absences.goOn();
    } else {
      this.#endIncidents(since);
    }

    if (news !== undefined) this.#detect(news);
  }

  #detect(update: ClusterUpdate): void {
    for (const detector of this.#detectors) detector.update(update);
    this.absences.update(update);
  }

  #settle(): void {
    if (this.#pending === undefined) return;
    const update = extended(this.#pending, { members: this.#members, origin: this.origin });
    this.#pending = undefined;
    this.version += 1;
    this.#gaps.compare(update);

    if (this.#suspension === undefined) {
      this.#gaps.noteNews();
      this.#detect(update);
    } else {
      this.#suspension.add(update);
      if (!this.#suspension.isUndecided(update.at)) this.#endSuspension(update.at);
    }

    this.leaderships.update(update);
    this.tracks.setLeaders(update.at, this.leaderships.leaders);
    this.series.setActive(update.at, this.#members.votersUp);
  }
}
