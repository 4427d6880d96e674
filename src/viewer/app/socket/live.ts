/** The live source: one WebSocket to an exporter at a time, opened again when it breaks. */
import { type Instant, duration, instant } from "#viewer/core/base/index.ts";
import { type ExporterLink, RELAY_PARAMETER, holdsState } from "#viewer/core/relay/index.ts";
import { type ConnectionLimits, connectionLimitsOf } from "./address-space.ts";
import type { BrowserEnvironment, LocalNetworkPermission } from "./environment.ts";
import {
  type ConnectionContext,
  type ConnectionEvent,
  type ConnectionPhase,
  firstPhase,
  isSameStatus,
  nextPhase,
  sourceStatusOf,
} from "./reconnection.ts";
import { watchForRestart } from "./restart-watch.ts";
import { type AttemptHandlers, type Route, attemptRoute } from "./route.ts";
import type { Close, Connection, FrameSink, SourceStatus } from "./connection.ts";

interface LiveOptions {
  /**
   * The time from which frames are timed. Connections that share a timeline need the same value.
   */
  readonly start?: number;
  /** Asks the exporter for the elections that happened before the page connected. */
  readonly asksPast?: boolean;
}

export function liveSource(
  url: string,
  environment: BrowserEnvironment,
  options: LiveOptions = {},
): { open(sink: FrameSink): Connection } {
  return {
    open: (sink) => new LiveConnection(url, environment, sink, options).begin(),
  };
}

const noop: Close = () => undefined;

/**
 * Carries out the phases that reconnection.ts decides on, and passes each frame to the sink. It
 * holds at most one socket, one timer and one check, such as a probe of the server.
 */
class LiveConnection {
  readonly #limits: ConnectionLimits;
  readonly #environment: BrowserEnvironment;
  readonly #sink: FrameSink;
  readonly #start: number;
  readonly #route: Route;
  #phase: ConnectionPhase;
  #isClosed = false;
  #hasOpened = false;
  #hasState = false;
  #lastFrameAt: Instant | undefined;
  #lastStatus: SourceStatus | undefined;
  #closeSocket = noop;
  #cancelTimer = noop;
  #cancelCheck = noop;
  #stopListening: readonly Close[] = [];

  constructor(url: string, environment: BrowserEnvironment, sink: FrameSink, options: LiveOptions) {
    const { start = environment.now(), asksPast = false } = options;
    // The page's own server may be a proxy for an exporter that the browser can't reach.
    const proxy = environment.findProxy?.(url);
    this.#limits = connectionLimitsOf(environment.page, url, proxy !== undefined);
    this.#environment = environment;
    this.#sink = sink;
    this.#start = start;

    this.#route = {
      url,
      asksPast,
      proxy,
      relay: new URL(url).searchParams.has(RELAY_PARAMETER) ? { isRelay: true } : {},
      isProxied: proxy?.isOnlyWay === true,
      acceptsQuery: false,
      wasClosedAtOnce: false,
    };

