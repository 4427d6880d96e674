/** Describes the connection in the page's words, from the facts in the store. */
import { type Instant, duration, since } from "#viewer/core/base/index.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import {
  type ConnectionFacts,
  type OpenPhase,
  findQuietCluster,
  isRelayed,
  isStaleAt,
  openPhaseOf,
} from "../../store/connection-phase.ts";
import { awaitsCommandOf } from "../../sources/index.ts";
import {
  connectionText as text,
  blockedText,
  commandText,
  endedText,
  offlineText,
} from "./connection.text.ts";
import { type Connection, type AppState, watchedUrl } from "../../store/index.ts";
import { assessSituation, describeSituation } from "#workbench/core/stream/analysis/index.ts";
import { type Cluster, isOutOfOrder, nameOf } from "#viewer/core/cluster/index.ts";

type Words = Omit<Connection, "isStale">;

/** The connection as the page shows it; at an earlier instant, as it was then. */
export function connectionOf(state: AppState, now: Instant): Connection {
  return state.time?.connection ?? describeConnection(state, now);
}

/** Describes the connection from these facts, treating `now` as the present. */
export function describeConnection(facts: ConnectionFacts, now: Instant): Connection {
  return { ...wordsOf(facts, now), isStale: isStaleAt(facts, now) };
}

const RETRY = { advice: "", canRetry: true, retryLabel: text.reconnect } as const;
const NO_RETRY = { ...RETRY, canRetry: false } as const;

const NOTHING_OPEN: Words = {
  ...NO_RETRY,
  state: "ended",
  badge: "not connected",
  sentence: text.nothingOpen,
  advice: text.openSomething,
};

const RESTORING: Words = {
  ...NO_RETRY,
  state: "connecting",
  badge: "restoring",
  sentence: text.restoring,
  advice: text.connectsNext,
};

const SIMULATED: Words = {
  ...NO_RETRY,
  state: "playing",
  badge: "simulation",
  sentence: text.simulation,
  retryLabel: "",
};

const RECORDING_PLAYS: Words = {
  ...NO_RETRY,
  state: "playing",
  badge: "playing",
  sentence: text.recordingPlays,
  retryLabel: text.playAgain,
};

const RECORDING_OVER: Words = {
  canRetry: true,
  state: "ended",
  badge: "over",
  sentence: text.recordingOver,
  advice: text.showsEnd,
  retryLabel: text.playAgain,
};

function wordsOf(facts: ConnectionFacts, now: Instant): Words {
  const { session, status } = facts;
  if (session === undefined) return NOTHING_OPEN;
  if (session.name.type === "simulation") return SIMULATED;

  if (session.name.type === "recording") {
    return status?.type === "ended" ? RECORDING_OVER : RECORDING_PLAYS;
  }

  const url = watchedUrl(facts) ?? session.name.url;
  const host = hostAndPort(url);
  if (status === undefined) return connecting(host, undefined);

  switch (status.type) {
    case "connecting":
      return status.isRestoring ? RESTORING : connecting(host, status.asking);
    case "open": {
      const phase = openPhaseOf(facts, status.at, now);
      return explainedSilence(facts, phase, now) ?? connected(phase, isRelayed(status), host, now);
    }
    case "offline": {
      const { retryAt } = status;
      return {
        ...RETRY,
        ...(retryAt !== undefined && { countdownMs: duration(Math.max(0, retryAt - now)) }),
        ...offlineText(status, host, url, facts.lastFrameAt !== undefined),
        ...(awaitsCommandOf(url) && commandText),
      };
    }
    case "blocked":
      return {
        ...RETRY,
        state: "blocked",
        badge: "blocked",
        ...blockedText(status.reason, host, url),
      };
    case "ended":
      break;
  }

  return { ...RETRY, state: "ended", badge: "ended", ...endedText(status.closeText, host) };
}

function connecting(host: string, asking: true | undefined): Words {
  return {
    ...NO_RETRY,
    state: "connecting",
    badge: "connecting",
    sentence: text.connecting(host),
    advice: asking === undefined ? "" : text.noAnswer,
  };
}

/** The words for a silence whose likely reason is known. */
function explainedSilence(
  facts: ConnectionFacts,
  phase: OpenPhase,
  now: Instant,
): Words | undefined {
  if (facts.session?.unansweredSleep?.() !== undefined) return afterSleep(phase);

  const cluster = findQuietCluster(facts, phase);
  const reason = cluster && explainQuietCluster(cluster, facts, phase.from, now);
  if (reason === undefined) return undefined;
  if (phase.freshness === "quiet") {
    return { ...NO_RETRY, ...reason, state: "quiet", badge: "waiting" };
  }

  // An election that takes this long speaks against the exporter. A relay reconnects by itself.
  if (reason.silence === "election" || isRelayed(facts.status)) return undefined;
  return { ...RETRY, ...reason, state: "silent", badge: "silent", advice: text.mayHangToo };
}

