/** Turns a mail's HTML into lines as a plain mail has them, with its quotes and its links' targets. */

const TAG = /(<[a-z/!](?:[^<>"]|"[^"]*")*>)/i;
const LINE_BREAK = /^<\/?(?:br|p|div|tr|li|h\d|hr|table|pre|blockquote)\b/i;
const ENTITIES: Readonly<Record<string, string>> = {
  lt: "<",
  gt: ">",
  amp: "&",
  quot: '"',
  nbsp: " ",
};

export function htmlAsText(html: string): string {
  const lines: string[] = [];
  let line = "";
  let depth = 0;
  let isPreformatted = false;

  const endLine = (): void => {
    for (const part of line.split("\n")) {
      if (part.trim() !== "") lines.push("> ".repeat(depth) + part.trim());
    }
    line = "";
  };

  // Texts and tags take turns.
  for (const [at, part] of html.split(TAG).entries()) {
    if (at % 2 === 0) {
      line += decodeEntities(isPreformatted ? part : part.replaceAll(/\s+/g, " "));
      continue;
    }

    const target = /^<a\b.*?\bhref="(?!mailto:)([^"]*)"/is.exec(part)?.[1];
    if (target !== undefined) line += ` ${decodeEntities(target)} `;
    if (LINE_BREAK.test(part)) endLine();

    const isOpening = !part.startsWith("</");
    if (/^<\/?blockquote/i.test(part)) depth = Math.max(0, depth + (isOpening ? 1 : -1));
    if (/^<\/?pre\b/i.test(part)) isPreformatted = isOpening;
  }

  endLine();
  return lines.join("\n");
}

function decodeEntities(text: string): string {
  return text.replaceAll(/&(?:#(\d{1,5})|([a-z]+));/g, (all, code?: string, name = "") =>
    code === undefined ? (ENTITIES[name as string] ?? all) : String.fromCodePoint(Number(code)),
  );
}
