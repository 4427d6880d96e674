/**
 * The state machine of a connection: it decides when to connect, to wait and to give up.
 * `backoff.ts` in core/base says how long to wait.
 */
import { type Instant, backoffDelay, duration, later, since } from "#viewer/core/base/index.ts";
import { failuresAfter } from "#viewer/core/relay/index.ts";
import type { ConnectionLimits } from "./address-space.ts";
import type { LocalNetworkPermission, SocketClosed } from "./environment.ts";
import type { BlockedReason, OfflineReason, SourceStatus } from "./connection.ts";

export const CONNECT_MS = duration(10_000);
/** How long to wait while the browser asks the user for permission. */
const PERMISSION_MS = duration(60_000);
/**
 * How long to wait for the diagnosis of a failure. It is longer than a probe takes, so only a
 * browser that never answers reaches it.
 */
const DIAGNOSIS_MS = duration(4_000);
/** With a frame this recent, an open connection needs no retry. */
const FRESH_MS = duration(2_000);

/**
 * The attempts that begin with an HTTP probe instead of a WebSocket. Firefox delays each WebSocket
 * to an address that keeps failing, by up to a minute. Now and then a socket is still tried, as
 * HTTP alone may be blocked.
 */
const PROBE_FIRST = { from: 5, exceptEvery: 8 };

interface PhaseBase {
  readonly since: Instant;
  /** The number of consecutive attempts, including this one. */
  readonly attempt: number;
  /**
   * This attempt repeats a failed one at once, because the server then answered an HTTP probe. It
   * may be an exporter that had only just started.
   */
  readonly isSecondTry?: true;
}

/** The pause between attempts. It lasts until `timeoutAt`, or else until the page is visible. */
interface OfflinePhase extends PhaseBase {
  readonly type: "offline";
  readonly reason: OfflineReason;
  readonly timeoutAt?: Instant;
  readonly code?: number;
  readonly closeText?: string;
}

export type ConnectionPhase =
  | (PhaseBase & {
      readonly type: "connecting";
      readonly timeoutAt: Instant;
      /**
       * The attempt has timed out, and we are checking whether the browser is asking for
       * permission.
       */
      readonly isCheckingPermission: boolean;
      readonly asking: boolean;
    })
  | (PhaseBase & {
      readonly type: "open";
      /** When the device lost its network. Without a frame since then, the socket is dead, too. */
      readonly networkLostAt?: Instant;
    })
  | (PhaseBase & { readonly type: "diagnosing"; readonly timeoutAt: Instant })
  | OfflinePhase
  | (PhaseBase & { readonly type: "blocked"; readonly reason: BlockedReason })
  | (PhaseBase & { readonly type: "ended"; readonly closeText: string });

export type ConnectionEvent =
  | { readonly type: "timeout" }
  | { readonly type: "opened" }
  | { readonly type: "new-handshake" }
  | { readonly type: "closed"; readonly details: SocketClosed }
  | { readonly type: "thrown" }
  | { readonly type: "permission"; readonly permission: LocalNetworkPermission }
  | {
      readonly type: "diagnosed";
      readonly hasAnswered: boolean;
      readonly lacksToken?: boolean;
      readonly permission: LocalNetworkPermission;
    }
  | { readonly type: "online" | "offline" | "visible" | "hidden" | "retry" };

export interface ConnectionContext {
  readonly now: Instant;
  /** The page is hidden and has no alarms to announce. */
  readonly hidden: boolean;
  readonly online: boolean;
  readonly lastFrameAt: Instant | undefined;
  /** The latest attempt has brought a valid `state`. */
  readonly hasState: boolean;
  /** A random number in [0, 1), which varies the wait before the next attempt. */
  readonly chance: number;
  readonly limits: ConnectionLimits;
}

export function firstPhase(context: ConnectionContext): ConnectionPhase {
  return connecting(1, context);
}

type Next<Phase> = (
  phase: Phase,
  event: ConnectionEvent,
  context: ConnectionContext,
) => ConnectionPhase;

/** Returns the phase after an event, or the same object if nothing changes. */
export const nextPhase: Next<ConnectionPhase> = (phase, event, context) => {
  if (event.type === "retry") return afterRetry(phase, context);
  // A page that announces alarms goes on while it is hidden.
  if (event.type === "hidden" && !context.hidden) return phase;
  return (AFTER[phase.type] as Next<ConnectionPhase>)(phase, event, context);
};

