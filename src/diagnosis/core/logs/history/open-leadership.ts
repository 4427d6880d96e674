/**
 * A leadership in progress, and the ways it can end. It lasts only while a live member confirms it.
 */
import type { LogMember } from "../place/members/members.ts";
import { isBallot } from "../read/records/fact-kinds.ts";
import {
  CLOCK_ERROR_MS,
  NOTICED_MS,
  SETTLE_MS,
  STARTING_MS,
  UNWITNESSED_MS,
} from "../read/times.ts";
import { Doubts } from "./doubts.ts";
import { justAfter } from "./fact-index.ts";
import { type LifeSources, type Lives, heardIn } from "./lives.ts";
import type { LogHistory, LogLeadership, TimedFact } from "./log-history.ts";
import type { Roster } from "./roster.ts";

/** If more terms than this pass without a line about their elections, lines are missing. */
const SKIPPED_TERMS = 2;

export interface LeadershipSources
  extends LifeSources, Pick<LogHistory, "begins" | "uncovered" | "signs"> {
  readonly lives: Lives;
  readonly roster: Roster;
}

export class OpenLeadership {
  /** Changes until all facts are read. */
  readonly leadership: { -readonly [Key in keyof LogLeadership]: LogLeadership[Key] };
  readonly doubts: Doubts;
  /** The leader's own log confirms it. */
  isOwnWord = false;
  /** It ended without the leader logging so, and its followers may return to it. */
  isAbandoned = false;
  readonly #sources: LeadershipSources;
  /** The members that would log its loss. */
  readonly #witnesses = new Set<LogMember>();
  /** The time of the last line from former witnesses. */
  #witnessedAt: number;
  /** When a line last named it as the leader. */
  confirmedAt: number;
  /** When a line last showed that earlier ones are missing, which may have told of its end. */
  missedAt = -Infinity;

  constructor(leadership: LogLeadership, sources: LeadershipSources) {
    this.leadership = leadership;
    this.doubts = new Doubts(sources.habits);
    this.#sources = sources;
    this.confirmedAt = leadership.from;
    this.#witnessedAt = leadership.from;
    const { habits, roster } = sources;
    // If followers don't name their leader, their silence only shows that they have one.
    if (habits.namesLeader || leadership.leader.files.length === 0) return;
    for (const member of roster.present)
      if (!roster.learners.has(member)) this.#witnesses.add(member);
  }

  get isOpen(): boolean {
    return this.leadership.until === undefined;
  }