/** Says what was last reported of a cluster whose exporter has sent nothing since `from`. */
function explainQuietCluster(
  cluster: Cluster,
  { session }: ConnectionFacts,
  from: Instant,
  now: Instant,
): Pick<Words, "silence" | "sentence" | "advice"> | undefined {
  const situation = assessSituation(cluster);
  const { kind, claimants } = situation;
  if (kind === "no-majority" && isOutOfOrder(cluster.counts)) {
    const { headline, outlook } = describeSituation(situation, () => "");
    const advice = text.nothingMore(since(from, now));
    return { silence: "majority", sentence: `${headline}. ${outlook}.`, advice };
  }

  if (kind === "leaderless") {
    const sentence = text.noLeaderReported(since(cluster.leaderlessSince ?? from, now));
    return { silence: "election", sentence, advice: text.timeoutsRun };
  }

  // An exporter that runs in the leader hangs with it, so its silence says nothing of heartbeats.
  const [leader] = claimants;
  if (kind !== "led" || leader === undefined || leader.isExporter) return undefined;
  const lastCallAt = session?.journal?.streamState.contacts.of(leader.uuid)?.calls?.until;
  if (lastCallAt === undefined) return undefined;

  const sentence = text.noHeartbeat(nameOf(leader), since(lastCallAt, now));
  return { silence: "heartbeats", sentence, advice: text.mayBeDown };
}

/**
 * The connection may well be sound, so a sleep alone makes it only quiet, which raises no alarm. The
 * page doesn't reconnect by itself, because that could take the stream from another viewer.
 */
function afterSleep({ type, freshness }: OpenPhase): Words {
  const state = freshness === "silent" && type !== "behind" ? "silent" : "quiet";
  return {
    ...RETRY,
    state,
    silence: "sleep",
    badge: state,
    sentence: text.nothingSinceSleep,
    advice: text.mayBeDead,
  };
}

function connected(phase: OpenPhase, hasRelay: boolean, host: string, now: Instant): Words {
  const { type, freshness, from } = phase;
  const age = since(from, now);
  const isSilent = freshness === "silent";
  const common = { ...RETRY, state: freshness, badge: freshness };
  switch (type) {
    case "waiting":
      return waiting(phase, hasRelay, host, now);
    case "never-understood":
      return {
        ...RETRY,
        state: "not-an-exporter",
        badge: "not an exporter",
        sentence: text.neverUnderstood(host),
        advice: text.checkPort,
      };
    case "unread":
      return {
        ...common,
        ...(isSilent && { state: "not-an-exporter", badge: "not understood" }),
        sentence: text.notUnderstood(host, age),
        advice: text.seeProtocol,
      };
    case "behind":
      return {
        ...NO_RETRY,
        state: "behind",
        badge: "behind",
        sentence: phase.isOverloaded ? text.overloaded(age) : text.behind,
        advice: text.notKeepingUp,
      };
    case "logs":
      return { ...common, sentence: text.quietLogs, canRetry: false };
    case "receiving":
      break;
  }

  if (freshness === "live") return { ...common, sentence: text.connected(host), canRetry: false };
  if (!isSilent) return { ...common, sentence: text.quiet(age), advice: text.mayElect };
  if (!hasRelay) return { ...common, sentence: text.stopped(host), advice: text.takeBack };

  const sentence = text.exporterSilent(host, age);
  return { ...common, sentence, advice: text.checkExporter, canRetry: false };
}

/** The words for a connection that is open, but has brought no message yet. */
function waiting(
  { freshness, from }: OpenPhase,
  hasRelay: boolean,
  host: string,
  now: Instant,
): Words {
  if (freshness === "live") {
    return { ...connecting(host, undefined), badge: "waiting", sentence: text.waiting(host) };
  }

  const age = since(from, now);
  const isSilent = freshness === "silent";
  const common = { ...RETRY, state: freshness, badge: isSilent ? "silent" : "waiting" };
  if (hasRelay) {
    return {
      ...common,
      sentence: text.exporterSilent(host, age),
      advice: isSilent ? text.checkExporter : text.maySayNothing,
      canRetry: false,
    };
  }

  return {
    ...common,
    sentence: text.nothingYet(host, age),
    advice: isSilent ? text.wrongPort : text.maySayNothing,
  };
}