    this.#phase = firstPhase(this.#context());
  }

  begin(): Connection {
    this.#stopListening = (["online", "offline", "visible", "hidden"] as const).map((type) =>
      this.#environment.on(type, () => this.#handle({ type })),
    );
    this.#enterPhase(this.#phase, undefined);
    return this;
  }

  readonly now = (): Instant => instant(this.#environment.now() - this.#start);

  readonly retry = (): void => this.#handle({ type: "retry" });

  readonly close = (): void => {
    if (this.#isClosed) return;
    this.#isClosed = true;
    for (const stop of this.#stopListening) stop();
    this.#leavePhase(false);
  };

  #context(): ConnectionContext {
    return {
      now: this.now(),
      hidden: this.#environment.isHidden(),
      online: this.#environment.isOnline(),
      lastFrameAt: this.#lastFrameAt,
      hasState: this.#hasState,
      chance: this.#environment.random(),
      limits: this.#limits,
    };
  }

  /**
   * Moves to the phase that follows an event. A given `status` is reported instead of that phase's.
   */
  #handle(event: ConnectionEvent, status?: SourceStatus): void {
    if (this.#isClosed) return;
    const before = this.#phase;
    this.#phase = nextPhase(before, event, this.#context());
    if (this.#phase !== before) this.#enterPhase(this.#phase, before, status);
  }

  #enterPhase(
    phase: ConnectionPhase,
    before: ConnectionPhase | undefined,
    status = sourceStatusOf(phase),
  ): void {
    const reusesSocket = before !== undefined && keepsSocket(before, phase);
    this.#leavePhase(reusesSocket);

    // Don't repeat "open": a relay that lost its exporter must stay reported as offline.
    if (!isStillOpen(before, phase)) this.#report(status);
    // The sink may have closed the source or asked for a retry.
    if (this.#isClosed || this.#phase !== phase) return;

    this.#startTimer(phase);
    this.#startCheck(phase);
    if (phase.type === "connecting" && !reusesSocket) this.#connect(phase);
  }

  #leavePhase(keepSocket: boolean): void {
    this.#cancelTimer();
    this.#cancelTimer = noop;
    this.#cancelCheck();
    this.#cancelCheck = noop;

    if (keepSocket) return;
    this.#closeSocket();
    this.#closeSocket = noop;
  }

  #report(status: SourceStatus | undefined): void {
    if (status === undefined) return;
    if (this.#lastStatus !== undefined && isSameStatus(this.#lastStatus, status)) return;
    this.#lastStatus = status;
    this.#sink.onStatus(status);
  }

  #onOpen(link: ExporterLink | undefined): void {
    // Reconnecting to a relay that still has no exporter does not end the outage.
    const isStillLost = this.#hasOpened && link?.connected === false;
    this.#hasOpened = true;
    this.#handle({ type: "opened" }, isStillLost ? exporterLostStatus(this.now()) : undefined);

    // The greeting comes from the relay, so the exporter has not been heard from yet.
    const isRelayed = this.#route.relay.isRelay === true && !this.#route.isProxied;
    if (isRelayed && !isStillLost) this.#reportRelayed({});
  }

  /** Reports the state of the relay's connection to its exporter as our own status. */
  #reportLink(link: ExporterLink): void {
    const { connected, quietMs: _, ...pace } = link;
    const at = this.now();

    if (this.#lastStatus?.type === "offline") {
      if (!connected) return;
      this.#report({ type: "open", at });
      // Leave out `quietMs`: it counts from a frame of the relay's earlier connection.
      this.#reportRelayed(pace);
      return;
    }

    this.#reportRelayed(link);
    if (!connected) this.#report(exporterLostStatus(at));
  }

  #reportRelayed({ quietMs, usualPauseMs, hasEvents }: Omit<ExporterLink, "connected">): void {
    const at = this.now();
    const relayed = {
      ...(quietMs !== undefined && { lastMessageAt: instant(at - quietMs) }),
      ...(usualPauseMs !== undefined && { usualInterval: duration(usualPauseMs) }),
      ...(hasEvents && { hasEvents }),
    };
    this.#sink.onStatus({ type: "open", at, relayed });
  }

  #startTimer(phase: ConnectionPhase): void {
    if (!("timeoutAt" in phase) || phase.timeoutAt === undefined) return;

    const environment = this.#environment;
    const timer = environment.timer.bind(environment);
    const left = phase.timeoutAt - this.now();
    const fire = (): void => this.#handle({ type: "timeout" });

    // Time in which the page itself was stalled doesn't count against a handshake.
    this.#cancelTimer =
      phase.type === "connecting"
        ? environment.delay.timeout(timer, left, fire)
        : timer(left, fire);
  }

  /**
   * Starts finding out what the phase waits to know: why the attempt failed, whether an exporter
   * that ended has restarted, or whether the browser lets the page reach the local network.
   */
  #startCheck(phase: ConnectionPhase): void {
    if (phase.type === "diagnosing") {
      const probe = (answer: (hasAnswered: boolean) => void): Close => this.#probe(answer);
      this.#cancelCheck = diagnose(probe, this.#limits, this.#environment, (diagnosis) =>
        this.#handle({ type: "diagnosed", ...diagnosis, lacksToken: this.#lacksToken(diagnosis) }),
      );
    } else if (phase.type === "ended") {
      this.#cancelCheck = watchForRestart(this.#route, this.#environment, this.retry);
    } else if (phase.type === "connecting" && phase.isCheckingPermission) {
      this.#cancelCheck = this.#environment.localNetworkPermission(
        this.#limits.target,
        (permission) => this.#handle({ type: "permission", permission }),
      );
    }
  }

  /** An exporter that doesn't answer is gone, whatever its token. Only a proxy may hide it. */
  #lacksToken({ hasAnswered }: Diagnosis): boolean {
    const { url, isProxied } = this.#route;
    return (hasAnswered || isProxied) && this.#environment.lacksToken?.(url, isProxied) === true;
  }

  /** Finds out whether a server is there. The proxy also finds a lost one that answers no HTTP. */
  #probe(answer: (hasAnswered: boolean) => void): Close {
    const proxy = this.#route.proxy;
    let stop = this.#environment.probe(this.#route.url, (hasAnswered) => {
      if (hasAnswered || !this.#hasOpened || proxy === undefined) {
        answer(hasAnswered);
      } else {
        stop = proxy.ask((access) => answer(access !== "none"));
      }
    });
    return () => stop();
  }

  #connect(phase: ConnectionPhase): void {
    const sink = this.#sink;
    this.#hasState = false;
    try {
      const handlers: AttemptHandlers = {
        onOpen: (link) => this.#onOpen(link),
        // Called tens of thousands of times a second: do nothing else here.
        onText: (wire) => {
          const at = this.now();
          this.#lastFrameAt = at;
          this.#hasState ||= holdsState(wire);
          sink.onFrame({ at, wire });
        },
        onRefusal: (refusal, bytes, data) => {
          const at = this.now();
          this.#lastFrameAt = at;
          sink.onRefusal?.(at, refusal, bytes, data);
        },
        onExporterLink: (link) => this.#reportLink(link),
        onNewHandshake: () => this.#handle({ type: "new-handshake" }),
        onClose: (details) => this.#handle({ type: "closed", details }),
      };

      this.#closeSocket = attemptRoute(this.#route, this.#environment, handlers, phase);
    } catch {
      // The browser has blocked the URL.
      this.#handle({ type: "thrown" });
    }
  }
}

