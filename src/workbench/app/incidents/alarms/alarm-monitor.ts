/**
 * Checks a live cluster for alarms once a second, even while the viewer looks at the past or the
 * tab is hidden.
 */
import {
  type Alarm,
  AlarmTracker,
  type AlarmInput,
  alarmText,
  isUrgent,
  learnedLeaderlessThreshold,
} from "#workbench/core/history/tell/alarms/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import { type Duration, type Instant, START, duration, instant } from "#viewer/core/base/index.ts";
import {
  type AlarmText,
  type Incident,
  isProblem,
  kindOf,
} from "#workbench/core/history/detect/incidents/index.ts";
import { describeSituation, isOutageState } from "#workbench/core/stream/analysis/index.ts";
import {
  type Connection,
  type Session,
  type AppStore,
  testFaultAt,
  newestSituation,
  readUntil,
} from "../../store/index.ts";
import { alarmsText } from "./alarms.text.ts";
import { mayBeCausedByTest } from "../../ui/session-history.ts";
import { nodeLabel, shortLabel } from "../../ui/controls/index.ts";
import { notify, playAlarmSound } from "./notifications.ts";
import { type AlarmSettings, loadSettings, saveSettings } from "./alarm-settings.ts";
import { useSyncExternalStore } from "react";
import { usePage, useAppStore } from "../../ui/page/index.ts";
import { steadyInterval } from "./steady-interval.ts";
import { alarmingIncidents, troubleBegin } from "./alarm-past.ts";
import { describeConnection } from "../../ui/status/index.ts";

export interface LiveTrouble {
  /** The trouble in a few words, such as “two leaders”. */
  readonly text: string;
  readonly begin: Instant;
}

export interface AlarmState {
  readonly session: Session | undefined;
  readonly active: readonly Alarm[];
  readonly ended: readonly Alarm[];
  /** The live cluster's worst trouble right now, whichever instant is in view. */
  readonly trouble: LiveTrouble | undefined;
  readonly now: Instant;
  readonly lastMessageAt: Instant;
  readonly learnedThreshold: Duration;
  readonly settings: AlarmSettings;
}

const CHECK_EVERY_MS = 1_000;

const createMonitor = (store: AppStore) => new AlarmMonitor(store);
const createTracker = () => new AlarmTracker(START);

export class AlarmMonitor {
  readonly #store: AppStore;
  readonly #listeners = new Set<() => void>();
  #stopChecks: (() => void) | undefined;
  #state: AlarmState;

  constructor(store: AppStore) {
    this.#store = store;
    this.#state = {
      session: undefined,
      active: [],
      ended: [],
      trouble: undefined,
      now: START,
      lastMessageAt: START,
      learnedThreshold: duration(0),
      settings: loadSettings(),
    };
  }

  readonly get = (): AlarmState => this.#state;

  /** Adds a listener. The checks run only while there is at least one. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    this.#stopChecks ??= steadyInterval(CHECK_EVERY_MS, () => this.check());
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      this.#stopChecks?.();
      this.#stopChecks = undefined;
    };
  };

  changeSettings(part: Partial<AlarmSettings>): void {
    // Store only this part, because another tab may have changed the others.
    saveSettings({ ...loadSettings(), ...part });
    this.#update({ settings: { ...this.#state.settings, ...part } });
    this.check();
  }

  check(): void {
    const { session } = this.#store.getState();
    if (session?.name.type !== "live") {
      if (this.#state.session !== undefined) {
        this.#update({ session: undefined, active: [], ended: [], trouble: undefined });
      }
      return;
    }

    // The checker of rules also finds a test's own faults, which raise no alarm.
    if (session.isReplaying?.() || session.ruleWatch?.isPostponed) return;
    const tracker = session.attachments.getOrCreate(createTracker);
    const { learnedThreshold, ...input } = this.#inputOf(session);
    const update = tracker.update(input);
    const { active, ended } = tracker;
    const { now, lastMessageAt = now } = input;
    const trouble = liveTroubleOf(session, active, input.connection === "stale");
    const isOther = this.#state.session?.fullEventLog !== session.fullEventLog;
    if (
      isOther ||
      active.length > 0 ||
      update.ended.length > 0 ||
      learnedThreshold !== this.#state.learnedThreshold ||
      trouble?.text !== this.#state.trouble?.text
    ) {
      const times = { now, lastMessageAt, learnedThreshold };
      this.#update({ session, active, ended: [...ended], trouble, ...times });
    }

    for (const { key } of update.raised) {
      const alarm = active.find((one) => one.key === key);
      if (alarm !== undefined && isUrgent(alarm)) {
        this.#notify(session, alarm, alarm.isUnconfirmed ? lastMessageAt : now);
      }
    }
  }

  #inputOf(session: Session): AlarmInput & { learnedThreshold: Duration } {
    const { streamState } = session.journal;
    const { status, lastFrameAt, openedAt, lastMessageAt, cluster } = streamState;
    const { usualInterval } = streamState.pace;
    const now = session.liveTime();
    const incidents = alarmingIncidents(session).flatMap((incident) =>
      beyondTest(session, incident, now),
    );

    // Describe the connection from the live stream state: the store may be showing the past.
    const live = {
      session,
      status,
      lastFrameAt,
      openedAt,
      lastMessageAt,
      usualInterval: usualInterval,
    };
    const described = describeConnection({ ...this.#store.getState(), ...live, cluster }, now);
    const connection = lastFrameAt === undefined ? "none" : connectionOf(described);
    const timeouts: number[] = [];
    for (const { raft } of cluster.nodes.values()) {
      if (raft?.electionTimeoutMs !== undefined) timeouts.push(raft.electionTimeoutMs);
    }

    const learnedThreshold = learnedLeaderlessThreshold(incidents, timeouts, usualInterval);
    const leaderlessThreshold = duration(this.#state.settings.patienceMs ?? learnedThreshold);

    return {
      now,
      readUntil: readUntil(session, now),
      incidents: isDemo(session) ? incidents.filter((each) => !isStaged(each)) : incidents,
      connection,
      lastMessageAt: lastMessageAt ?? lastFrameAt,
      leaderlessThreshold,
      learnedThreshold,
    };
  }

  #notify({ journal }: Session, alarm: Alarm, now: Instant): void {
    // Take node names from the live cluster. The store's may be that of the past, or of when the
    // tab was last visible.
    const { cluster } = journal.streamState;
    const text = alarmText(alarm, now, (uuid) => nodeLabel(cluster, uuid));
    const { settings } = this.#state;
    const title = `${alarm.isUnconfirmed ? alarmsText.lastKnown : ""}${text.title}`;
    if (settings.notify) notify({ ...text, title }, alarm.key);
    if (settings.sound) playAlarmSound();
  }

  #update(part: Partial<AlarmState>): void {
    this.#state = { ...this.#state, ...part };
    for (const listener of this.#listeners) listener();
  }
}

function isDemo({ journal }: Session): boolean {
  return originTraits(journal.streamState.cluster.origin).isDemo;
}

/**
 * Whether a demo causes this incident on purpose, as it does crashes and elections, so that it
 * needs no alarm. Diagnosed problems still raise one.
 */
