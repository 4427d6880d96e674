/**
 * The live source of a cluster. It opens a connection (live.ts) to each exporter that the merger
 * asks for, and passes the merged frames to the sink, which is the page's inbox.
 * On the way, resumption.ts joins them to what the page knew before a gap or a reload.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  type ExporterState,
  type Handover,
  type LinkHandlers,
  Merger,
} from "#workbench/core/stream/merge/index.ts";
import { joinPasts } from "#workbench/core/stream/merge/joined-past.ts";
import { type Frame, decode } from "#viewer/core/protocol/index.ts";
import { readPast } from "#viewer/core/relay/index.ts";
import { validExporters } from "#viewer/app/socket/address.ts";
import { Backlog } from "./backlog.ts";
import type { BrowserEnvironment } from "#viewer/app/socket/environment.ts";
import { liveSource } from "#viewer/app/socket/live.ts";
import { Resumption } from "./resumption.ts";
import type { ClusterExporters, OpenSource, SavedPast, Sink } from "./source.ts";
import type { Close, SourceStatus } from "#viewer/app/socket/connection.ts";

interface ClusterSourceOptions {
  /** The exporters that were named; the first is tried first. */
  readonly urls: readonly string[];
  /**
   * The exporters named by the daemon that served the page. The other exporters that these list are
   * trusted too, without asking the user.
   */
  readonly served: readonly string[];
  /** Gets every frame, and removes from an exporter's past what the viewer has cleared. */
  readonly trimPast?: (frame: Frame, named: readonly string[]) => Frame;
  /** The saved past, while it is being read. The connection waits for it. */
  readonly savedPast?: Promise<SavedPast | undefined> | undefined;
  /** Called when another exporter takes over as the watched one. */
  readonly onWatch: (url: string) => void;
  /**
   * Called when the first exporter answers again after another has taken over, and when it is lost
   * again. If this is set, the first exporter is retried until it answers.
   */
  readonly onFirstBack?: ((isBack: boolean) => void) | undefined;
  /** Called when another cluster answers after a gap. The connection has closed by then. */
  readonly onReplaced?: () => void;
  /** Called when the user adds an exporter. */
  readonly onNamed: (urls: readonly string[]) => void;
}

export class ClusterConnection implements OpenSource, ClusterExporters {
  readonly exporters: ClusterExporters = this;
  readonly #options: ClusterSourceOptions;
  readonly #environment: BrowserEnvironment;
  readonly #resumption: Resumption;
  readonly #start: number;
  readonly #backlog: Backlog;
  readonly #merger: Merger;
  /** The connection to each exporter, and its last status, by URL. */
  readonly #sources = new Map<string, OpenSource>();
  readonly #statuses = new Map<string, SourceStatus>();
  /** Those who want one exporter's own frames, unmerged, by URL. */
  readonly #listeners = new Map<string, Sink>();
  /** The exporters that the user has named. */
  #named: readonly string[];
  /** The exporters that a trusted one has listed. */
  #peers: readonly string[] = [];
  /** The exporters that the user compares, which must stay connected. */
  #compared: readonly string[] = [];
  /**
   * The status that says that the watched exporter is lost. It is held back while another exporter
   * may take over without a gap.
   */
  #heldLoss: SourceStatus | undefined;
  /** Whether the first exporter answered when last tried; undefined until another has taken over. */
  #isFirstBack: boolean | undefined;
  /** The last text from any socket. A frame with any other text may be the merger's own work. */
  #lastWire: string | undefined;

