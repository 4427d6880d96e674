/**
 * Works out when each member was running and when it was down. A member's own lines show that it
 * runs; after they end, only what others log about it counts.
 */
import type { LogMember, LogMembers } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import { type KeptFact, startsUp } from "../read/log-fact.ts";
import { isBallot } from "../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, RETRY_MS, SETTLE_MS, STARTING_MS } from "../read/times.ts";
import { type FactIndex, between, firstFrom, justAfter, lastBy, timeAfter } from "./fact-index.ts";
import { type HowDown, type LogHistory, type TimedFact, historyEnd } from "./log-history.ts";

export interface Downtime {
  readonly at: number;
  /** When the member came back, or Infinity if it is still down. */
  until: number;
  how: HowDown;
}

export interface LifeSources extends Pick<LogHistory, "facts" | "ends" | "endUndated" | "habits"> {
  readonly members: LogMembers;
  readonly index: FactIndex;
  /** Members whose logs can't be fetched, so the end of their logs means nothing. */
  readonly unfetched: ReadonlySet<LogMember>;
  /**
   * True if the logs have only warnings. A restart then shows only as a line well after a shutdown.
   */
  readonly lacksStarts: boolean;
}

interface Life {
  readonly starts: readonly TimedFact[];
  readonly logsEndAt: number;
  readonly downtimes: Downtime[];
  /** The parts of its downtimes in which peers were connected to it again. */
  readonly boots: { readonly at: number; until: number }[];
}

export class Lives {
  /** When the last of the logs ends. */
  readonly end: number;
  /** A sign of life is valid for this long. */
  readonly freshMs: number;
  readonly #sources: LifeSources;
  readonly #lives: PerMember<Life>;
  /** The downtimes during which the member's connections were closed. */
  readonly #exits = new Set<Downtime>();
  readonly #removed = new Set<LogMember>();

