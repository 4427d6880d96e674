/** Connects to further exporters of the same cluster, to compare what they report. */
import {
  type ClusterExporters,
  type OpenSource,
  type Sink,
  createServedEnvironment,
} from "../../sources/index.ts";
import { liveSource, type SourceStatus } from "#viewer/app/socket/index.ts";
import { type Instant, fail } from "#viewer/core/base/index.ts";
import { StreamState } from "#workbench/core/stream/stream-state/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { type Frame, type DecodeError, FrameDecoder } from "#viewer/core/protocol/index.ts";
import type { Connection } from "../../store/index.ts";
import { describeConnection } from "../../ui/status/index.ts";

export class OtherExporters {
  readonly #shared: ClusterExporters | undefined;
  #list: readonly OtherExporter[] = [];
  /**
   * What the page's own exporter reports by itself. The store can't supply that, because its
   * cluster may be merged from several exporters.
   */
  watched: OtherExporter | undefined;

  /** `shared` holds the connections of the page's source, which are reused for the comparison. */
  constructor(shared: ClusterExporters | undefined) {
    this.#shared = shared;
  }

  get list(): readonly OtherExporter[] {
    return this.#list;
  }

  /** Connects to exactly these exporters; existing connections stay open. */
  connectTo(urls: readonly string[]): void {
    const own = urls.length > 0 ? this.#shared?.watched() : undefined;
    this.watched?.close();
    this.watched = own === undefined ? undefined : new OtherExporter(own, this.#shared);

    for (const exporter of this.#list) {
      if (!urls.includes(exporter.url)) exporter.close();
    }

    this.#list = urls.map(
      (url) =>
        this.#list.find((exporter) => exporter.url === url) ?? new OtherExporter(url, this.#shared),
    );
  }

  close(): void {
    this.connectTo([]);
  }
}

/** One compared exporter: its connection, and the cluster as that exporter reports it. */
export class OtherExporter implements Sink {
  /** The exporter's URL. It may contain a secret token, so never display it. */
  readonly url: string;
  readonly #decoder = new FrameDecoder();
  readonly #streamState = new StreamState<SourceStatus>();
  readonly #source: Pick<OpenSource, "now" | "close">;

  constructor(url: string, shared: ClusterExporters | undefined) {
    this.url = url;
    this.#source =
      shared === undefined
        ? liveSource(url, createServedEnvironment()).open(this)
        : { now: () => shared.connectionTime(), close: shared.listen(url, this) };
  }

  onFrame({ at, wire }: Frame): void {
    const known = this.#decoder.decode(wire);
    const streamState = this.#streamState;
    streamState.onFrame(at, wire.length);
    for (const decoded of known) streamState.apply(decoded, at);
    if (known.some(({ ok }) => ok)) streamState.onMessage(at);
  }

  onRefusal(at: Instant, refusal: DecodeError, bytes: number): void {
    this.#streamState.onFrame(at, bytes);
    this.#streamState.apply(fail(refusal), at);
  }

  onStatus(next: SourceStatus): void {
    this.#streamState.setStatus(next);
  }

  onCut(): void {
    // Nothing to do: an exporter never takes back frames that it has sent.
  }

  get cluster(): Cluster {
    return this.#streamState.cluster;
  }

  get lastFrameAt(): Instant | undefined {
    return this.#streamState.lastFrameAt;
  }

  now(): Instant {
    return this.#source.now();
  }

  connection(): Connection {
    const { status, lastFrameAt, openedAt, lastMessageAt, pace, messageCounts } = this.#streamState;
    const name = { type: "live", url: this.url } as const;
    const facts = {
      status,
      lastFrameAt,
      openedAt,
      lastMessageAt,
      usualInterval: pace.usualInterval,
    };
    const now = this.now();
    const counts = messageCounts.snapshot(now, this.cluster.nodes.values());
    return describeConnection({ ...facts, session: { name }, counts }, now);
  }

  close(): void {
    this.#source.close();
  }
}
