/**
 * Shortens names and addresses to fit a width. CSS would cut off the end, which is usually the part
 * in which they differ.
 */
import { type CutName, lettersThatFit } from "#viewer/core/cluster/index.ts";

const CACHED_WIDTHS = 10_000;
const widths = new Map<string, number>();
let context: CanvasRenderingContext2D | null = null;

/** `available` is in CSS pixels. While it is not known, it is 0, and the text stays whole. */
export function fitText(text: string, cut: CutName, font: string, available: number): string {
  if (available <= 0) return text;
  const letters = lettersThatFit(text, cut, (short) => textWidth(short, font) <= available);
  return cut(text, letters);
}

export function textWidth(text: string, font: string): number {
  const key = `${font} ${text}`;
  const known = widths.get(key);
  context ??= document.createElement("canvas").getContext("2d");
  if (known !== undefined || context === null) return known ?? 0;
  if (widths.size >= CACHED_WIDTHS) widths.clear();
  context.font = font;
  const { width } = context.measureText(text);
  widths.set(key, width);
  return width;
}
