/** Finds the commands of a Markdown page, and what would go wrong if a reader pasted them. */

const BLOCK = /^[ >]*```(sh|bash|shell|zsh|console)\n([^]*?)^[ >]*```/gm;
const INLINE = /`((?:raftglass|npm|npx|node|go|curl|apt|brew) [^`\n]+)`/g;
const QUOTED = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/gs;

/** The text of each shell block. Of a `console` block, only what is typed. */
export function blocksIn(page: string): string[] {
  return Array.from(page.matchAll(BLOCK), ([, language, text = ""]) => {
    const lines = text.split("\n").map((line) => line.replace(/^[ >]*/, ""));
    if (language !== "console") return lines.join("\n");
    return lines.flatMap((line) => (line.startsWith("$ ") ? line.slice(2) : [])).join("\n");
  });
}

/** The blocks, and the commands in sentences and tables. */
export function commandsIn(page: string): string[] {
  const spans = page.replaceAll(BLOCK, "").matchAll(INLINE);
  const inline = Array.from(spans, ([, command = ""]) => command.replaceAll("\\|", "|"));
  return [...blocksIn(page), ...inline];
}

/** Why the prompt of bash or zsh would not take this as it is meant. */
export function unixProblemOf(command: string): string | undefined {
  const bare = command.replaceAll(QUOTED, "Q");
  const expanded = command.replaceAll(QUOTED, (part) => (part.startsWith('"') ? part : "Q"));
  if (/(^|[\s;])#/.test(bare)) return "zsh passes a comment on as arguments";
  if (/(?<!\$)\?|\[[^\s[]|[:=]\S*\*/.test(bare)) return "zsh refuses a pattern without a match";
  if (/\s=\w/.test(bare)) return "zsh looks for a program after =";
  if (/![^\s=]/.test(expanded)) return "! recalls an earlier command";
  if (/\$\w+(:[a-z]|\[)/i.test(expanded)) return "zsh takes this for a part of the variable";
  return undefined;
}

/** Why PowerShell 5.1 or cmd might not. It accepts only what all four shells read alike. */
export function windowsProblemOf(command: string): string | undefined {
  const bare = command.replaceAll(/"[^"$%`!\\\n]+"/g, "Q");
  const special = /[^\w\s./:=+|…-]|\|\|/.exec(bare)?.[0];
  if (special !== undefined) return `the shells disagree on ${special}`;
  if (/ --(\s|$)| -\w\S*[.:]/.test(bare)) return "PowerShell drops or splits this option";
  const programs = bare.split(/[\n|]/).flatMap((part) => /\S+/.exec(part)?.[0] ?? []);
  const missing = programs.find((name) => !/^(raftglass|npm|npx|node|git|go|cd)$/.test(name));
  return missing === undefined ? undefined : `Windows has no ${missing}`;
}
