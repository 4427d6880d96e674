/** The last release's answers to the share, for a checkout that doesn't have that commit. */
import { readFileSync, writeFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";
import type { Answers } from "./ask.ts";
import type { Input } from "./inputs.ts";

const FILE = new URL("last-release.json.gz", import.meta.url);

export interface Stored {
  readonly commit: string;
  /** The inputs that there were at the time. */
  readonly names: readonly string[];
  readonly answers: Answers;
}

export function readStored(): Stored {
  return JSON.parse(gunzipSync(readFileSync(FILE)).toString()) as Stored;
}

export function store(commit: string, inputs: readonly Input[], all: Answers): void {
  const answers = Object.fromEntries(inputs.map(({ digest }) => [digest, all[digest]!]));
  const stored: Stored = { commit, names: inputs.map(({ name }) => name), answers };
  writeFileSync(FILE, gzipSync(JSON.stringify(stored)));
}

/**
 * The inputs whose answers must be stored again. A new fixture can wait for the next release, but a
 * changed input or a new stream would drop out of the check unnoticed.
 */
export function outdatedIn({ names, answers }: Stored, inputs: readonly Input[]): readonly Input[] {
  return inputs.filter(
    ({ name, digest, truth }) =>
      !Object.hasOwn(answers, digest) && (truth !== undefined || names.includes(name)),
  );
}
