/**
 * A leadership in progress, and the ways it can end. It lasts only while a live member confirms it.
 */
import type { LogMember } from "../place/members/members.ts";
import { isBallot } from "../read/records/fact-kinds.ts";
import { isHint } from "../read/sign.ts";
import {
  AT_ONCE_MS,
  CLOCK_ERROR_MS,
  NOTICED_MS,
  SETTLE_MS,
  STARTING_MS,
  UNWATCHED_MS,
} from "../read/times.ts";
import { LeaderDoubts } from "./doubts.ts";
import { between, justAfter } from "./fact-index.ts";
import { type LifeSources, type Lives, heardIn } from "./lives.ts";
import type { LogHistory, LogLeadership, TimedFact } from "./log-history.ts";
import type { Roster } from "./roster.ts";

/** If more terms than this pass without a line about their elections, lines are missing. */
export const SKIPPED_TERMS = 2;

export interface LeadershipSources
  extends LifeSources, Pick<LogHistory, "begins" | "uncovered" | "signs"> {
  readonly lives: Lives;
  readonly roster: Roster;
}

/** The time of the first closed connection since the last new one, in the facts about a member. */
function firstClosingIn(about: readonly TimedFact[]): number | undefined {
  return about
    .slice(about.findLastIndex(({ fact }) => fact.type === "reconnected") + 1)
    .find(({ fact }) => fact.loss === "closed")?.at;
}

export class OpenLeadership {
  /** The resulting leadership, which is updated until all facts have been read. */
  readonly leadership: { -readonly [Key in keyof LogLeadership]: LogLeadership[Key] };
  readonly doubts: LeaderDoubts;
  /** True if the leader's own log confirms the leadership. */
  isSelfReported = false;
  /** True if the leadership ended without the leader logging so. Its followers may still return. */
  isAbandoned = false;
  readonly #sources: LeadershipSources;
  /** The *watchers*: members that would log it if they lost this leader. */
  readonly #watchers = new Set<LogMember>();
  /** The time of the last line from former watchers. */
  #watchedAt: number;
  /** When a line last named this member as the leader. */
  confirmedAt: number;
  /** The last time that a line revealed a gap in the logs, which may hide the leadership's end. */
  missedAt = -Infinity;

  constructor(leadership: LogLeadership, sources: LeadershipSources) {
    this.leadership = leadership;
    this.doubts = new LeaderDoubts(sources.habits);
    this.#sources = sources;
    this.confirmedAt = leadership.from;
    this.#watchedAt = leadership.from;
    const { habits, roster } = sources;

    // If followers never name their leader, every voter is a watcher: silence means that it has
    // one.
    if (habits.namesLeader || leadership.leader.files.length === 0) return;
    for (const member of roster.present) {
      if (!roster.learners.has(member)) this.#watchers.add(member);
    }
  }

  get isOpen(): boolean {
    return this.leadership.until === undefined;
  }

