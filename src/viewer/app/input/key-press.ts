/** Reads a key press so that the shortcuts work with any keyboard layout. */

/** The parts of a keyboard event, the browser's or React's, that decide what a key does. */
export interface KeyPress {
  readonly key: string;
  readonly code?: string;
  readonly shiftKey?: boolean;
  readonly altKey?: boolean;
  readonly ctrlKey?: boolean;
  readonly metaKey?: boolean;
  getModifierState?(modifier: "AltGraph"): boolean;
}

/** The signs on a US keyboard, by `KeyboardEvent.code`. */
const US_SIGNS: Readonly<Record<string, readonly [plain: string, shifted: string]>> = {
  Comma: [",", "<"],
  Period: [".", ">"],
  Slash: ["/", "?"],
  BracketLeft: ["[", "{"],
  BracketRight: ["]", "}"],
  Minus: ["-", "_"],
  Equal: ["=", "+"],
  Digit8: ["8", "*"],
};

/** The signs among our shortcuts that some layouts type with AltGr, or with Option on a Mac. */
const ALT_GRAPH_SIGN = /^[[\]<>?*]$/;
/** A character of another script, such as Cyrillic, Arabic or Thai. */
const NOT_LATIN = /[^\p{ASCII}\p{Script_Extensions=Latin}\p{Script_Extensions=Common}]/u;

/** What the key in the same place types on a US keyboard. Letters are in lower case. */
function usCharacterOf({ code = "", shiftKey = false }: KeyPress): string | undefined {
  const sign = US_SIGNS[code]?.[shiftKey ? 1 : 0];
  return sign ?? /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase();
}

const hasAltGraph = (press: KeyPress): boolean => press.getModifierState?.("AltGraph") === true;

/**
 * Whether Ctrl, Alt or Meta is held, other than to type a sign. Windows may report AltGr as Ctrl
 * with Alt, and a Mac reports Option as Alt.
 */
export function hasModifier(press: KeyPress): boolean {
  const { key, altKey = false, ctrlKey = false, metaKey = false } = press;
  if (metaKey) return true;
  if (!altKey) return ctrlKey;
  const changesKey = hasAltGraph(press) || key !== usCharacterOf(press);
  return !(changesKey && ALT_GRAPH_SIGN.test(key));
}

/** Whether the key also stands for the one in its place on a US keyboard. */
function countsByPlace(press: KeyPress): boolean {
  const { key, code = "", shiftKey = false } = press;
  if (press.altKey === true || hasAltGraph(press)) return false;
  // French and Czech layouts, among others, type digits only with Shift.
  if (code.startsWith("Digit") && !shiftKey) return true;
  // The Hebrew layout has an apostrophe, and no letter, in the place of W.
  return NOT_LATIN.test(key) || (code === "KeyW" && key === "'");
}

/** The names under which a table may list this key. What it types comes before its place. */
export function keyNamesOf(press: KeyPress): readonly string[] {
  const { key } = press;
  // Letters are in lower case, so that Caps Lock makes no difference.
  const typed = key.length === 1 ? key.toLowerCase() : key;
  const byPlace = countsByPlace(press) ? usCharacterOf(press) : undefined;
  return byPlace === undefined ? [typed] : [typed, byPlace];
}

/** The digit that the key stands for, if any. */
export function digitOf(press: KeyPress): string | undefined {
  return keyNamesOf(press).find((name) => /^\d$/.test(name));
}
