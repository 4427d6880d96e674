/** Decides whether what needs another program may be skipped. In a part of `.ci/run`, it may not. */
import { spawnSync } from "node:child_process";

/** Whether the program is on the PATH. `word` is an argument with which it ends at once, well or not. */
export function hasProgram(program: string, word = "--version"): boolean {
  return isInstalled(program, spawnSync(program, [word]).error === undefined);
}

/** Returns `isFound`, but throws where nothing may be skipped. */
export function isInstalled(name: string, isFound: boolean): boolean {
  if (!isFound && process.env["RAFTGLASS_NO_SKIPS"] === "1") {
    throw new Error(`${name} is not installed. Add its package to the part in tools/ci-parts.ts.`);
  }
  return isFound;
}
