/** Estimates the width of a text, because `core` can't measure it. */

const NARROW = /[fijlrtI.,:;'|!()[\]\s/\\-]/;
const WIDE = /[mwMWQGO@%…—]|[\u1100-\u11ff\u2e80-\ua4cf\uac00-\ud7af\uf900-\ufaff\uff00-\uff60]/;
const SHARE = { narrow: 0.42, usual: 0.66, wide: 1.02, bold: 1.06 };
/**
 * A table of the widths of ASCII characters. It saves regular expressions, since labels are
 * measured in each frame of a drag.
 */
const ASCII = Array.from({ length: 128 }, (_, code) => shareOf(String.fromCodePoint(code)));

/** Estimates a text's width in pixels, generously enough for wide fonts. */
export function textWidth(text: string, size: number, isBold = false): number {
  let width = 0;
  for (const letter of text) width += ASCII[letter.codePointAt(0) ?? 0] ?? shareOf(letter);
  return width * size * (isBold ? SHARE.bold : 1);
}

function shareOf(letter: string): number {
  if (/\p{Mark}/u.test(letter)) return 0;
  return NARROW.test(letter) ? SHARE.narrow : isWide(letter) ? SHARE.wide : SHARE.usual;
}

function isWide(letter: string): boolean {
  return WIDE.test(letter) || letter.length > 1;
}
