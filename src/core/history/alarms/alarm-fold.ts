/**
 * Raises and ends alarms. An alarm is raised once its condition has lasted long enough, and ends
 * after `END_AFTER_MS` without it. Time alone raises none: only messages confirm that a condition
 * lasts. While none arrive, alarms are unconfirmed; once the picture is stale, the lost connection
 * is itself an alarm.
 */
import { type Duration, type Instant, duration, later, since } from "../../base/index.ts";
import type { Incident } from "../incidents/index.ts";
import { ALARMS_LIMIT, type Alarm } from "./alarm.ts";
import { type AlarmCondition, conditionsOf } from "./conditions.ts";

export interface AlarmInput {
  /** The source's newest instant; never earlier than before. */
  readonly now: Instant;
  readonly incidents: readonly Incident[];
  /**
   * `live`: the state is up to date. `quiet`: the pause since the last message is longer than
   * usual. `stale`: the state is out of date. `none`: nothing has arrived yet, or the stream has
   * ended: there is nothing to watch.
   */
  readonly connection: "live" | "quiet" | "stale" | "none";
  /** The last message that was understood. */
  readonly lastMessageAt: Instant | undefined;
  /** A shorter time without a leader is no alarm. */
  readonly leaderlessThreshold: Duration;
}

export interface AlarmUpdate {
  readonly raised: readonly Alarm[];
  readonly ended: readonly Alarm[];
}

/** A condition that returns sooner continues the same alarm. */
export const END_AFTER_MS = 2_000;
/** Many connections are back sooner. */
export const LOST_AFTER_MS = 2_000;

export class AlarmFold {
  readonly #active = new Map<string, Alarm>();
  /** When the condition of an active alarm ended. */
  readonly #cleared = new Map<string, { readonly at: Instant; readonly cutOff?: true }>();
  readonly #ended: Alarm[] = [];
  #last: Instant;
  #staleSince: Instant | undefined;
  /** The last message before the current pause, or before the one that has just ended. */
  #pausedAt: Instant | undefined;

  /** Ignores conditions that ended before `from`. */
  constructor(from: Instant) {
    this.#last = from;
  }

