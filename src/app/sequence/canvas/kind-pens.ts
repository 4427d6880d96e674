/**
 * Caches the colour of each kind of message for one theme. By its name: a kind's number is another
 * one in each timeline.
 */
import { isReply } from "../../../core/stream/protocol/index.ts";
import { type ThemeName, kindStyle } from "../../../core/picture/theme/index.ts";

export interface KindPen {
  readonly color: string;
  readonly isReply: boolean;
}

const PENS = 4_096;

export class KindPens {
  readonly theme: ThemeName;
  readonly #pens = new Map<string, KindPen>();

  constructor(theme: ThemeName) {
    this.theme = theme;
  }

  of(kind: string): KindPen {
    const known = this.#pens.get(kind);
    if (known !== undefined) return known;
    if (this.#pens.size >= PENS) this.#pens.clear();
    const pen = { color: kindStyle(kind).color[this.theme], isReply: isReply(kind) };
    this.#pens.set(kind, pen);
    return pen;
  }
}