function exporterLostStatus(at: Instant): SourceStatus {
  return { type: "offline", at, reason: "exporter-lost", attempt: 1 };
}

/** Whether the next phase reuses the socket, as when a connection attempt succeeds. */
function keepsSocket(before: ConnectionPhase, after: ConnectionPhase): boolean {
  return (
    (before.type === "connecting" && (after.type === "connecting" || after.type === "open")) ||
    isStillOpen(before, after)
  );
}

function isStillOpen(before: ConnectionPhase | undefined, after: ConnectionPhase): boolean {
  return before?.type === "open" && after.type === "open";
}

interface Diagnosis {
  readonly hasAnswered: boolean;
  readonly permission: LocalNetworkPermission;
}

/** Finds out why a connection attempt failed, as far as a browser lets a page know. */
function diagnose(
  probeServer: (answer: (hasAnswered: boolean) => void) => Close,
  { mayNeedPermission, target }: ConnectionLimits,
  environment: Pick<BrowserEnvironment, "localNetworkPermission">,
  found: (diagnosis: Diagnosis) => void,
): Close {
  const probe = (permission: LocalNetworkPermission): Close =>
    probeServer((hasAnswered) => found({ hasAnswered, permission }));
  if (!mayNeedPermission) return probe("unknown");

  let stop = environment.localNetworkPermission(target, (permission) => {
    // The browser would block the probe, too.
    if (permission === "denied") {
      found({ hasAnswered: false, permission });
    } else {
      stop = probe(permission);
    }
  });

  return () => stop();
}
