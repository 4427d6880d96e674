/**
 * Adds the styles of a part that is loaded late. The content security policy allows it, because a
 * constructed style sheet is not an inline style.
 */
const added = new Set<string>();

export function addStyles(css: string): void {
  if (added.has(css)) return;
  added.add(css);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  document.adoptedStyleSheets.push(sheet);
}