  constructor(sources: LifeSources) {
    const { facts, ends, index, habits } = sources;
    this.#sources = sources;
    this.end = historyEnd(sources);
    this.freshMs = habits.paceMs ?? NOTICE_MS;

    this.#lives = new PerMember((member): Life => ({
      starts: index.all(member, "started"),
      logsEndAt: ends.get(member) ?? -Infinity,
      downtimes: [],
      boots: [],
    }));

    facts.forEach((timed) => this.#add(timed));
    for (const [member, at] of ends) this.#noticeLine(member, at);
  }

  /** The time of the last line from the process that was running, or had last run, at that time. */
  lastLine(member: LogMember, at: number): number {
    const { starts, logsEndAt: end } = this.#lives.of(member);
    if ((starts.at(-1)?.at ?? -Infinity) <= at) return end;
    return this.#sources.index.last(member, this.nextStart(member, at))?.at ?? -Infinity;
  }

  /**
   * Whether the member's log has gone silent by `at`, and later lines show that its process exited.
   */
  hasBrokenOff(member: LogMember, at: number): boolean {
    const last = this.lastLine(member, at);
    if (last === -Infinity || last > at) return false;
    return this.nextStart(member, at) < Infinity || this.nextDowntime(member, last) !== undefined;
  }

  /**
   * Whether the member's process logged well after `at`. The margin is needed because two members
   * that die together may still log each other's loss.
   */
  livesOn(member: LogMember, at: number): boolean {
    return this.lastLine(member, at) > at + CLOCK_ERROR_MS / 2;
  }

  /** Whether the member's logs can't be fetched, and the part that we have ends by `at`. */
  isUnfetched(member: LogMember, at: number): boolean {
    const { unfetched, ends } = this.#sources;
    return unfetched.size > 0 && unfetched.has(member) && at >= (ends.get(member) ?? 0);
  }

  downtimes(member: LogMember): readonly Downtime[] {
    return this.#lives.of(member).downtimes;
  }

  downtimeAt(member: LogMember, at: number): Downtime | undefined {
    const last = lastBy(this.downtimes(member), at);
    return last !== undefined && at < last.until ? last : undefined;
  }

  /** Whether the member's process is connected again, although its Raft still counts as down. */
  isBooting(member: LogMember, at: number): boolean {
    const boot = lastBy(this.#lives.of(member).boots, at);
    const down = this.downtimeAt(member, at);
    return boot !== undefined && down !== undefined && down.at < boot.at && at < boot.until;
  }

  /** The first downtime that begins at or after that time. */
  nextDowntime(member: LogMember, from: number): Downtime | undefined {
    const all = this.downtimes(member);
    return all.length === 0 ? undefined : all[firstFrom(all, from)];
  }

  /** When the member's process next starts after that time, or Infinity if it never does. */
  nextStart(member: LogMember, after: number): number {
    return timeAfter(this.#lives.of(member).starts, after);
  }

  /** Takes the next fact. It may begin or end a downtime of its writer, or of a member it names. */
  #add(timed: TimedFact): void {
    const { fact, owner, at } = timed;
    if (isBallot(fact)) return;

    this.#noticeLine(owner, at);
    const down = this.#ongoing(owner);
    if (startsUp(fact) && down !== undefined) down.until = at;
    if (fact.type === "peer-down" && fact.isMember) return this.#addReport(timed, fact.other);

    if (fact.type === "follows" && fact.leader !== undefined) this.#noticeLeader(fact.leader, at);
    if (fact.type === "role" || fact.type === "follows") return this.#noticeRunning(owner, at);

    if (down?.how === "sealed" && this.#provesUnsealed(timed, down)) down.until = at;

    if (fact.trouble === "shutdown" || fact.trouble === "sealed") {
      this.#addStop(timed, fact.trouble, down);
    } else if (fact.trouble === "crashed") {
      if (down === undefined) this.#addCrash(timed);
    } else if (fact.other !== undefined) {
      this.#addNewsOfPeer(this.#sources.members.named(fact.other), timed, down !== undefined);
    }
  }

  /** A sealed server that acts as the leader must have been unsealed in missing lines (rule 10). */
  #provesUnsealed({ fact, at }: TimedFact, sealed: Downtime): boolean {
    const actsAsLeader = this.#sources.habits.leadersOnly?.includes(fact.type) === true;
    return actsAsLeader && at > sealed.at + SETTLE_MS;
  }

  /** Handles a stop that the writer itself logs. `down` is its current downtime, if it has one. */
  #addStop({ owner, at }: TimedFact, how: HowDown, down: Downtime | undefined): void {
    if (down === undefined) {
      this.#beginDowntime(owner, at, how);
    } else if (isHearsay(down) && at - down.at <= CLOCK_ERROR_MS / 2) {
      // Correct the reason: a member's ports may close just before it logs its shutdown.
      down.how = how;
    }
  }

  /** Believes a fatal line, unless the same process goes on logging. */
  #addCrash({ fact, owner, at }: TimedFact): void {
    // A crash without a timestamp can be dated only if all logs end there.
    const isDated = fact.mayBeLater !== true || this.end <= at + CLOCK_ERROR_MS / 2;
    if (isDated && !this.livesOn(owner, at + STARTING_MS)) {
      this.#beginDowntime(owner, at, "stopped");
    }
  }

  #addNewsOfPeer(peer: LogMember, timed: TimedFact, isWriterDown: boolean): void {
    const { type, trouble } = timed.fact;
    if (type === "reconnected" || type === "pinged") {
      this.#addConnection(peer, timed);
    } else if (type === "removed") {
      this.#removed.add(peer);
    } else if (type === "added") {
      this.#removed.delete(peer);
    } else if (trouble === "lost-connection") {
      this.#addLostConnection(peer, timed, isWriterDown);
    }
  }

  /** A lost connection may confirm a peer's exit, end its boot, or show that it has stopped. */
  #addLostConnection(peer: LogMember, timed: TimedFact, isWriterDown: boolean): void {
    const { fact, owner, at } = timed;
    const down = this.#ongoing(peer);
    if (down !== undefined && fact.loss === "closed") this.#exits.add(down);

    const boot = this.#lives.of(peer).boots.at(-1);
    if (boot?.until === Infinity && !isWriterDown) boot.until = at;

    // Don't blame the peer if the writer is leaving, since it then loses all its connections.
    const isWriterLeaving = isWriterDown || this.#removed.has(owner);
    if (!isWriterLeaving && peer !== owner && this.#hasStopped(peer, timed)) {
      this.#beginDowntime(peer, at, "stopped");
    }
  }

  /** Believes a peer that reports a member down, unless the member's own log goes on (rule 10). */
  #addReport({ owner, at }: TimedFact, name: string): void {
    const member = this.#sources.members.named(name);
    const isKnown = this.#ongoing(member) !== undefined || this.livesOn(member, at);
    // A server that is stopping no longer watches its peers.
    if (isKnown || this.#ongoing(owner) !== undefined) return;
    this.#beginDowntime(member, at, "down");
  }

  /** Ends a reported downtime when the member has a follower, in case its return wasn't logged. */
  #noticeLeader(name: string, at: number): void {
    if (!this.#sources.habits.connectsNodes) return;
    const member = this.#sources.members.named(name);
    if (this.#ongoing(member)?.how === "down") this.#noticeRunning(member, at);
  }

  /**
   * Whether a peer's lost connection shows that `member` has stopped. Its own log must also be
   * silent. Neither is enough alone: firewalls close connections, and healthy members can be quiet.
   */
  #hasStopped(member: LogMember, { fact, at }: TimedFact): boolean {
    const last = this.lastLine(member, at);
    if (last === -Infinity || this.#ongoing(member) !== undefined) return false;
    if (this.livesOn(member, at) || this.isUnfetched(member, at)) return false;

    // A log that continues with unreadable timestamps isn't silent (rule 1).
    if (this.#sources.endUndated.has(member) && this.nextStart(member, at) === Infinity) {
      return false;
    }

    // If the log went on long after the port closed, those lines may be another program's, so their
    // end doesn't date the stop.
    const { index } = this.#sources;
    const known = index.last(member, at)?.at ?? last;
    if (index.events(member, "closed", known, last - NOTICE_MS).length > 0) return false;

    const isOverdue = at - last > (this.#sources.habits.paceMs ?? Infinity);
    return isOverdue || fact.loss === "closed";
  }

  #addConnection(member: LogMember, timed: TimedFact): void {
    const { at } = timed;
    const { boots } = this.#lives.of(member);
    if (this.#mayBeBooting(member, timed)) {
      boots.push({ at, until: Infinity });
    } else {
      this.#noticeRunning(member, at, true);
    }
  }

  /**
   * Whether a connection to a member that is down may come from its boot. It is back only when its
   * own log resumes, or a peer announces it.
   */
  #mayBeBooting(member: LogMember, timed: TimedFact): boolean {
    const down = this.#sources.habits.connectsNodes ? this.#ongoing(member) : undefined;
    return down !== undefined && timed.at - down.at > SETTLE_MS && !this.#announces(member, timed);
  }

  /** Whether the fact says that the member serves. Khepri also says so on any new connection. */
  #announces(member: LogMember, { fact, owner, at }: TimedFact): boolean {
    const { facts, members } = this.#sources;
    if (!fact.isClustered || members.named(fact.other) !== member) return false;
    if (fact.isRunning) return true;
    return !between(facts, at - CLOCK_ERROR_MS, justAfter(at)).some(
      ({ fact: { type, other, isClustered }, owner: by }) =>
        type === "reconnected" && !isClustered && by === owner && other === fact.other,
    );
  }

  /** In logs that lack starts, any line well after a shutdown shows that the member is back. */
  #noticeLine(member: LogMember, at: number): void {
    const down = this.#sources.lacksStarts ? this.#ongoing(member) : undefined;
    if (down?.how === "shutdown" && at > down.at + NOTICE_MS) down.until = at;
  }

  /**
   * Handles a sign that the member runs, which ends its downtime unless it comes too soon.
   * `isConnected` says that the sign is a peer's new connection to it.
   */
  #noticeRunning(member: LogMember, at: number, isConnected = false): void {
    const down = this.#ongoing(member);
    if (down === undefined) return;

    // A process that is connected again at once has never stopped.
    const isSameProcess = this.nextStart(member, down.at) > at + RETRY_MS;
    if (down.how === "stopped" && isConnected && isSameProcess && at - down.at <= SETTLE_MS) {
      this.#lives.of(member).downtimes.pop();
      return;
    }

    // A process that is shutting down may still show signs of life for a while.
    const hasExited = isHearsay(down) || (isConnected && this.#exits.has(down));
    if (at - down.at > (hasExited ? CLOCK_ERROR_MS / 2 : RETRY_MS)) down.until = at;
  }

  #ongoing(member: LogMember): Downtime | undefined {
    const last = this.downtimes(member).at(-1);
    return last?.until === Infinity ? last : undefined;
  }

  #beginDowntime(member: LogMember, at: number, how: HowDown): void {
    this.#lives.of(member).downtimes.push({ at, until: Infinity, how });
  }
}

/** Whether the downtime is known from other members, who see it only once the server has gone. */
function isHearsay({ how }: Downtime): boolean {
  return how === "stopped" || how === "down";
}

/** The member that a fact's writer has just heard from, and which must therefore be running. */
export function heardIn({ type, leader, other }: KeptFact): string | undefined {
  if (type === "follows") return leader;
  const isOfRaft = type === "received-vote" || type === "was-requested" || type === "outdated";
  return isOfRaft || type === "reconnected" || type === "pinged" ? other : undefined;
}
