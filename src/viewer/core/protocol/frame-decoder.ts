/** Decodes the frames of one source. Most exporters repeat a few texts, which are decoded once. */
import { decode } from "./decode.ts";
import type { DecodeResult } from "./decode-message.ts";
import { type Instant, copyString } from "../base/index.ts";

export class FrameDecoder {
  readonly #known = new RecentTexts<readonly DecodeResult[]>();

  decode(wire: string): readonly DecodeResult[] {
    const known = this.#known.get(wire);
    if (known !== undefined) return known;
    const decoded = decode(wire);
    this.#known.set(wire, decoded);
    return decoded;
  }

  /** Empties the cache of decoded frames. */
  clear(): void {
    this.#known.clear();
  }
}

/** The text of one WebSocket frame, and when it arrived. A recording is a file of frames. */
export interface Frame {
  readonly at: Instant;
  /** The text exactly as it came off the wire. */
  readonly wire: string;
}

const TEXTS_LIMIT = 4_096;
/** The longest text that is cached. Longer ones hardly ever repeat. */
const LENGTH_LIMIT = 1_024;

/**
 * Caches results for texts that repeat. Many recordings repeat a few texts again and again; if a
 * recording doesn't, the cache turns itself off.
 */
export class RecentTexts<Known> {
  /** Set once the cache has turned itself off, because too few texts repeated. */
  isDisabled = false;
  readonly #known = new Map<string, Known>();
  /** Cache hits since the cache was last emptied. */
  #found = 0;

  get(text: string): Known | undefined {
    if (this.isDisabled || text.length > LENGTH_LIMIT) return undefined;
    const cached = this.#known.get(text);
    if (cached !== undefined) this.#found += 1;
    return cached;
  }

  set(text: string, cached: Known): void {
    if (this.isDisabled || text.length > LENGTH_LIMIT) return;
    if (this.#known.size >= TEXTS_LIMIT) {
      this.isDisabled = this.#found < TEXTS_LIMIT;
      this.clear();
    }
    // Copy the key: a sliced string would keep the large text that it was cut from in memory.
    if (!this.isDisabled) this.#known.set(copyString(text), cached);
  }

  clear(): void {
    this.#known.clear();
    this.#found = 0;
  }
}
