/** One exporter of several: whether it is connected, and whether its silence means anything. */
import type { Instant } from "../../base/index.ts";
import { type DecodeResult, FrameDecoder, type Frame } from "../protocol/index.ts";
import { RecentStream } from "./recent-stream.ts";

/** How long an exporter may be silent when it should have something to say. */
export const PATIENCE_MS = 2_500;
/** An exporter that has sent without such a pause for this long is expected to go on. */
const STEADY_MS = 10_000;

export class ExporterWatch {
  readonly url: string;
  close = (): void => {};
  /** What it has sent on this connection while it stood by. */
  stream: RecentStream;
  lostAt: Instant | undefined;
  /** The last message that was understood on this connection. */
  lastAt: Instant | undefined;
  /** When it first reported something that the watched exporter, silent since, has not. */
  newsAt: Instant | undefined;
  /** The other exporters that it lists. Such an exporter sends a message every second. */
  peers: readonly string[] | undefined;
  #steadySince: Instant;
  readonly #decoder = new FrameDecoder();

  constructor(url: string, now: Instant) {
    this.url = url;
    this.stream = new RecentStream(now);
    this.#steadySince = now;
  }

  open(now: Instant): void {
    this.stream = new RecentStream(now);
    this.#steadySince = now;
    this.lostAt = this.lastAt = this.newsAt = this.peers = undefined;
  }

  read({ at, wire }: Frame): readonly DecodeResult[] {
    const messages = this.#decoder.decode(wire);
    for (const decoded of messages) {
      if (!decoded.ok) continue;
      // It was frozen and has missed something. Other exporters also pause while nobody leads.
      if (this.peers !== undefined && this.isOverdue(at)) this.stream.completeSince = at;
      if (at - (this.lastAt ?? -Infinity) > PATIENCE_MS) this.#steadySince = at;
      this.lastAt = at;
      if (decoded.value.type === "state")
        this.peers = decoded.value.origin?.exporters ?? this.peers;
    }
    return messages;
  }

  /** It should have sent something by now. An idle exporter owes only its first message. */
  isOverdue(now: number): boolean {
    const { lastAt } = this;
    if (lastAt === undefined) return now - this.#steadySince > PATIENCE_MS;
    const isSteady = this.peers !== undefined || lastAt - this.#steadySince >= STEADY_MS;
    return isSteady && now - lastAt > PATIENCE_MS;
  }
}