/** The transitions of each phase, for all events except a retry. */
const AFTER: { readonly [T in ConnectionPhase["type"]]: Next<ConnectionPhase & { type: T }> } = {
  connecting(phase, event, context) {
    const { attempt, isCheckingPermission, asking } = phase;
    const { now, limits, lastFrameAt } = context;
    if (event.type === "opened") return { type: "open", since: now, attempt };
    if (event.type === "new-handshake") return { ...phase, timeoutAt: later(now, CONNECT_MS) };

    if (event.type === "closed") {
      const { details } = event;
      return details.wasAccepted
        ? afterClose({ since: now, attempt }, details, context)
        : afterFailure(phase, context);
    }

    if (event.type === "thrown") {
      if (limits.isBlockedPort) return blocked("port", attempt, context);
      return blocked(limits.isMixedContent ? "mixed-content" : "policy", attempt, context);
    }

    if (event.type === "permission" && event.permission === "denied") {
      return blocked("local-network", attempt, context);
    }

    if (event.type === "permission" && event.permission === "prompt") {
      const timeoutAt = later(phase.since, PERMISSION_MS);
      return { ...phase, isCheckingPermission: false, asking: true, timeoutAt };
    }

    const isFirstTimeout = event.type === "timeout" && !isCheckingPermission && !asking;
    // An exporter that this page has already reached needs no permission, so it must be hanging.
    if (isFirstTimeout && limits.mayNeedPermission && lastFrameAt === undefined) {
      return { ...phase, isCheckingPermission: true, timeoutAt: later(now, DIAGNOSIS_MS) };
    }

    const isOver = event.type === "timeout" || event.type === "permission";
    return isOver ? offline("timeout", attempt, context) : phase;
  },

  open(phase, event, context) {
    const { networkLostAt, ...trusted } = phase;
    const { now, hidden, online, lastFrameAt, limits } = context;
    if (event.type === "closed") return afterClose(phase, event.details, context);

    if (event.type === "offline" && limits.target !== "loopback" && networkLostAt === undefined) {
      return { ...phase, networkLostAt: now };
    }

    const isBack = event.type === "online" || event.type === "visible";
    if (!isBack || networkLostAt === undefined || hidden || !online) return phase;

    // Reconnect unless a frame has come since the network was lost. The page never sends, so a
    // connection that died with the network would seem open for hours.
    return lastFrameAt !== undefined && lastFrameAt > networkLostAt
      ? trusted
      : connecting(1, context);
  },

  diagnosing(phase, event, context) {
    const { attempt } = phase;
    const { isMixedContent, isFilePage, target } = context.limits;
    if (event.type === "timeout") return offline("refused", attempt, context);
    if (event.type === "online") return connecting(1, context);
    if (event.type !== "diagnosed") return phase;

    if (event.lacksToken === true) return offline("new-token", attempt, context);
    if (event.hasAnswered) {
      if (isFilePage) return offline("file-page", attempt, context);
      if (phase.isSecondTry) return offline("no-websocket", attempt, context);
      return { ...connecting(attempt, context), isSecondTry: true };
    }

    if (event.permission === "denied") return blocked("local-network", attempt, context);
    if (event.permission === "insecure" && context.lastFrameAt === undefined) {
      return offline("http-page", attempt, context);
    }

    // Browsers that know the permission let an https page reach the local network without TLS once
    // it is granted; others never do. Most allow loopback, which is worth retrying.
    if (isMixedContent && target === "local" && event.permission === "unknown") {
      return blocked("mixed-content", attempt, context);
    }

    if (context.lastFrameAt === undefined) {
      if (event.permission === "prompt") return offline("no-permission", attempt, context);
      if (isMixedContent && event.permission === "unknown") {
        return offline("https-page", attempt, context);
      }
    }

    return offline("refused", attempt, context);
  },

  offline(phase, event, context) {
    const { timeoutAt, ...resting } = phase;
    if (event.type === "hidden") return timeoutAt === undefined ? phase : resting;
    if (context.hidden) return phase;
    if (event.type === "online") return connecting(1, context);
    if (event.type !== "timeout" && event.type !== "visible") return phase;

    const attempt = phase.attempt + 1;
    const isDown = phase.reason === "refused" && context.lastFrameAt !== undefined;
    const isMany = attempt >= PROBE_FIRST.from && attempt % PROBE_FIRST.exceptEvery !== 0;
    if (isDown && isMany && event.type === "timeout" && !context.limits.isMixedContent) {
      return afterFailure({ since: context.now, attempt }, context);
    }

    // An attempt that was put off while the page was hidden does not count.
    return connecting(phase.reason === "hidden" ? phase.attempt : attempt, context);
  },

  blocked: (phase) => phase,
  // live.ts asks for a retry once the exporter has restarted.
  ended: (phase) => phase,
};

