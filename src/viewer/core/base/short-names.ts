/** Removes the folders from file names before they are shared, since a path may name a user. */

const FOLDERS_LIMIT = 4;

/**
 * Maps each path to its short name. If two files have the same name, all keep as many folders as it
 * takes to tell them apart, up to a limit.
 */
export function shortNames(paths: readonly string[]): ReadonlyMap<string, string> {
  const files = [...new Set(paths)];
  let parts = 1;
  const tail = (file: string): string => file.split(/[\\/]/).slice(-parts).join("/");
  while (parts < FOLDERS_LIMIT && new Set(files.map(tail)).size < files.length) parts += 1;
  return new Map(files.map((file) => [file, tail(file)]));
}
