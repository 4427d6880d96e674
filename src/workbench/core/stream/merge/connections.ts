/**
 * Decides which exporters to connect to: the watched one, and another for each member that no open
 * stream hears. During a partition, the leaders' own exporters are connected too.
 *
 * If the watched exporter keeps no past, a few others stay connected as *standbys*. They could not
 * say afterwards what happened during a failover.
 *
 * The *watched* exporter is the primary one, and an exporter *hears* a member if it reports a role
 * for it. Its *past* is its record of the last elections. `merger.ts` has an example.
 */
import type { Instant, OwnDelay } from "#viewer/core/base/index.ts";
import { type Frame, originTraits, SKEW_MS } from "#viewer/core/protocol/index.ts";
import { isAbridged, readPast } from "#viewer/core/relay/index.ts";
import { ExporterStream, SILENCE_MS, roleOf, saysUnreachable } from "./exporter-stream.ts";
import { winnerOfMissedElection } from "./last-election.ts";

export interface LinkHandlers {
  /** Whether to ask the exporter for its past. */
  readonly asksPast: boolean;
  onOpen(): void;
  onFrame(frame: Frame): void;
  /** The connection was lost, or could not be made. */
  onLost(): void;
}

export interface ConnectionDeps {
  now(): Instant;
  readonly delay?: OwnDelay;
  /** Up to this instant, frames with a `ts` were given the times at which they were due. */
  sortedUntil?(): Instant;
  /** How long to wait for the first exporter before trying others, if less than the usual wait. */
  readonly headStartMs?: number;
  /** Connects, and reconnects with growing pauses, until the returned function is called. */
  connect(url: string, events: LinkHandlers): () => void;
}

export type ExporterState = "ready" | "connecting" | "unreachable" | "other-cluster" | "reserve";

interface Link {
  stream: ExporterStream;
  neededAt: number;
  close(): void;
}

interface StreamEvents {
  onFrame(stream: ExporterStream, frame: Frame): void;
  onLost(): void;
}

export const CHECK_MS = 250;
/** The most standbys. Each costs as much traffic as the watched exporter. */
const STANDBYS = 4;
/** An exporter that takes longer to accept a connection is not waited for. */
const HANDSHAKE_MS = 750;
/** After a stall of our own, one socket's frames may wait this long behind another's. */
const BACKLOG_MS = 1_000;
/** A stream that has added nothing for this long is closed. */
const LINGER_MS = 5_000;
/** A stream that has been silent for this long is reconnected: its host may have rebooted. */
const RECONNECT_MS = 12_500;

export class Connections {
  /** The URLs of all known exporters, in the order of preference. */
  urls: readonly string[] = [];
  /** The URLs that stay connected, whether or not they are needed. */
  pinned: readonly string[] = [];
  readonly #deps: ConnectionDeps;
  readonly #events: StreamEvents;
  readonly #links = new Map<string, Link>();
  /** The uuid of each exporter's own member, by URL, for the exporters that have answered. */
  readonly #members = new Map<string, string | undefined>();
  #candidateSince = new Map<string, number>();
  #lastOverdue: readonly ExporterStream[] = [];

  constructor(deps: ConnectionDeps, events: StreamEvents) {
    this.#deps = deps;
    this.#events = events;
  }