  constructor(options: ClusterSourceOptions, environment: BrowserEnvironment, sink: Sink) {
    this.#options = options;
    this.#environment = environment;

    this.#resumption = new Resumption({
      sink,
      environment,
      connectionTime: this.connectionTime,
      canFillGaps: () => this.#merger.canFillGaps,
      hasStandby: () => [...this.others().values()].includes("connecting"),
      onOtherCluster: () => {
        this.close();
        options.onReplaced?.();
      },
    });

    this.#start = environment.now();
    this.#named = options.urls;

    this.#backlog = new Backlog({
      now: this.connectionTime,
      environment,
      isMerging: () => this.#merger.mergesReports,
    });

    this.#merger = new Merger(options.urls[0] ?? "", {
      now: this.#backlog.now,
      timer: this.#backlog.timer,
      delay: environment.delay,
      sortedUntil: () => this.#backlog.sortedUntil,
      connect: (url, events) => this.#connect(url, events),
      onFrame: (frame, messages) => {
        const isVerbatim = frame.wire === this.#lastWire;
        this.#resumption.onFrame(frame, messages, isVerbatim);
      },
      onSwitch: (handover) => this.#onSwitch(handover),
      onPast: (past, at) => {
        const present = this.#merger.snapshot(this.#merger.watched);
        this.#resumption.onPast(past, at, present ? decode(present.wire) : []);
      },
      joinPasts,
      onLost: () => this.#reportLoss(),
      onPeers: (urls) => this.#addPeers(urls),
    });

    if (options.savedPast === undefined) {
      this.#updateExporters();
    } else {
      void this.#resumption.replay(options.savedPast, () => this.#updateExporters());
    }
  }

  readonly connectionTime = (): Instant => instant(this.#environment.now() - this.#start);

  readonly now = (): Instant => this.#resumption.now();

  readonly pastMs = (): number => this.#resumption.pastMs;

  readonly isReplaying = (): boolean => this.#resumption.isReplaying;

  readonly close = (): void => {
    this.#resumption.close();
    this.#merger.close();
  };

  readonly named = (): readonly string[] => this.#named;

  readonly watched = (): string => this.#merger.watched;

  readonly offers = (): readonly string[] => validExporters(this.#merger.findOffers());

  retry(): void {
    const { watched } = this.#merger;
    for (const [url, state] of this.others()) {
      if (state === "unreachable") this.#sources.get(url)?.retry();
    }
    this.#sources.get(watched)?.retry();
  }

  others(): ReadonlyMap<string, ExporterState> {
    return this.#merger.others();
  }

  moveTo(url: string): void {
    this.#merger.abandonWatched();
    this.add(url);
  }

  add(url: string): void {
    this.#named = [...this.#named, url];
    this.#options.onNamed(this.#named);
    this.#updateExporters();
  }

  setCompared(urls: readonly string[]): void {
    this.#compared = urls;
    this.#updateExporters();
  }

  listen(url: string, sink: Sink): Close {
    this.#listeners.set(url, sink);
    const status = this.#statuses.get(url);
    const snapshot = this.#merger.snapshot(url);
    if (status !== undefined) sink.onStatus(status);
    if (snapshot !== undefined) sink.onFrame(snapshot);
    return () => void this.#listeners.delete(url);
  }

  #updateExporters(): void {
    if (this.#resumption.isReplaying) return;
    const awaited = this.#isFirstBack === false ? this.#options.urls.slice(0, 1) : [];
    this.#merger.setExporters([...this.#named, ...this.#peers], [...this.#compared, ...awaited]);
  }

  /** Notices when the first exporter, after another has taken over, answers again or is lost. */
  #checkFirst(): void {
    const { urls, onFirstBack } = this.#options;
    const [first = ""] = urls;
    const isWatched = first === this.#merger.watched;
    if (onFirstBack === undefined || (isWatched && this.#isFirstBack === undefined)) return;

    // An exporter in reserve, or one that is being connected, says nothing new.
    const state = this.#merger.stateOf(first);
    const isBack = state === "ready";
    if (state === "reserve" || state === "connecting" || isBack === this.#isFirstBack) return;

    this.#isFirstBack = isBack;
    onFirstBack(isBack);
    this.#updateExporters();
  }

  /** Adds the other exporters that the stream lists, if the watched exporter is a trusted one. */
  #addPeers(urls: readonly string[]): void {
    const { served } = this.#options;
    const isTrusted = [...served, ...this.#peers].includes(this.#merger.watched);
    if (!isTrusted) return;

    this.#peers = validExporters(urls);
    this.#environment.addPeers?.(this.#peers);
    this.#updateExporters();
  }

  /**
   * Opens the connection to one exporter for the merger, and returns the function that closes it.
   */
  #connect(url: string, events: LinkHandlers): Close {
    const sink: Sink = {
      onFrame: (frame) => {
        const listener = this.#listeners.get(url);
        if (listener !== undefined && readPast(frame.wire) === undefined) listener.onFrame(frame);

        this.#lastWire = frame.wire;
        events.onFrame(this.#options.trimPast?.(frame, this.#named) ?? frame);
        this.#checkFirst();
      },
      onRefusal: (at, ...refused) => {
        this.#listeners.get(url)?.onRefusal(at, ...refused);
        if (url === this.#merger.watched) this.#resumption.onRefusal(at, ...refused);
      },
      onStatus: (status) => this.#onStatus(url, status, events),
      onCut: () => {},
    };

    const dueAt = (frame: Frame): number | undefined => this.#merger.estimateDueAt(url, frame);
    const wrappedSink = this.#backlog.wrap(sink, dueAt);
    const options = { start: this.#start, asksPast: events.asksPast };
    const source = liveSource(url, this.#environment, options).open(wrappedSink);
    this.#sources.set(url, source);

    return () => {
      this.#backlog.drop(sink);
      this.#sources.delete(url);
      this.#statuses.delete(url);
      source.close();
    };
  }

  /** The merger hears of every connection's status, and the page only of the watched one's. */
  #onStatus(url: string, status: SourceStatus, events: LinkHandlers): void {
    const isFirstAttempt = status.type === "connecting" && !this.#statuses.has(url);
    this.#statuses.set(url, status);
    this.#listeners.get(url)?.onStatus(status);

    // A status with `relayed` is a relay's news of its exporter, and no new connection.
    if (status.type === "open" && status.relayed === undefined) {
      events.onOpen();
    } else if (status.type !== "open" && !isFirstAttempt) {
      events.onLost();
    }

    // The merger may have failed over just now.
    if (url !== this.#merger.watched) return;

    if (status.type !== "open" && this.#merger.isAwaitingFailover) {
      this.#heldLoss = status;
    } else {
      this.#reportLoss();
      this.#resumption.onStatus(status);
    }
  }

  #reportLoss(): void {
    if (this.#heldLoss !== undefined) this.#resumption.onStatus(this.#heldLoss);
    this.#heldLoss = undefined;
  }

  /** Tells the page of a failover. One with a gap looks like a loss and a new connection. */
  #onSwitch({ to, at, gapSince }: Handover): void {
    this.#heldLoss = undefined;
    this.#options.onWatch(to);

    if (gapSince !== undefined && this.#resumption.isOpen) {
      this.#resumption.onStatus({ type: "offline", at: gapSince, reason: "lost", attempt: 1 });
    }

    if (this.#resumption.isOpen) {
      this.#resumption.onSwitch(at);
    } else {
      this.#resumption.onStatus({ type: "open", at });
    }

    // If the new exporter is behind a relay, repeat what that has said about it.
    const status = this.#statuses.get(to);
    if (status?.type === "open" && status.relayed !== undefined) {
      this.#resumption.onStatus({
        type: "open",
        at,
        relayed: { ...status.relayed, lastMessageAt: at },
      });
    }
  }
}
