/** Which Node can run the program. This file and its importer must load in any older one. */

/** Returns an error message if `running` is older than `needed`, the range in package.json. */
export function nodeProblem(running: string, needed: string): string | undefined {
  const least = Number(/\d+/.exec(needed)?.[0]);
  const isOld = Number(running.split(".")[0]) < least;
  return isOld ? `Raftglass needs Node ${least} or newer. This is Node ${running}.` : undefined;
}