function isStaged(incident: Incident): boolean {
  return !isProblem(incident);
}

/**
 * Returns the part of an incident that a Raft test's own crashes and cuts don't explain, which may
 * be nothing. An outage counts only from when the test has ended those faults.
 */
function beyondTest(session: Session, incident: Incident, now: Instant): readonly Incident[] {
  const fault = testFaultAt(session, instant((incident.end ?? now) - 0.001));
  if (fault === undefined || !mayBeCausedByTest(incident)) return [incident];
  return fault.cause === "" && incident.type !== "flapping"
    ? [{ ...incident, begin: instant(Math.max(incident.begin, fault.at)) }]
    : [];
}

/** Names the live cluster's trouble in a few words, for the chip that is shown in the past. */
function liveTroubleOf(
  session: Session,
  active: readonly Alarm[],
  isStale: boolean,
): LiveTrouble | undefined {
  const situation = newestSituation(session);
  const { cluster, at, trouble, level, state } = situation;

  const brief = (type: Incident["type"], begin: Instant): LiveTrouble => ({
    text: kindOf({ type }).alarm?.brief(cluster) ?? "",
    begin,
  });
  if (isStale) return brief("gap", at);
  if (isDemo(session) || testFaultAt(session, at)?.cause) return undefined;

  if (trouble === "problem") {
    const begin = troubleBegin(session, trouble, at);
    if (state === "no-leader") return brief("leaderless", begin);
    const text = isOutageState(state)
      ? alarmsText.now.states[state]
      : describeSituation(situation).problem;
    return { text, begin };
  }

  if (trouble !== undefined && (level === "bad" || trouble === "quorum-at-risk")) {
    return brief(trouble, troubleBegin(session, trouble, at));
  }

  const warning = active.find((alarm) => kindOf(alarm).severity === "warning");
  return warning && brief(warning.type, warning.begin);
}

function connectionOf({ state, isStale, silence }: Connection): AlarmInput["connection"] {
  if (state === "ended") return "none";
  if (isStale) return "stale";
  // Without a majority there is nothing more to report, so that quiet leaves no doubt.
  if (silence === "majority") return "live";
  return state === "quiet" || state === "behind" ? "quiet" : "live";
}

/** Gives a component the current alarms, and the monitor through which their settings change. */
export function useAlarms(): AlarmState & { readonly monitor: AlarmMonitor } {
  const { store } = usePage();
  const monitor = store.attachments.getOrCreate(createMonitor, store);
  return { ...useSyncExternalStore(monitor.subscribe, monitor.get), monitor };
}

/**
 * Returns a function that words an alarm. While the source is silent an alarm is unconfirmed, and
 * its duration counts only up to the last message.
 */
export function useAlarmText(): (
  alarm: Alarm,
  times: Pick<AlarmState, "now" | "lastMessageAt">,
) => AlarmText {
  const cluster = useAppStore((state) => state.tableCluster);
  return (alarm, { now, lastMessageAt }) =>
    alarmText(alarm, alarm.isUnconfirmed ? lastMessageAt : now, (uuid) =>
      shortLabel(cluster, uuid),
    );
}

/** Returns a key that distinguishes this alarm from a later one of the same type. */
export function alarmKey({ key, begin }: Alarm): string {
  return `${key} ${begin}`;
}
