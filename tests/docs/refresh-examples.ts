/** Finds the console examples in a page of Markdown, and compares them with what they print. */
import { type Printed, Terminal } from "./terminal.ts";

export const OPENING_FENCE = /^([ \t>]*)(`{3,}|~{3,}) *console\b.*\n/gm;
const TIME = /\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d(\.\d+)?|\b\d[\d.,]* m?s\b/g;

const escapePattern = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&");

/** A line of only `…` stands for any lines, and `…` within a line for any part of that line. */
export function matchesOutput(shown: string, { text, isLive }: Printed): boolean {
  const mask = (output: string): string => (isLive ? output.replaceAll(TIME, "TIME") : output);
  const pattern = escapePattern(mask(shown))
    .replaceAll(/^ *…\n/gm, "(?:.*\n)*")
    .replaceAll("…", ".*");
  return new RegExp(`^${pattern}$`).test(mask(text));
}

async function refreshBlock(block: string, terminal: Terminal): Promise<string> {
  if (!block.startsWith("$ ")) throw new Error(`A console block must begin with "$ ":\n${block}`);
  terminal.returnToRoot();
  let fresh = "";
  for (const example of block.split(/^\$ /m).slice(1)) {
    const [command = ""] = example.split(/(?<!\\)\n/);
    const shown = example.slice(command.length + 1);
    const printed = await terminal.run(command);
    fresh += `$ ${command}\n${matchesOutput(shown, printed) ? shown : printed.text}`;
  }

  return fresh;
}

/** Returns the page with each stale output replaced by the whole real one. */
export async function refreshExamples(page: string): Promise<string> {
  const terminal = await Terminal.open();
  let fresh = "";
  let end = 0;
  for (const match of page.matchAll(OPENING_FENCE)) {
    const [opening, indent = "", fence = ""] = match;
    const start = match.index + opening.length;
    fresh += page.slice(end, start);
    end = page.indexOf(`\n${indent}${fence}`, start - 1) + 1;
    if (end === 0) throw new Error("A console block is not closed.");
    const block = page.slice(start, end).replaceAll(new RegExp(`^${indent}`, "gm"), "");
    fresh += (await refreshBlock(block, terminal)).replaceAll(/^(?=.)/gm, indent);
  }

  return fresh + page.slice(end);
}
