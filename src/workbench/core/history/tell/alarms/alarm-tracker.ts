/**
 * Raises and ends alarms. An alarm is raised once its incident has lasted long enough, and ends
 * once the incident has been over for `END_AFTER_MS`. Only messages confirm that an incident goes
 * on, so the passing of time alone raises none. While no messages arrive, active alarms are marked
 * as unconfirmed; once the state is stale, the lost connection raises an alarm of its own.
 */
import { type Duration, type Instant, instant, since } from "#viewer/core/base/index.ts";
import { type Incident, INCIDENT_KINDS, kindOf } from "../../detect/incidents/index.ts";
import type { Alarm } from "./alarm.ts";

export interface AlarmInput {
  /** The source's newest instant; never earlier than before. */
  readonly now: Instant;
  /** A reader that has just stalled may not have read all that came after this instant. */
  readonly readUntil?: Instant;
  readonly incidents: readonly Incident[];
  /**
   * `live`: the state is up to date. `quiet`: the pause since the last message is longer than
   * usual. `stale`: the state is out of date. `none`: nothing has arrived yet, or the stream has
   * ended: there is nothing to watch.
   */
  readonly connection: "live" | "quiet" | "stale" | "none";
  /** When the last valid message arrived. */
  readonly lastMessageAt: Instant | undefined;
  /** How long the cluster must be without a leader before an alarm is raised. */
  readonly leaderlessThreshold: Duration;
}

interface AlarmUpdate {
  readonly raised: readonly Alarm[];
  readonly ended: readonly Alarm[];
}

/**
 * How long an incident must be over before its alarm ends. If the incident returns sooner, the same
 * alarm continues.
 */
export const END_AFTER_MS = 2_000;
/** The most ended alarms in memory; the oldest is dropped first. */
export const ALARMS_LIMIT = 200;

export class AlarmTracker {
  readonly #active = new Map<string, Alarm>();
  /** By the key of an active alarm, when its incident ended. */
  readonly #cleared = new Map<string, { readonly at: Instant; readonly cutOff?: true }>();
  readonly #ended: Alarm[] = [];
  #last: Instant;
  #staleSince: Instant | undefined;
  /** The time of the last message before the current, or just ended, pause in the stream. */
  #pausedAt: Instant | undefined;

  /** Ignores incidents that ended before `from`. */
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
      this.#checkIncidents(situation, now, raised, end);
      this.#pausedAt = undefined;
    } else if (connection === "none") {
      for (const alarm of this.active) end({ ...withConfirmation(alarm), end: now, cutOff: true });
    } else {
      // The stream has paused, but alarms that were due by its last message are still raised.
      if (connection === "quiet") {
        this.#checkIncidents(situation, lastMessageAt ?? now, raised, end);
      }
      this.#pausedAt = lastMessageAt ?? now;
      this.#markUnconfirmed(now, end);
      if (connection === "stale") this.#raiseLost(situation, raised);
    }

    // Don't advance `#last` while the state is stale, so that the incidents of that time are
    // checked after a reconnect.
    if (connection !== "stale") this.#last = now;
    return { raised, ended };
  }

  /** Raises, updates and ends alarms to match the incidents, which messages confirm to `until`. */
  #checkIncidents(
    { now, readUntil = now, incidents, leaderlessThreshold }: AlarmInput,
    until: Instant,
    raised: Alarm[],
    end: (alarm: Alarm) => void,
  ): void {
    const lost = this.#active.get(LOST);
    if (lost !== undefined) end({ ...lost, end: now });
    const seen = new Set<string>();
    for (const incident of incidents) {
      const { type, begin, end: over } = incident;
      const rule = kindOf(incident).alarm;
      if (rule === undefined || type === LOST || (over ?? Infinity) < this.#last) continue;

      const key = rule.key === undefined ? type : `${type} ${rule.key(incident)}`;
      // If the previous incident with this key ended long enough ago, end its alarm first. This one
      // then gets a new alarm, however rarely `update` is called.
      this.#endCleared(key, begin, end);
      const active = this.#active.get(key);
      if (active !== undefined) {
        this.#active.set(key, alarmOf(incident, active));
      } else {
        const raisedAt = instant(begin + rule.afterMs(incident, leaderlessThreshold));
        if (raisedAt > Math.min(incident.earliestEnd ?? over ?? readUntil, until)) continue;
        // Raise no alarm for an incident that became due and ended while the stream was paused.
        if (over !== undefined && over <= until && raisedAt > (this.#pausedAt ?? until)) continue;
        const alarm = alarmOf(incident, { key, begin, raisedAt });
        this.#active.set(key, alarm);
        raised.push(alarm);
      }

      // Note whether the incident is still ongoing. A later one with the same key overrides this,
      // so an incident that returns at once, even better or worse, counts as unbroken.
      if (over === undefined || over > until) {
        seen.add(key);
      } else {
        seen.delete(key);
        this.#cleared.set(key, { at: over, ...(incident.cutOff && { cutOff: true }) });
      }
    }

    for (const alarm of this.active) {
      const { key } = alarm;
      // An alarm is confirmed only while its incident is ongoing. A message that ends the incident,
      // or leaves it in doubt, doesn't confirm the alarm.
      if (seen.has(key)) {
        this.#active.set(key, withConfirmation(alarm));
        this.#cleared.delete(key);
      } else if (!this.#cleared.has(key)) {
        this.#cleared.set(key, { at: now });
      } else if (this.#cleared.get(key)?.cutOff) {
        this.#active.set(key, { ...alarm, isUnconfirmed: true });
      }

      this.#endCleared(key, now, end);
    }
  }

  /** Ends the alarm if its incident has been over for `END_AFTER_MS` at the instant `by`. */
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
      // An alarm whose cause ended before the last message needs no further message to end.
      this.#endCleared(alarm.key, now, end);
    }
  }

  #raiseLost({ now, lastMessageAt }: AlarmInput, raised: Alarm[]): void {
    this.#staleSince ??= now;
    const alarm = {
      key: LOST,
      type: LOST,
      begin: lastMessageAt ?? this.#staleSince,
      raisedAt: now,
    } as const;

    const afterMs = INCIDENT_KINDS.gap.alarm?.afterMs(alarm, 0) ?? 0;
    if (this.#active.has(LOST) || since(this.#staleSince, now) < afterMs) return;

    this.#active.set(LOST, alarm);
    raised.push(alarm);
  }

  #end(alarm: Alarm): void {
    this.#active.delete(alarm.key);
    this.#cleared.delete(alarm.key);
    this.#ended.push(alarm);
    if (this.#ended.length > ALARMS_LIMIT) this.#ended.shift();
  }
}

/**
 * The key and type of the alarm for a lost connection. It is raised by a stale state rather than by
 * a `gap` incident, because a source that stays silent for too long counts as lost, too.
 */
const LOST = "gap";

type Raising = Pick<Alarm, "key" | "begin" | "raisedAt" | "isUnconfirmed">;

function alarmOf(incident: Incident, { key, begin, raisedAt, isUnconfirmed }: Raising): Alarm {
  const { end: _end, cutOff: _cutOff, ...ongoing } = incident;
  return { ...ongoing, key, begin, raisedAt, ...(isUnconfirmed && { isUnconfirmed }) };
}

/** Removes the mark of an unconfirmed alarm. */
function withConfirmation(alarm: Alarm): Alarm {
  const { isUnconfirmed: _then, ...now } = alarm;
  return now;
}
