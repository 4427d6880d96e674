/** Wraps the words of an image, which has no browser to do that. */
import { textWidth } from "#viewer/core/picture/scene/index.ts";

/** Wraps a text into at most `mostLines` lines, between words if possible. The rest becomes “…”. */
export function wrapText(
  text: string,
  font: { readonly size: number; readonly isBold: boolean },
  room: number,
  mostLines: number,
): readonly string[] {
  let end = 0;
  let width = 0;
  for (const letter of text) {
    width += textWidth(letter, font.size, font.isBold);
    if (width > room) break;
    end += letter.length;
  }

  if (end === text.length) return text === "" ? [] : [text];
  if (mostLines === 1) return [`${text.slice(0, end)}…`];

  const space = text.lastIndexOf(" ", end);
  if (space > end / 2) end = space;
  return [text.slice(0, end), ...wrapText(text.slice(end).trimStart(), font, room, mostLines - 1)];
}