  /** Active alarms, in the order in which they were raised. */
  get active(): readonly Alarm[] {
    return [...this.#active.values()];
  }

  /** Ended alarms, the newest last. */
  get ended(): readonly Alarm[] {
    return this.#ended;
  }

  update(situation: AlarmInput): AlarmUpdate {
    const { now, connection, lastMessageAt } = situation;
    const raised: Alarm[] = [];
    const ended: Alarm[] = [];
    const end = (alarm: Alarm): void => {
      this.#end(alarm);
      ended.push(alarm);
    };
    if (connection !== "stale") this.#staleSince = undefined;
    if (connection === "live") {
      this.#checkConditions(situation, now, raised, end);
      this.#pausedAt = undefined;
    } else if (connection === "none") {
      for (const alarm of this.active) end({ ...withConfirmation(alarm), end: now, cutOff: true });
    } else {
      // Conditions that were due before the pause count as seen in time.
      if (connection === "quiet")
        this.#checkConditions(situation, lastMessageAt ?? now, raised, end);
      this.#pausedAt = lastMessageAt ?? now;
      this.#markUnconfirmed(now, end);
      if (connection === "stale") this.#raiseLost(situation, raised);
    }
    // While the state is stale, `#last` stays: after a reconnect, conditions since then are
    // checked.
    if (connection !== "stale") this.#last = now;
    return { raised, ended };
  }

  /** `until`: messages confirm the state up to this instant. */
  #checkConditions(
    { now, incidents, leaderlessThreshold }: AlarmInput,
    until: Instant,
    raised: Alarm[],
    end: (alarm: Alarm) => void,
  ): void {
    const lost = this.#active.get(LOST);
    if (lost !== undefined) end({ ...lost, end: now });
    const seen = new Set<string>();
    for (const condition of conditionsOf(incidents, this.#last, leaderlessThreshold)) {
      const { key, begin, end: over } = condition;
      // A condition that returns later is a new alarm, however rarely this is called.
      this.#endCleared(key, begin, end);
      if (this.#active.has(key)) this.#worsen(condition);
      else {
        const raisedAt = later(begin, condition.raiseAfter);
        if (raisedAt > (over ?? until) || raisedAt > until) continue;
        // It began and ended unseen during the pause.
        if (over !== undefined && over <= until && raisedAt > (this.#pausedAt ?? until)) continue;
        const alarm = alarmOf(condition, raisedAt);
        this.#active.set(key, alarm);
        raised.push(alarm);
      }
      // A condition that returns at once was never away, even if it is better or worse.
      if (over === undefined || over > until) seen.add(key);
      else {
        seen.delete(key);
        this.#clear(condition, over);
      }
    }
    for (const alarm of this.active) {
      const { key } = alarm;
      // Only its condition confirms an alarm: the message that ends it, or puts it in doubt, can't.
      if (seen.has(key)) {
        this.#active.set(key, withConfirmation(alarm));
        this.#cleared.delete(key);
      } else if (!this.#cleared.has(key)) this.#cleared.set(key, { at: now });
      else if (this.#cleared.get(key)?.cutOff)
        this.#active.set(key, { ...alarm, isUnconfirmed: true });
      this.#endCleared(key, now, end);
    }
  }

  /** Ends the alarm if its condition had been away for `END_AFTER_MS` by then. */
  #endCleared(key: string, by: Instant, end: (alarm: Alarm) => void): void {
    const alarm = this.#active.get(key);
    const cleared = this.#cleared.get(key);
    if (alarm === undefined || cleared === undefined) return;
    if (since(cleared.at, by) < END_AFTER_MS) return;
    end({ ...withConfirmation(alarm), end: cleared.at, ...(cleared.cutOff && { cutOff: true }) });
  }

  #markUnconfirmed(now: Instant, end: (alarm: Alarm) => void): void {
    for (const alarm of this.active) {
      if (alarm.key === LOST) continue;
      this.#active.set(alarm.key, { ...alarm, isUnconfirmed: true });
      // It had ended before the last message: no further message is needed.
      this.#endCleared(alarm.key, now, end);
    }
  }

  #raiseLost({ now, lastMessageAt }: AlarmInput, raised: Alarm[]): void {
    this.#staleSince ??= now;
    if (this.#active.has(LOST) || since(this.#staleSince, now) < LOST_AFTER_MS) return;
    const begin = lastMessageAt ?? this.#staleSince;
    const alarm: Alarm = { key: LOST, type: LOST, begin, raisedAt: now, uuids: [] };
    this.#active.set(LOST, alarm);
    raised.push(alarm);
  }

  /** Updates an alarm whose condition continues, perhaps worse. */
  #worsen(condition: AlarmCondition): void {
    const alarm = this.#active.get(condition.key);
    if (alarm === undefined) return;
    const { uuids, active, voters, times } = condition;
    this.#active.set(condition.key, {
      ...alarm,
      uuids: [...new Set([...alarm.uuids, ...uuids])],
      ...(active !== undefined && { active: Math.min(active, alarm.active ?? active) }),
      ...(condition.activeAs !== undefined && { activeAs: condition.activeAs }),
      ...(voters !== undefined && { voters }),
      ...(times !== undefined && { times }),
    });
  }

  #clear({ key, cutOff }: AlarmCondition, at: Instant): void {
    this.#cleared.set(key, { at, ...(cutOff && { cutOff }) });
  }

  #end(alarm: Alarm): void {
    this.#active.delete(alarm.key);
    this.#cleared.delete(alarm.key);
    this.#ended.push(alarm);
    if (this.#ended.length > ALARMS_LIMIT) this.#ended.shift();
  }
}

const LOST = "connection-lost";

function alarmOf(condition: AlarmCondition, raisedAt: Instant): Alarm {
  const { raiseAfter: _after, end: _end, cutOff: _cutOff, ...about } = condition;
  return { ...about, raisedAt };
}

/** Removes the mark of an unconfirmed alarm. */
function withConfirmation(alarm: Alarm): Alarm {
  const { isUnconfirmed: _then, ...now } = alarm;
  return now;
}

export function alarmDuration({ begin, end }: Alarm, now: Instant): Duration {
  return duration(Math.max(0, since(begin, end ?? now)));
}
