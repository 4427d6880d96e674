/** Starts the scoreboard or, with `--laws`, its laws, and loads the builds that they ask for. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, symlinkSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Launcher } from "../support/launcher.ts";
import type { Build } from "./answers.ts";
import { main as checkLaws } from "./laws/run.ts";
import { main as score } from "./run.ts";

/** Returns the exit code. */
export async function main(args: string[], launcher: Launcher): Promise<number> {
  const load = (where: string): Promise<Build> => loadBuild(where, launcher);
  try {
    return await (args[0] === "--laws" ? checkLaws(args.slice(1), load) : score(args, load));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    console.error(error.message, error.cause ?? "");
    return 2;
  }
}

/** Loads the `history` command of `where`, which is a checkout's folder or a commit. */
async function loadBuild(where: string, { bundle, scratch }: Launcher): Promise<Build> {
  const root = existsSync(where) ? where : checkOut(where, scratch);
  const url = await bundle(root, "server/commands/history.ts");
  const { history } = (await import(url)) as { readonly history: Build };
  return history;
}

function checkOut(commit: string, scratch: string): string {
  const folder = mkdtempSync(join(scratch, "commit-"));
  execFileSync("git", ["archive", "-o", `${folder}.tar`, "--end-of-options", commit]);
  execFileSync("tar", ["-xf", `${folder}.tar`, "-C", folder]);
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  return folder;
}