function connecting(attempt: number, context: ConnectionContext): ConnectionPhase {
  const { now, hidden } = context;
  if (hidden) return offline("hidden", attempt, context);

  const timeoutAt = later(now, CONNECT_MS);
  const isCheckingPermission = false;

  return {
    type: "connecting",
    since: now,
    attempt,
    timeoutAt,
    isCheckingPermission,
    asking: false,
  };
}

type CloseDetails = Pick<OfflinePhase, "code" | "closeText">;

function offline(
  reason: OfflineReason,
  attempt: number,
  { now, hidden, chance }: ConnectionContext,
  details: CloseDetails = {},
): OfflinePhase {
  const resting: OfflinePhase = { type: "offline", since: now, attempt, reason, ...details };
  return hidden ? resting : { ...resting, timeoutAt: later(now, backoffDelay(attempt, chance)) };
}

function blocked(reason: BlockedReason, attempt: number, { now: since }: ConnectionContext) {
  return { type: "blocked", since, attempt, reason } as const;
}

function afterRetry(phase: ConnectionPhase, context: ConnectionContext): ConnectionPhase {
  if (phase.type === "connecting") return phase;
  if (phase.type === "open") {
    // Reconnect only if the connection is silent: another viewer may have taken its stream.
    const lastFrameAt = Math.max(phase.since, context.lastFrameAt ?? phase.since);
    if (context.hidden || context.now - lastFrameAt < FRESH_MS) return phase;
  }
  if (phase.type === "offline" && context.hidden) return phase;
  return connecting(1, context);
}

/** Handles a failed handshake. Browsers hide the reason, so that pages can't scan a network. */
function afterFailure(phase: PhaseBase, context: ConnectionContext): ConnectionPhase {
  const { attempt } = phase;
  const { now, online, limits } = context;
  if (limits.isBlockedPort && context.lastFrameAt === undefined) {
    return blocked("port", attempt, context);
  }

  if (!online && limits.target !== "loopback") return offline("no-network", attempt, context);
  if (limits.isMixedContent && (limits.target === "public" || limits.target === "unknown")) {
    return blocked("mixed-content", attempt, context);
  }

  const timeoutAt = later(now, DIAGNOSIS_MS);
  const isSecondTry = phase.isSecondTry && { isSecondTry: true as const };
  return { type: "diagnosing", since: now, attempt, timeoutAt, ...isSecondTry };
}

/**
 * The close code for a normal end. It ends the stream only if it comes with a reason,
 * because Go's WebSocket packages send it without one whenever a program closes a connection, even
 * to restart.
 */
const CLOSED_NORMALLY = 1_000;
const NO_CODE = 1_005;

function afterClose(
  { since: openedAt, attempt }: PhaseBase,
  { code, isClean, closeText }: SocketClosed,
  context: ConnectionContext,
): ConnectionPhase {
  if (code === CLOSED_NORMALLY && closeText !== "") {
    return { type: "ended", since: context.now, attempt, closeText };
  }

  const failures = failuresAfter(attempt, since(openedAt, context.now), context.hasState);
  if (!isClean) return offline("lost", failures, context);

  const details: CloseDetails = code === NO_CODE ? {} : { code };
  return offline(
    "closed",
    failures,
    context,
    closeText === "" ? details : { ...details, closeText },
  );
}

/**
 * The status to show for a phase. There is none while a failure is being diagnosed, so the page
 * goes on showing the attempt.
 */
export function sourceStatusOf(phase: ConnectionPhase): SourceStatus | undefined {
  const { since: at, attempt } = phase;
  switch (phase.type) {
    case "connecting":
      return { type: "connecting", at, attempt, ...(phase.asking ? { asking: true } : {}) };
    case "open":
      return { type: "open", at };
    case "offline": {
      const { reason, timeoutAt, code, closeText } = phase;
      return {
        type: "offline",
        at,
        attempt,
        reason,
        ...(timeoutAt === undefined ? {} : { retryAt: timeoutAt }),
        ...(code === undefined ? {} : { code }),
        ...(closeText === undefined ? {} : { closeText }),
      };
    }
    case "blocked":
      return { type: "blocked", at, reason: phase.reason };
    case "ended":
      return { type: "ended", at, closeText: phase.closeText };
    case "diagnosing":
      break;
  }

  return undefined;
}

/** Detects a repeated status, because sinks treat every `open` as a new connection. */
export function isSameStatus(one: SourceStatus, other: SourceStatus): boolean {
  if (one.type === "connecting" && other.type === "connecting") {
    return one.attempt === other.attempt && one.asking === other.asking;
  }
  return one.type === "open" && other.type === "open";
}
