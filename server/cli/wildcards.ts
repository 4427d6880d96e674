/** Expands `*` and `?` in paths, which the shells of Windows leave to the program. */
import { existsSync, readdirSync } from "node:fs";

/**
 * Splits a path around its first segment with a wildcard: folder, segment and rest. The `?` in
 * Windows' prefix `\\?\` is not a wildcard.
 */
const PARTS = /^((?:\\\\\?\\)?(?:[^*?]*[\\/])?)([^\\/]*[*?][^\\/]*)(.*)$/;

/** The paths that match, in order. As in a shell, a word that matches nothing stays as it is. */
export function expandWildcards(word: string): readonly string[] {
  const paths = word.includes("://") ? [] : pathsMatching(word);
  return paths.length > 0 ? paths : [word];
}

function pathsMatching(path: string): readonly string[] {
  if (existsSync(path)) return [path];
  const [, folder = "", name, rest = ""] = PARTS.exec(path) ?? [];
  if (name === undefined) return [];
  const literal = name.replaceAll(/[$()+.[\]^{|}]/g, String.raw`\$&`);
  const pattern = new RegExp(`^${literal.replaceAll("?", ".").replaceAll(/\*+/g, ".*")}$`, "iu");
  return namesIn(folder || ".")
    .filter((each) => pattern.test(each) && !/[*?]/.test(each))
    .filter((each) => name.startsWith(".") || !each.startsWith("."))
    .flatMap((each) => pathsMatching(folder + each + rest));
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).toSorted();
  } catch {
    return [];
  }
}
