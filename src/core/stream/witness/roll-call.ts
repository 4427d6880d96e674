/**
 * Tells from a leader's own stream which followers have stopped answering. It needs no names of
 * messages: whatever the leader sends is a call, and whatever arrives is an answer.
 *
 * In some libraries nobody answers while the cluster is idle. So a follower's silence is measured
 * on a clock that runs only while answers arrive.
 */
import { entryOf } from "../../base/index.ts";
import { EVIDENCE_MS, Rhythm } from "./rhythm.ts";

/** The most that one pause adds to that clock: a silence takes at least four rounds of answers. */
const STEP_MS = EVIDENCE_MS / 4;
/** A follower answers every call if it has answered this share of at least so many. */
const EVERY_CALL = { share: 0.9, calls: 8 };

interface Follower {
  /** When the leader began to expect it, in real time and on the clock of answers. */
  readonly since: number;
  readonly sinceBusyMs: number;
  /** Its answers, on the clock of answers. */
  readonly rhythm: Rhythm;
  answeredAt: number | undefined;
  calledAt: number;
  answers: number;
  /** The calls before its last answer, and those after it. */
  calls: number;
  openCalls: number;
}

export interface Silence {
  readonly since: number;
  /**
   * `stopped`: it answered until `since`. `unanswered`: it is called, and has never answered.
   * `unseen`: the stream has no message to it or from it.
   */
  readonly kind: "stopped" | "unanswered" | "unseen";
}

export class RollCall {
  readonly #followers = new Map<string, Follower>();
  #busyMs = 0;
  #answeredAt = Infinity;

  /** Begins to expect a follower, or begins anew when it has come back. */
  expect(uuid: string, at: number): void {
    this.forget(uuid);
    this.#followerOf(uuid, at);
  }

  forget(uuid: string): void {
    this.#followers.delete(uuid);
  }

  call(uuid: string, at: number): void {
    const follower = this.#followerOf(uuid, at);
    follower.calledAt = at;
    follower.openCalls += 1;
  }

  answer(uuid: string, at: number): void {
    // A silence is no part of a follower's habits.
    if (this.#wasAway(uuid, at)) this.expect(uuid, at);
    this.#busyMs += Math.min(STEP_MS, Math.max(0, at - this.#answeredAt));
    this.#answeredAt = at;
    const follower = this.#followerOf(uuid, at);
    follower.rhythm.add(this.#busyMs);
    follower.answeredAt = at;
    follower.answers += 1;
    follower.calls += follower.openCalls;
    follower.openCalls = 0;
  }

  /** Notes a sign of life that may be no answer, so that nothing is expected of the others. */
  excuse(uuid: string, at: number): void {
    const follower = this.#followerOf(uuid, at);
    follower.rhythm.lastAt = this.#busyMs;
    follower.answeredAt = at;
    follower.openCalls = 0;
  }

  silenceOf(uuid: string): Silence | undefined {
    const follower = this.#followers.get(uuid);
    if (follower === undefined) return undefined;
    if (!this.#isLeftOut(follower) && !ignoresCalls(follower)) return undefined;
    const { answeredAt, since, openCalls } = follower;
    if (answeredAt !== undefined) return { since: answeredAt, kind: "stopped" };
    return { since, kind: openCalls > 0 ? "unanswered" : "unseen" };
  }

  /** Whether a follower has yet to answer, though others have for half the time of a silence. */
  isAwaited(uuid: string): boolean {
    const follower = this.#followers.get(uuid);
    if (follower === undefined || follower.answeredAt !== undefined) return false;
    return (
      this.#busyMs - follower.sinceBusyMs >= EVIDENCE_MS / 2 && this.#knownRhythms().length > 0
    );
  }

  #knownRhythms(): readonly Rhythm[] {
    const all = Array.from(this.#followers.values(), ({ rhythm }) => rhythm);
    return all.filter(({ usualPause }) => usualPause !== undefined);
  }

  #wasAway(uuid: string, at: number): boolean {
    const { answeredAt = -Infinity } = this.#followerOf(uuid, at);
    return at - answeredAt >= EVIDENCE_MS && this.silenceOf(uuid) !== undefined;
  }

  /** Whether the others have gone on answering without this follower. */
  #isLeftOut({ rhythm, sinceBusyMs }: Follower): boolean {
    const quietMs = this.#busyMs - Math.max(rhythm.lastAt, sinceBusyMs);
    if (quietMs < EVIDENCE_MS) return false;
    const known = this.#knownRhythms();
    return known.length > 0 && known.every((each) => quietMs >= each.patience());
  }

  #followerOf(uuid: string, at: number): Follower {
    return entryOf(this.#followers, uuid, () => ({
      since: at,
      sinceBusyMs: this.#busyMs,
      rhythm: new Rhythm(),
      answeredAt: undefined,
      calledAt: -Infinity,
      answers: 0,
      calls: 0,
      openCalls: 0,
    }));
  }
}

/**
 * Whether a follower that answered every call no longer does, though calls go on at half their
 * pace or more. In a cluster that has become idle, they slow down. This needs no other follower.
 */
function ignoresCalls(follower: Follower): boolean {
  const { since, answeredAt = Infinity, calledAt, answers, calls, openCalls, rhythm } = follower;
  const quietMs = calledAt - answeredAt;
  if (quietMs < rhythm.patience() || calls < EVERY_CALL.calls) return false;
  return (
    answers >= EVERY_CALL.share * calls && (2 * openCalls) / quietMs >= calls / (answeredAt - since)
  );
}
