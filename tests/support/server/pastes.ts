/** The pastes of the scoreboard's corpus, for tests of details that it doesn't score. */
import { readFileSync } from "node:fs";

/** Gives the lines of a paste of that set, by its name. */
export function pastesOf(set: string): (name: string) => readonly string[] {
  const url = new URL(`../../scoreboard/corpus/pastes/${set}.json`, import.meta.url);
  const pastes = JSON.parse(readFileSync(url, "utf8")) as Record<string, { lines: string[] }>;
  return (name) => {
    const paste = pastes[name];
    if (paste === undefined) throw new Error(`${set}.json has no paste "${name}".`);
    return paste.lines;
  };
}
