/**
 * Adds the styles of a part that is loaded late. The content security policy allows it, because a
 * constructed style sheet is not an inline style.
 */
const added = new Set<string>();

/** Adds a style sheet, once. It overrides those added earlier, unless `place` is "first". */
export function addStyles(css: string, place: "first" | "last" = "last"): void {
  if (added.has(css)) return;
  added.add(css);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  const sheets = document.adoptedStyleSheets;
  document.adoptedStyleSheets = place === "first" ? [sheet, ...sheets] : [...sheets, sheet];
}