  /**
   * Rule 5: a leadership needs a living witness. It ends if its leader was down by then, or too few
   * members can still be following it.
   */
  check(at: number): void {
    const { lives } = this.#sources;
    const { leader, from } = this.leadership;
    const down = lives.nextDowntime(leader, from);
    if (down !== undefined && down.at <= at) {
      // A new process may begin sealed, long after the one that led has died.
      const started = lives.nextStart(leader, from);
      if (down.how === "shutdown" ? started < down.at : started <= down.at)
        return this.restart(started);
      const first = down.how === "stopped" ? -Infinity : down.at - NOTICED_MS;
      return this.end(Math.min(down.at, this.doubts.first(first)));
    }
    const since = at - NOTICED_MS;
    const isSilent = since >= from && !lives.livesOn(leader, since);
    if (isSilent && this.#endWithoutMajority(since, at)) return;
    if (this.doubts.size > 0 && this.doubts.first() < Infinity) this.#endIfAbandoned(at);
  }

  #endIfAbandoned(at: number): void {
    const { lives, roster } = this.#sources;
    const { leader } = this.leadership;
    // Members that no line names may still follow it.
    if (!roster.isWhole && lives.livesOn(leader, at)) return;
    const isOut = (member: LogMember): boolean =>
      this.doubts.opposes(member, at) || lives.downtimeAt(member, at) !== undefined;
    if (roster.present.has(leader) && !roster.leavesNoMajority(isOut, leader)) return;
    this.end(this.#closedBy(this.doubts.first()));
    this.isAbandoned = true;
  }

  /**
   * The leader's own line shows that it leads no more. If it `stands` for election, or finds a
   * successor that it has not voted for, that line is not the event: it may have stepped down
   * before its log begins, or have been frozen. Rules 1 and 3 then give only the latest time.
   */
  giveUp(at: number, stands: boolean): void {
    const { index, lives, begins, members } = this.#sources;
    const { leader } = this.leadership;
    const isInGap = (begins.get(leader) ?? at) > this.confirmedAt;
    const wrote = isInGap ? undefined : index.last(leader, at - CLOCK_ERROR_MS);
    const since = Math.max(this.confirmedAt, wrote?.at ?? -Infinity);
    if (at - since <= SETTLE_MS || this.doubts.first() < at) return this.replace(at);
    const wouldTell = (other: LogMember): boolean =>
      other !== leader && (begins.get(other) ?? at) <= since && lives.lastLine(other, since) >= at;
    if (!(isInGap && stands) && members.all.some(wouldTell)) return this.replace(at);
    const isNews = ({ fact }: TimedFact): boolean => isBallot(fact) || fact.type === "follows";
    const news = index.find(leader, at, at + CLOCK_ERROR_MS, isNews)?.fact;
    if (stands || news?.leader !== undefined) this.end(justAfter(since), at, isInGap);
    else this.replace(at);
  }

  /** The leader's process restarted without logging a shutdown. */
  restart(at: number): void {
    const last = Math.max(
      this.leadership.from,
      this.#sources.lives.lastLine(this.leadership.leader, at - 1),
    );
    const doubtedAt = this.doubts.first(last);
    if (doubtedAt < at) this.end(doubtedAt);
    else this.end(last, at);
  }

  /** It has stepped down, or a member has won a later election, in that term. */
  replace(at: number, term = 0): void {
    const { leader } = this.leadership;
    const { lives } = this.#sources;
    const first = this.doubts.first(-Infinity, true);
    const isAlive = lives.livesOn(leader, Math.min(first, at - NOTICED_MS));
    if (!isAlive && leader.files.length === 0 && this.#lapse(at, at - NOTICED_MS)) return;
    if (this.doubts.size === 0 && term > (this.leadership.term ?? term) + SKIPPED_TERMS)
      return this.endUnseen(at);
    // An old doubt marks the end only if the leader's own log has been silent since.
    const doubtedAt = Math.min(at, this.doubts.first(isAlive ? at - NOTICED_MS : -Infinity));
    this.end(this.#closedBy(doubtedAt));
  }

  /** A second leader appeared that can't have replaced this one, which now needs a witness. */
  meetRival(at: number, rival: LogMember): void {
    this.#dismiss(rival, at);
    const last = this.#lastWitnessed(at);
    const isSole = this.#sources.roster.isSoleVoter(this.leadership.leader);
    if (last < at - (isSole ? UNWITNESSED_MS : 0))
      this.end(Math.min(last, this.doubts.first()), at);
  }

  /** A member that restarts has missed whatever happened while it was down. */
  loseWitness(member: LogMember, at: number): void {
    const { index, lives, habits } = this.#sources;
    if (!this.#witnesses.has(member)) return;
    this.#dismiss(member, at);
    const last = this.#lastWitnessed(at);
    // Some systems reconnect long before they log their start.
    const [gone, back] = index
      .about(member, lives.lastLine(member, at - 1) + STARTING_MS, at)
      .filter(({ owner }) => owner === this.leadership.leader)
      .slice(-2);
    const wasSeenBack = gone?.fact.type === "trouble" && back?.fact.type === "reconnected";
    if (last >= at - (wasSeenBack ? UNWITNESSED_MS : NOTICED_MS)) {
      if (!habits.namesLeader) this.#witnesses.add(member);
      return;
    }
    this.end(Math.min(justAfter(last), this.doubts.first(-Infinity, true)), Infinity);
    this.isAbandoned = true;
  }

  follow(member: LogMember, at: number): void {
    this.confirmedAt = at;
    this.doubts.delete(member);
    // It has just heard from the leader.
    this.doubts.refute(at);
    this.#witnesses.add(member);
  }

  /** Call after the last fact. */
  finish(): void {
    const { lives } = this.#sources;
    this.check(lives.end);
    if (!this.isOpen) return;
    // The logs may end with the last of the shutdowns, before the leader could have stepped down.
    const isSilent = !lives.livesOn(this.leadership.leader, lives.end - NOTICED_MS);
    if (isSilent && this.#endWithoutMajority(lives.end, lives.end)) return;
    this.doubts.refute(justAfter(this.#lastOfLeader(lives.end)));
    if (!this.#lapse(lives.end, Infinity) && this.#uncoveredBefore(lives.end) !== undefined)
      this.end(lives.end, Infinity);
    if (this.isOpen) this.#endIfPortClosed();
  }

  /**
   * Ends the known part of the leadership if the leader's port was found closed, and its log has
   * had only unrecognised lines since. Those may be another program's.
   */
  #endIfPortClosed(): void {
    const { index, lives, signs } = this.#sources;
    const { leader } = this.leadership;
    const known = Math.max(this.confirmedAt, index.last(leader, Infinity)?.at ?? Infinity);
    const closed = signs.findLast(
      ({ sign, peer }) =>
        peer === leader.name && (sign.fault === "refused" || sign.fault === "closed"),
    );
    if (closed === undefined || closed.at <= known + CLOCK_ERROR_MS) return;
    if (!lives.livesOn(leader, closed.at)) return;
    const isBack = index.about(leader, closed.at, Infinity).some(({ fact }) => heardIn(fact));
    const complains = signs.some(({ by, lastAt }) => by === leader.name && lastAt >= closed.at);
    if (!isBack && !complains) this.end(justAfter(known), Infinity);
  }

  /** A line at that time shows that the leadership is over, but the lines of its end are missing. */
  endUnseen(at: number): void {
    this.end(justAfter(this.confirmedAt), at, true);
  }

  /** Ends the known part of the leadership if no witness outlives a doubt raised before `before`. */
  #lapse(at: number, before: number): boolean {
    const { habits } = this.#sources;
    const last = this.#lastWitnessed(at);
    // A follower that logs its leaders would have logged this one's loss by then.
    if (habits.namesLeader) this.doubts.refute(Math.min(last, at) - NOTICED_MS);
    const doubtedAt = this.doubts.first(-Infinity, true);
    const believedMs = this.doubts.size === 0 ? UNWITNESSED_MS : NOTICED_MS;
    if (doubtedAt < before) this.end(this.#closedBy(doubtedAt), Infinity);
    else if (at - last > believedMs) this.end(justAfter(last), Infinity);
    else return false;
    return true;
  }

  /** A leader whose followers are down from `since` to `at` steps down. Only its log says so. */
  #endWithoutMajority(since: number, at: number): boolean {
    const { lives, roster } = this.#sources;
    const { leader, from } = this.leadership;
    const isOut = (member: LogMember): boolean =>
      (lives.downtimeAt(member, since)?.until ?? -Infinity) >= at;
    // A voter that is only assumed to exist is no witness.
    const isWhole = roster.isWhole || roster.present.size > 2;
    if (!roster.leavesNoMajority(isOut, leader, isWhole)) return false;
    const lostAt = Math.max(
      ...[...roster.present].map((member) => lives.downtimeAt(member, since)?.at ?? from),
    );
    this.end(Math.min(lostAt + NOTICED_MS, at, this.doubts.first()), Infinity);
    this.isAbandoned = true;
    return true;
  }

  #dismiss(member: LogMember, at: number): void {
    if (!this.#witnesses.delete(member) || this.doubts.has(member)) return;
    const last = Math.min(at, this.#sources.lives.lastLine(member, at - 1));
    if (last < at) this.#witnessedAt = Math.max(this.#witnessedAt, last);
  }

  /** The last line of the leader, or of a member that would have logged its loss. */
  #lastWitnessed(at: number): number {
    const { lives } = this.#sources;
    const witnesses = [...this.#witnesses].filter(
      (member) => member !== this.leadership.leader && !this.doubts.has(member),
    );
    const lines = witnesses.map((member) => lives.lastLine(member, at));
    return Math.max(this.#witnessedAt, this.#lastOfLeader(at), ...lines);
  }

  /**
   * Lines that we don't recognise may be another program's. They don't count once its port is
   * closed, or if it has not noticed the loss of a member that has long been campaigning.
   */
  #lastOfLeader(at: number): number {
    const { index, lives } = this.#sources;
    const { leader } = this.leadership;
    const last = lives.lastLine(leader, at);
    const known = index.last(leader, justAfter(last))?.at ?? last;
    const news = index.about(leader, known + CLOCK_ERROR_MS, at).at(-1);
    const isUnaware =
      this.missedAt > Math.max(known, this.confirmedAt) + NOTICED_MS &&
      index.events(leader, "lost-connection", this.confirmedAt, at).length === 0;
    return isUnaware || news?.fact.loss === "closed" ? known : last;
  }

  /** A process's connections close when it exits, before any election timer expires. */
  #closedBy(before: number): number {
    const { index, lives } = this.#sources;
    const { leader, from } = this.leadership;
    const alive = Math.max(from, lives.lastLine(leader, before), before - NOTICED_MS);
    const about = index.about(leader, alive, before);
    const closed = about
      .slice(about.findLastIndex(({ fact }) => fact.type === "reconnected") + 1)
      .find(({ fact }) => fact.loss === "closed");
    return closed?.at ?? before;
  }

  /** `latest` is infinite if it may have led on, though nobody confirms it. */
  end(at: number, latest = at, lacksLines = false): void {
    const uncovered = this.#uncoveredBefore(at) ?? this.#missedBefore(at);
    const earliest = Math.max(this.leadership.from, uncovered ?? at);
    this.leadership.until = earliest;
    const end = { earliest, latest: Math.max(earliest, latest) };
    this.leadership.end = lacksLines || uncovered !== undefined ? { ...end, isInGap: true } : end;
  }

  /** Rule 3: where lines are missing, it is only known to have led until its own last one. */
  #missedBefore(at: number): number | undefined {
    if (this.missedAt <= this.confirmedAt) return undefined;
    const wrote = this.#sources.index.last(this.leadership.leader, justAfter(at))?.at ?? -Infinity;
    const since = Math.max(this.confirmedAt, wrote);
    return Math.min(at, this.missedAt) - since > NOTICED_MS ? justAfter(since) : undefined;
  }

  /** From when on no log would have shown its end. */
  #uncoveredBefore(at: number): number | undefined {
    const span = this.#sources.uncovered.find(({ to }) => to > this.confirmedAt && to <= at);
    return span && justAfter(span.from);
  }
}
