/**
 * Gives each process start exactly one `started` fact, before the other facts of that process. Logs
 * may announce a start several times, late, or only by starting Raft.
 *
 * For example, a member logs that it is a follower at 10.0 s, and that it has started at 10.5 s and
 * again at 11.0 s. The result has one start, at 10.0 s, followed by the role.
 */
import { PerMember } from "../place/members/per-member.ts";
import { type Habits, type KeptFact, startsUp } from "../read/log-fact.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import { factRecord } from "../read/records/fact-record.ts";
import { EXIT_MS, LOOP_MS, NOTICE_MS, QUIET_MS, STARTING_MS } from "../read/times.ts";
import type { TimedFact } from "./log-history.ts";

/** Corrects the `started` facts. `facts` must be sorted by time, and the result is too. */
export function withProcessStarts(
  facts: readonly TimedFact[],
  habits: Habits,
): readonly TimedFact[] {
  const starts = besideElections(facts).filter(({ fact }) => startsUp(fact));
  if (starts.length === 0) return facts;

  // The result, with room for one more fact per start. Its first `length` items are filled in.
  const all = facts.concat(starts);
  let length = 0;
  const processes = new PerMember(() => new ProcessTracker());

  const insertStart = (start: TimedFact): void => {
    const bootMs = start.fact.isLate ? estimateBootMs(start, facts) : undefined;
    const first = findFirstOfProcess(all, length, start, bootMs);
    const started = factRecord(start, start.owner, { type: "started" });
    if (first < length) started.at = (all[first] as TimedFact).at;

    all.copyWithin(first + 1, first, length);
    all[first] = started;
    length += 1;
  };

  facts.forEach((timed, place) => {
    const { fact, owner } = timed;
    const process = processes.of(owner);

    // Drop a stopping leader's mentions of its followers, or they would count as part of its next
    // start.
    if (process.isStopping && namesPeer(fact)) return;
    process.updateStopping(fact, habits);

    if (fact.type === "started") {
      if (process.isKnownStart(timed, facts[place + 1])) return;
      process.start(timed.at);
      insertStart(timed);
      return;
    }

    // If no process was waiting for this start of Raft, a new one has started unannounced.
    if (fact.type === "raft-started" && !process.isWaitingForRaft) insertStart(timed);
    process.add(timed);
    all[length] = timed;
    length += 1;
  });

  all.length = length;
  return all;
}

/** What the lines so far say of a member's latest process. */
class ProcessTracker {
  /** True if the process is running while its Raft is not. */
  isWaitingForRaft = false;
  /** True from a shutdown to the next start, in a system that names its peers on exit. */
  isStopping = false;
  /** True from a start until the process logs its name or a role. */
  #isUnnamed = false;
  /** When the process started. It is forgotten at a shutdown. */
  #startedAt = -Infinity;
  /** When the process first logged a fatal line. */
  #crashedAt: number | undefined;

  updateStopping(fact: KeptFact, { namesPeersOnExit }: Habits): void {
    if (fact.trouble === "shutdown" && namesPeersOnExit) {
      this.isStopping = true;
    } else if (startsUp(fact)) {
      this.isStopping = false;
    }
  }

  /** Whether a `started` fact is about this process, and not a new one. `next` is the next fact. */
  isKnownStart({ fact, at, line }: TimedFact, next: TimedFact | undefined): boolean {
    // A start may be announced again. The announcement with the name may wait for DNS or peers.
    const sinceMs = at - this.#startedAt;
    const isNaming = this.#isUnnamed && next?.fact.type === "named" && next.line === line;
    const withinMs = isNaming ? QUIET_MS : fact.isLate ? NOTICE_MS : STARTING_MS;
    if (this.isWaitingForRaft && sinceMs <= withinMs) return true;

    // A start may wait for peers for minutes and then fail. Don't count the failure as a new start.
    const isSameProcess = at - (this.#crashedAt ?? at) <= EXIT_MS;
    return fact.hasFailed === true && isSameProcess && sinceMs <= LOOP_MS;
  }

  start(at: number): void {
    this.isWaitingForRaft = true;
    this.#isUnnamed = true;
    this.#startedAt = at;
    this.#crashedAt = undefined;
  }

  /** Takes any fact of the member other than `started`. */
  add(timed: TimedFact): void {
    const { type, role, trouble } = timed.fact;
    if (type === "named" || type === "role") this.#isUnnamed = false;

    const showsRaft = type === "raft-started" || (type === "role" && role !== "follower");
    if (showsRaft) this.isWaitingForRaft = false;

    if (trouble === "sealed") this.isWaitingForRaft = true;
    if (trouble === "shutdown") this.#startedAt = -Infinity;
    if (trouble === "crashed") this.#crashedAt ??= timed.at;
  }
}

/** Whether the fact names other members, without being a full member list. */
function namesPeer(fact: KeptFact): boolean {
  return fact.type === "members" ? !fact.learners : fact.type === "mentions" && !!fact.other;
}

/**
 * How long a RabbitMQ node may log before it announces its start. A new node takes longer: it
 * elects itself for its metadata, and may then search for peers.
 */
function estimateBootMs(start: TimedFact, facts: readonly TimedFact[]): number {
  const isOfFounding = ({ group, term = 0, fact }: TimedFact): boolean =>
    term <= 1 && fact.type !== "started" && (group === undefined || group.includes("metadata"));
  const next = facts.find((each) => each.owner === start.owner && !isOfFounding(each));
  return next === start ? QUIET_MS : NOTICE_MS;
}

/**
 * Searches the first `length` items of `before` for the first fact that a new process logged before
 * announcing its start. Returns `length` if there is none. Only a late announcement has a `bootMs`.
 */
function findFirstOfProcess(
  before: readonly TimedFact[],
  length: number,
  { owner, at }: TimedFact,
  bootMs: number | undefined,
): number {
  const isLate = bootMs !== undefined;
  const withinMs = bootMs ?? STARTING_MS;
  let first = length;
  let isSole = false;

  for (let index = length - 1; index >= 0; index -= 1) {
    const earlier = before[index] as TimedFact;
    if (at - earlier.at > withinMs) break;
    if (earlier.owner !== owner) continue;

    isSole ||= earlier.fact.role === "leader" && earlier.fact.isSole === true;
    if (!mayPrecedeStart(earlier, isLate, isSole)) break;
    first = index;
  }

  return first;
}

/** Whether a process may log this fact before it announces its start. */
function mayPrecedeStart({ fact, group }: TimedFact, isLate: boolean, isSole: boolean): boolean {
  const { type, role } = fact;
  if (role === "follower" || type === "named" || type === "members") return true;

  // An OVSDB server without peers elects itself before it logs its start.
  if (type === "role" || type === "follows") return isLate || isSole;

  // RabbitMQ's metadata group also votes, and asks for entries, before the start is announced.
  return isLate && group?.includes("metadata") === true && type !== "joined";
}