  /**
   * Ends the leadership if, by `at`, the leader is down or too few members can follow it (rule 5).
   */
  check(at: number): void {
    const { lives } = this.#sources;
    const { leader, from } = this.leadership;
    const down = lives.nextDowntime(leader, from);
    if (down !== undefined && down.at <= at) {
      // A new process may begin sealed, long after the one that led has died.
      const started = lives.nextStart(leader, from);
      if (down.how === "shutdown" ? started < down.at : started <= down.at) {
        return this.restart(started);
      }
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

    // If the member list is incomplete, unknown members may still follow a leader that is alive.
    if (!roster.isWhole && lives.livesOn(leader, at)) return;
    const isOut = (member: LogMember): boolean =>
      this.doubts.opposes(member, at) || lives.downtimeAt(member, at) !== undefined;
    if (roster.present.has(leader) && !roster.leavesNoMajority(isOut, leader)) return;

    const latest = this.#closedBy(this.doubts.first());
    const suspectedAt = this.doubts.firstSuspicion();
    this.end(latest - suspectedAt > SETTLE_MS ? suspectedAt : latest, latest);
    this.isAbandoned = true;
  }

  /**
   * Ends the leadership because the leader's own line at `at` shows that it no longer leads.
   *
   * If it is campaigning, or follows a successor that it didn't vote for, the real end may be
   * earlier: it may have stepped down before its log begins, or have been frozen. `at` is then only
   * the latest possible end (rules 1 and 3).
   */
  giveUp(at: number, isCampaigning: boolean): void {
    const { index, lives, begins, members } = this.#sources;
    const { leader } = this.leadership;
    const isInGap = (begins.get(leader) ?? at) > this.confirmedAt;
    const wrote = isInGap ? undefined : index.last(leader, at - CLOCK_ERROR_MS);
    const since = Math.max(this.confirmedAt, wrote?.at ?? -Infinity);
    if (at - since <= SETTLE_MS || this.doubts.first() < at) return this.replace(at);

    const wouldTell = (other: LogMember): boolean =>
      other !== leader && (begins.get(other) ?? at) <= since && lives.lastLine(other, since) >= at;
    if (!(isInGap && isCampaigning) && members.all.some(wouldTell)) return this.replace(at);

    const isNews = ({ fact }: TimedFact): boolean => isBallot(fact) || fact.type === "follows";
    const news = index.find(leader, at, at + CLOCK_ERROR_MS, isNews)?.fact;

    // A leader steps down before it campaigns. Without that line, any other may be a follower's.
    if (isCampaigning) {
      this.end(justAfter(this.confirmedAt), at, isInGap);
    } else if (news?.leader !== undefined) {
      this.end(justAfter(since), at, isInGap);
    } else {
      this.replace(at);
    }
  }

  /** Ends the leadership because the leader's process restarted without logging a shutdown. */
  restart(at: number): void {
    const last = Math.max(
      this.leadership.from,
      this.#sources.lives.lastLine(this.leadership.leader, at - 1),
    );

    const doubtedAt = this.doubts.first(last);
    if (doubtedAt < at) {
      this.end(doubtedAt);
    } else {
      this.end(last, at);
    }
  }

  /** Ends the leadership because the leader stepped down, or somebody won the later `term`. */
  replace(at: number, term = 0): void {
    const { leader } = this.leadership;
    const { lives } = this.#sources;
    const first = this.doubts.first(-Infinity, true);
    const isAlive = lives.livesOn(leader, Math.min(first, at - NOTICED_MS));
    if (!isAlive && leader.files.length === 0 && this.#lapse(at, at - NOTICED_MS)) return;

    if (this.doubts.size === 0 && term > (this.leadership.term ?? term) + SKIPPED_TERMS) {
      return this.endUnseen(at);
    }

    // An old doubt marks the end only if the leader's own log has been silent since.
    const doubtedAt = Math.min(at, this.doubts.first(isAlive ? at - NOTICED_MS : -Infinity));
    const latest = this.#closedBy(doubtedAt);
    this.end(this.#unansweredClosing(latest - NOTICED_MS) ?? latest, latest);
  }

  /** When the leader's port was found closed, if it gave no sign of life from then to `until`. */
  #unansweredClosing(until: number): number | undefined {
    if (until <= this.confirmedAt) return undefined;
    const { index } = this.#sources;
    const { leader } = this.leadership;
    const known = Math.max(this.confirmedAt, index.last(leader, until)?.at ?? Infinity);
    const about = index.about(leader, known + CLOCK_ERROR_MS, until);
    return firstClosingIn(about);
  }

  /**
   * Handles a second leader that can't have replaced this one. This one lasts only if watched.
   */
  meetRival(at: number, rival: LogMember): void {
    this.#dismiss(rival, at);
    const last = this.#lastWatched(at);
    const isSole = this.#sources.roster.isSoleVoter(this.leadership.leader);
    if (last < at - (isSole ? UNWATCHED_MS : 0)) this.end(Math.min(last, this.doubts.first()), at);
  }

  /** Handles a watcher's restart. It can confirm nothing of the time during which it was down. */
  loseWatcher(member: LogMember, at: number): void {
    const { index, lives, habits } = this.#sources;
    if (!this.#watchers.has(member)) return;

    this.#dismiss(member, at);
    const last = this.#lastWatched(at);

    // Some systems reconnect long before they log their start.
    const [gone, back] = index
      .about(member, lives.lastLine(member, at - 1) + STARTING_MS, at)
      .filter(({ owner }) => owner === this.leadership.leader)
      .slice(-2);

    const wasSeenBack = gone?.fact.type === "trouble" && back?.fact.type === "reconnected";
    if (last >= at - (wasSeenBack ? UNWATCHED_MS : NOTICED_MS)) {
      if (!habits.namesLeader) this.#watchers.add(member);
      return;
    }

    this.end(Math.min(justAfter(last), this.doubts.first(-Infinity, true)), Infinity);
    this.isAbandoned = true;
  }

  follow(member: LogMember, at: number): void {
    this.confirmedAt = at;
    this.doubts.delete(member);
    // The member has just heard from the leader, which refutes earlier doubts.
    this.doubts.refute(at);
    this.#watchers.add(member);
  }

  /** Decides whether the leadership still lasts when the logs end. Call it after the last fact. */
  finish(): void {
    const { lives } = this.#sources;
    this.check(lives.end);
    if (this.isOpen) this.#endIfCampaigning();
    if (!this.isOpen) return;

    // The logs may end with the last of the shutdowns, before the leader could have stepped down.
    const isSilent = !lives.livesOn(this.leadership.leader, lives.end - NOTICED_MS);
    if (isSilent && this.#endWithoutMajority(lives.end, lives.end)) return;

    const last = justAfter(this.#lastOfLeader(lives.end));
    this.doubts.refute(last);
    this.#hearComplaints(Math.max(last, this.confirmedAt + SETTLE_MS));
    if (!this.#lapse(lives.end, Infinity) && this.#isLostInGap()) this.end(lives.end, Infinity);
    if (this.isOpen) this.#endIfPortClosed();
  }

  /** Only a candidate's election times out, so an excerpt lacks this leader's step-down. */
  #endIfCampaigning(): void {
    const { index, signs, habits } = this.#sources;
    const { leader } = this.leadership;
    const work = index.all(leader).findLast(({ fact }) => habits.leadersOnly?.includes(fact.type));
    const since = Math.max(this.confirmedAt, work?.at ?? -Infinity) + SETTLE_MS;
    const timeout = between(signs, since, Infinity).find(
      ({ sign, by }) =>
        by === leader.name && sign.kind === "no-majority" && sign.detail === "timeouts",
    );
    if (timeout !== undefined) this.giveUp(timeout.at, true);
  }

  /** A follower that complains of having no leader doubts this one, even if no line has the loss. */
  #hearComplaints(since: number): void {
    const { signs, roster } = this.#sources;
    const complaints = between(signs, since, Infinity).filter(
      ({ sign }) => sign.kind === "no-majority" && !isHint(sign) && sign.detail === undefined,
    );
    for (const member of new Set([...this.#watchers, ...this.doubts.keys()])) {
      if (!roster.present.has(member)) continue;
      const first = complaints.find(({ by }) => by === member.name);
      if (first !== undefined) this.doubts.addComplaint(member, first.at);
    }
  }

  /**
   * Whether the logs have a gap after which neither the leader nor a watcher has a recognised line.
   * Their other lines may be another program's.
   */
  #isLostInGap(): boolean {
    const { index, lives } = this.#sources;
    if (this.#uncoveredBefore(lives.end) !== undefined) return true;
    if (this.#missedBefore(lives.end) === undefined) return false;
    return [...this.#watchers].every((member) => !index.next(member, this.missedAt - NOTICED_MS));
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
    if (!isBack && !this.#complainsSince(closed.at)) this.end(justAfter(known), Infinity);
  }

  #complainsSince(since: number): boolean {
    const { name } = this.leadership.leader;
    return this.#sources.signs.some(({ by, lastAt }) => by === name && lastAt >= since);
  }

  /**
   * Ends the leadership at an unknown time before `at`, when the lines about its end are missing.
   */
  endUnseen(at: number): void {
    this.end(justAfter(this.confirmedAt), at, true);
  }

  /**
   * Ends the known part of the leadership if a doubt from before `before` is unrefuted, or if no
   * watcher has logged for too long. Returns whether it did.
   */
  #lapse(at: number, before: number): boolean {
    const { habits } = this.#sources;
    const last = this.#lastWatched(at);

    // A watcher that kept logging would have reported losing the leader, so refute older doubts.
    if (habits.namesLeader) this.doubts.refute(Math.min(last, at) - NOTICED_MS);
    const doubtedAt = this.doubts.first(-Infinity, true);
    const believedMs = this.doubts.size === 0 ? UNWATCHED_MS : NOTICED_MS;
    if (doubtedAt < before) {
      this.end(this.#closedBy(doubtedAt), Infinity);
    } else if (at - last > believedMs) {
      this.end(justAfter(last), Infinity);
    } else {
      return false;
    }

    return true;
  }

  /**
   * Ends the leadership if a majority was down from `since` to `at`, and returns whether it did.
   * The leader would have stepped down, but only its own log would show that.
   */
  #endWithoutMajority(since: number, at: number): boolean {
    const { lives, roster } = this.#sources;
    const { leader, from } = this.leadership;
    const isOut = (member: LogMember): boolean =>
      (lives.downtimeAt(member, since)?.until ?? -Infinity) >= at;

    // Treat three or more known members as the whole cluster: a merely assumed voter is no watcher.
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
    if (!this.#watchers.delete(member) || this.doubts.has(member)) return;
    const last = Math.min(at, this.#sources.lives.lastLine(member, at - 1));
    if (last < at) this.#watchedAt = Math.max(this.#watchedAt, last);
  }

  /**
   * The time of the last line from the leader, or from a member that would have logged its loss.
   */
  #lastWatched(at: number): number {
    const { lives } = this.#sources;
    const watchers = [...this.#watchers].filter(
      (member) => member !== this.leadership.leader && !this.doubts.has(member),
    );
    const lines = watchers.map((member) => lives.lastLine(member, at));
    return Math.max(this.#watchedAt, this.#lastOfLeader(at), ...lines);
  }

  /**
   * The time of the leader's last line. Unrecognised lines may be another program's. So they don't
   * count if the leader's port was closed, or if it failed to notice a member's long campaign.
   */
  #lastOfLeader(at: number): number {
    const { index, lives } = this.#sources;
    const { leader } = this.leadership;
    const last = lives.lastLine(leader, at);
    const known = index.last(leader, justAfter(last))?.at ?? last;
    const news = index.about(leader, known + CLOCK_ERROR_MS, at).at(-1);

    const isUnaware =
      (this.doubts.hasLongCampaign(known) && !this.#complainsSince(known)) ||
      (this.missedAt > Math.max(known, this.confirmedAt) + NOTICED_MS &&
        index.events(leader, "lost-connection", this.confirmedAt, at).length === 0);

    return isUnaware || news?.fact.loss === "closed" ? known : last;
  }

  /**
   * The time at which a peer saw its connection to the leader close, or `before` if none did.
   * A closed connection dates the leader's exit more exactly than a timeout does.
   */
  #closedBy(before: number): number {
    const { index, lives } = this.#sources;
    const { leader, from } = this.leadership;
    const alive = Math.max(from, lives.lastLine(leader, before), before - NOTICED_MS);
    return firstClosingIn(index.about(leader, alive, before)) ?? before;
  }

  /**
   * Ends the leadership between `at` and `latest`. `latest` is Infinity if it may have continued.
   */
  end(at: number, latest = at, lacksLines = false): void {
    const uncovered = this.#uncoveredBefore(at) ?? this.#missedBefore(at);
    const earliest = Math.max(this.leadership.from, uncovered ?? at);
    this.leadership.until = earliest;
    this.leadership.isEndNoticed = latest <= earliest && !this.#isEndLogged(earliest);
    const end = { earliest, latest: Math.max(earliest, latest) };
    this.leadership.end = lacksLines || uncovered !== undefined ? { ...end, isInGap: true } : end;
  }

  /** Rule 3: whether a line at `at` is the end itself: the leader's own, or its connection closes. */
  #isEndLogged(at: number): boolean {
    const { index } = this.#sources;
    const { leader } = this.leadership;
    const isOwn = ({ fact }: TimedFact): boolean =>
      fact.role === "follower" || fact.type === "trouble" || fact.type === "transferred";
    return (
      index.find(leader, at, at + AT_ONCE_MS, isOwn) !== undefined ||
      index
        .about(leader, at, at)
        .some(({ fact }) => fact.loss === "closed" || fact.type === "peer-down")
    );
  }

  /** If lines are missing before `at`, the last time at which the leadership is known (rule 3). */
  #missedBefore(at: number): number | undefined {
    if (this.missedAt <= this.confirmedAt) return undefined;
    const wrote = this.#sources.index.last(this.leadership.leader, justAfter(at))?.at ?? -Infinity;
    const since = Math.max(this.confirmedAt, wrote);
    return Math.min(at, this.missedAt) - since > NOTICED_MS ? justAfter(since) : undefined;
  }

  /**
   * The start of a period before `at` that no log covers, in which the leadership may have ended.
   */
  #uncoveredBefore(at: number): number | undefined {
    const span = this.#sources.uncovered.find(({ to }) => to > this.confirmedAt && to <= at);
    return span && justAfter(span.from);
  }
}
