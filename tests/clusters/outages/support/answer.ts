/** What `raftglass history --json` says of the files of a saved moment. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { runCommand } from "../../../support/server/run-command.ts";
import { RECORDING } from "./truth.ts";

export type Source = "logs" | "bridge";

/** The part of the JSON that is judged. */
export interface Answer {
  readonly state: string;
  readonly problems: readonly AnswerProblem[];
}

export interface AnswerProblem {
  readonly kind: string;
  readonly members: readonly string[];
  readonly until?: string;
  readonly next?: { readonly check?: string; readonly command?: string };
}

export async function answerOf(folder: string, source: Source): Promise<Answer> {
  const files = readdirSync(folder)
    .filter((name) => (source === "logs" ? name.endsWith(".log") : name === RECORDING))
    .map((name) => join(folder, name));
  const { code, out, err } = await runCommand(["history", ...files, "--json"]);
  if (code !== 0) return { state: `failed: ${err}`, problems: [] };
  const json = JSON.parse(out) as { status?: Pick<Answer, "state"> } & Partial<Answer>;
  return { state: json.status?.state ?? "none", problems: json.problems ?? [] };
}
