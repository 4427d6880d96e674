/** Which Node can run the program. This file and its importer must load in any older one. */

/**
 * Returns an error message if `running` is older than the first version in `needed`, the range in
 * package.json. Only the build tools need the gaps in that range, so they are ignored here.
 */
export function nodeProblem(running: string, needed: string): string | undefined {
  const least = /\d+\.\d+/.exec(needed)?.[0] ?? "";
  const [major = 0, minor = 0] = running.split(".").map(Number);
  const [leastMajor = 0, leastMinor = 0] = least.split(".").map(Number);
  const isOld = major < leastMajor || (major === leastMajor && minor < leastMinor);
  return isOld ? `Raftglass needs Node ${least} or newer. This is Node ${running}.` : undefined;
}
