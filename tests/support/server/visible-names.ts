/** Lists a folder of the checkout, in which a file manager may have left files of its own. */
import { readdirSync } from "node:fs";

/** Leaves out hidden files, such as Finder's `.DS_Store`. */
export function visibleNamesIn(folder: string | URL): string[] {
  return readdirSync(folder).filter((name) => !/^\.|^(Thumbs\.db|desktop\.ini)$/.test(name));
}