  get streams(): readonly ExporterStream[] {
    return Array.from(this.#links.values(), ({ stream }) => stream);
  }

  streamOf(url: string): ExporterStream | undefined {
    return this.#links.get(url)?.stream;
  }

  stateOf(url: string): ExporterState {
    const stream = this.streamOf(url);
    if (stream === undefined) return "reserve";
    if (stream.lostAt !== undefined || stream.isSilent) return "unreachable";
    if (stream.isAccepted) return "ready";
    return stream.nodes.size === 0 ? "connecting" : "other-cluster";
  }

  /** The time that has passed since `since`, minus the time for which this process was stalled. */
  readonly waited = (since: number): number => {
    const span = this.#deps.now() - since;
    return span - (this.#deps.delay?.lostWithin(span) ?? 0);
  };

  /** Whether an exporter is about to send its first message. */
  isConnecting(handshakeMs = HANDSHAKE_MS): boolean {
    return this.streams.some(
      ({ url, openedAt, connectingSince, lastAt }) =>
        this.stateOf(url) === "connecting" &&
        lastAt === undefined &&
        (openedAt !== undefined || this.waited(connectingSince) < handshakeMs),
    );
  }

  /**
   * Marks overdue streams as silent. If this check itself runs late (`wasStalled`), their frames
   * may still be queued, so a stream is marked only if it was overdue at the previous check too.
   */
  findSilent(wasStalled: boolean): void {
    const { streams } = this;
    const { headStartMs = Infinity } = this.#deps;

    const overdue = streams.filter(
      (stream) =>
        stream.isOverdue(streams, (since) => this.#listenedTo(stream, since)) ||
        (this.#members.size === 0 &&
          !stream.isAccepted &&
          this.waited(stream.connectingSince) > headStartMs),
    );
    for (const stream of overdue) {
      stream.isSilent ||= !wasStalled || this.#lastOverdue.includes(stream);
    }

    this.#lastOverdue = overdue;
  }

  /** For how long since `since` a frame of this stream would have been noticed. */
  #listenedTo({ offset, lateMs }: ExporterStream, since: number): number {
    const now = this.#deps.now();
    // A stall hides no silence of a stream whose frames were dated afterwards.
    const isDated = offset !== undefined && lateMs <= SKEW_MS;
    const from = Math.max(since, (isDated ? this.#deps.sortedUntil?.() : undefined) ?? since);
    const lost = this.#deps.delay?.lostWithin(now - from) ?? 0;
    return now - since - lost - Math.min(lost, BACKLOG_MS);
  }

  /** Opens the streams that are needed beside `watched`, and closes the others. */
  arrange(watched: ExporterStream): void {
    const now = this.#deps.now();
    for (const { url, own, isAccepted } of this.streams) {
      if (isAccepted) this.#members.set(url, own);
    }

    for (const url of this.#members.keys()) if (!this.urls.includes(url)) this.#members.delete(url);
    const { needed, candidates, atOnce } = this.#plan(watched, now);
    for (const [url, link] of this.#links) {
      if (needed.includes(url) || candidates.includes(url)) link.neededAt = now;
      if (url === watched.url) continue;
      const { isSilent, lostAt, lastAt = now } = link.stream;
      if (!this.urls.includes(url) || now - link.neededAt >= LINGER_MS) {
        this.#close(url);
      } else if (isSilent && lostAt === undefined && now - lastAt > RECONNECT_MS) {
        this.open(url);
      }
    }

    const isClosed = (url: string): boolean => !this.#links.has(url);
    for (const url of needed) if (isClosed(url)) this.open(url);
    if (this.isConnecting(CHECK_MS)) return;

    for (const url of candidates.filter(isClosed).slice(0, atOnce)) {
      if (isClosed(url)) this.open(url);
    }
  }

  /** Connects to an exporter, in place of any connection that it has. */
  open(url: string, asksPast = true): void {
    const deps = this.#deps;
    // When a silent daemon is reconnected, keep its local view: the silence remains evidence.
    const { localView } = this.streamOf(url) ?? {};
    this.#close(url);

    const link: Link = {
      stream: new ExporterStream(url, deps.now(), localView?.isOwnView ? localView : undefined),
      neededAt: deps.now(),
      close() {},
    };

    this.#links.set(url, link);
    link.close = deps.connect(url, {
      asksPast,
      onOpen: () => {
        const { lostAt, lastAt, connectingSince } = link.stream;
        if ((lostAt ?? lastAt) !== undefined) link.stream = new ExporterStream(url, deps.now());
        link.stream.openedAt = deps.now();
        if (lostAt !== undefined || this.waited(connectingSince) > SILENCE_MS) {
          link.stream.returnedAt = deps.now();
        }
      },
      onFrame: (frame) => {
        const { stream } = link;
        const past = asksPast ? readPast(frame.wire) : undefined;
        if (past === undefined) return this.#events.onFrame(stream, frame);
        // A source that follows logs keeps revising its past, which can't be merged. Reconnect
        // without asking for the past.
        if (!isAbridged(past)) return this.open(url, false);
        stream.hasPast = true;
        if (!stream.isAccepted) stream.past = { ...past, arrivedAt: frame.at };
      },
      onLost: () => {
        link.stream.lostAt ??= deps.now();
        this.#events.onLost();
      },
    });
  }

  closeAll(): void {
    this.urls = [];
    this.pinned = [];
    for (const url of this.#links.keys()) this.#close(url);
  }

  #close(url: string): void {
    const link = this.#links.get(url);
    this.#links.delete(url);
    link?.close();
  }

  /**
   * Works out which connections are wanted. `needed` must be open. `candidates` are tried in turn,
   * `atOnce` at a time, until one of them makes the others unnecessary.
   */
  #plan(watched: ExporterStream, now: Instant) {
    const others = this.urls.filter((url) => url !== watched.url);
    const needed = [watched.url, ...this.pinned];
    if (watched.isAccepted && !(watched.hasPast && originTraits(watched.origin).hasMemberReports)) {
      needed.push(...this.#standbys(others));
    }

    // Each daemon knows something that no other does.
    const views = this.streams.filter(({ localView }) => localView.isOwnView);
    if (new Set(views.map(({ own }) => own)).size > 1) needed.push(...others);

    if (!watched.isLive) {
      const hasFailed = watched.isSilent || watched.lostAt !== undefined;
      return {
        needed,
        candidates: hasFailed ? others : [],
        atOnce: watched.hasPast ? 1 : STANDBYS,
      };
    }

    // Keep the streams that add something, and then look for the exporters of the remaining
    // members.
    const unheard = new Set(watched.unheard);
    const live = this.streams.filter(({ isLive }) => isLive);
    const toAsk = this.#membersToAsk(watched, live, now);
    for (const stream of live) {
      const adds = [...unheard].filter((uuid) => stream.hears(uuid));
      for (const uuid of adds) unheard.delete(uuid);
      const isAsked = toAsk.delete(stream.own ?? "");
      if (isAsked || adds.length > 0) needed.push(stream.url);
    }

    const sought = new Set([...unheard, ...toAsk]);
    const winner = others.length > 0 ? winnerOfMissedElection(watched, live) : undefined;
    if (winner !== undefined) sought.add(winner);

    const candidates = (sought.size > 0 ? others : []).filter((url) => {
      const member = this.#members.get(url) ?? guessMember(url, watched);
      return member === undefined ? !this.#members.has(url) : sought.has(member);
    });

    return { needed, candidates, atOnce: 1 };
  }

  /** The members whose own exporters should be connected, because no other has the information. */
  #membersToAsk(
    watched: ExporterStream,
    live: readonly ExporterStream[],
    now: Instant,
  ): Set<string> {
    const campaigning = this.#campaigning(watched, now);
    const mayBeCut =
      campaigning.size > 0 ||
      [...watched.unheard].some((uuid) => saysUnreachable(watched.nodes.get(uuid)));
    // During a partition, ask the leaders: whether writes work depends on whom each one reaches.
    const leaders = (mayBeCut ? live : [])
      .flatMap(({ nodes }) => [...nodes.values()])
      .flatMap((node) => (roleOf(node) === "leader" ? node.uuid : []));
    return new Set([...campaigning, ...leaders, ...knownByHearsay(watched)]);
  }

  /**
   * Picks the first `STANDBYS` usable exporters. Failed ones before them are included, so that they
   * keep reconnecting, but don't count towards the limit.
   */
  #standbys(urls: readonly string[]): readonly string[] {
    let count = 0;
    return urls.filter((url) => {
      if (count >= STANDBYS) return false;
      if (!["unreachable", "other-cluster"].includes(this.stateOf(url))) count += 1;
      return true;
    });
  }

  /**
   * Finds the members that stay candidates although there is a leader. They may be cut off, and
   * only their own exporters know whom they can't reach.
   */
  #campaigning({ nodes }: ExporterStream, now: Instant): Set<string> {
    const all = [...nodes.values()];
    const hasLeader = all.some((node) => roleOf(node) === "leader");
    const candidates = all.filter((node) => hasLeader && roleOf(node)?.endsWith("candidate"));
    this.#candidateSince = new Map(
      candidates.map(({ uuid }) => [uuid, this.#candidateSince.get(uuid) ?? now]),
    );
    return new Set(
      [...this.#candidateSince].flatMap(([uuid, since]) => (now - since > SKEW_MS / 2 ? uuid : [])),
    );
  }
}

/**
 * The members whose role this exporter knows only by hearsay, although it normally passes on its
 * peers' own reports.
 */
function knownByHearsay(stream: ExporterStream): readonly string[] {
  if (!originTraits(stream.origin).includesPeerReports) return [];
  if (stream.nodes.get(stream.own ?? "")?.raft?.term === undefined) return [];
  return [...stream.nodes.keys()].filter((uuid) => stream.hasHearsayOf(uuid));
}

/**
 * Guesses an exporter's own member: the one whose address has the URL's host, if there is only one.
 */
export function guessMember(url: string, { nodes }: ExporterStream): string | undefined {
  const host = /\/\/(\[.*?\]|[^:/?]*)/.exec(url)?.[1];
  const [member, other] = [...nodes.values()].filter(({ addr }) => addr?.startsWith(`${host}:`));
  return other === undefined ? member?.uuid : undefined;
}
