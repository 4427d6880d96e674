/** The inputs on which two builds are compared: the fixtures, and written streams. */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join, posix, resolve } from "node:path";
import { hashOf } from "../faults/views/habits.ts";
import type { Truth } from "./mistakes.ts";
import { plainStreams } from "./plain-streams.ts";

export interface Input {
  /** A fixture's path, or a stream's `story | wording`. */
  readonly name: string;
  readonly files: readonly string[];
  readonly commands: readonly string[];
  /** Of the commands and the files' contents. */
  readonly digest: string;
  readonly truth?: Truth;
}

const FIXTURES = [
  "tests/fixtures",
  "tests/support/bridge/recordings",
  "tests/support/core/streams",
  "tests/verification/faults/runs",
  "tests/verification/faults/views/runs",
  "samples",
  "public/recordings",
];
const RECORDING = /\.ndjson(\.gz)?$/;
const LOG_FOLDER = /\/logs\b/;
/** What lies beside the inputs, and describes them. */
const NO_INPUT = /^(expected|truth|entries|members|json-)|-truth\.|\.md$/;
const OF_LOGS = ["status", "history"];
const OF_RECORDINGS = [...OF_LOGS, "check"];
/** The share has one in so many inputs, and all that a release has got wrong. */
const SHARE = 6;
const KEPT = "tests/fixtures/kept/";
const ALWAYS_SHARED = new Set(
  plainStreams(1).flatMap((each) => (each.isAlwaysShared ? each.name : [])),
);

export function digestOf(parts: readonly (string | Uint8Array)[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(part);
  return hash.digest("hex").slice(0, 16);
}

/** It depends on the name alone, so a new input moves no other into the share or out of it. */
export function isInShare(name: string): boolean {
  return name.startsWith(KEPT) || ALWAYS_SHARED.has(name) || hashOf(name) % SHARE === 0;
}

/** Writes the streams into `folder`. */
export function streamInputs(
  seed: number,
  isWanted: (name: string) => boolean,
  folder: string,
): readonly Required<Input>[] {
  mkdirSync(folder, { recursive: true });
  return plainStreams(seed).flatMap(({ name, write }) => {
    if (!isWanted(name)) return [];
    const { recording, truth } = write();
    const file = join(folder, `${name.replaceAll(/\W+/g, "-")}.ndjson`);
    writeFileSync(file, recording);
    return { ...inputOf(name, [file], OF_RECORDINGS), truth };
  });
}

export function fixtureInputs(): readonly Input[] {
  return FIXTURES.flatMap(fixturesIn);
}

/** Each recording is an input, and the logs of a folder are one together. */
function fixturesIn(folder: string): readonly Input[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  const pathsOf = (some: typeof entries): readonly string[] =>
    some.map(({ name }) => posix.join(folder, name)).toSorted();
  const files = pathsOf(entries.filter((each) => each.isFile() && !NO_INPUT.test(each.name)));
  const recordings = files.filter((file) => RECORDING.test(file));
  const logs = LOG_FOLDER.test(folder) ? files.filter((file) => !RECORDING.test(file)) : [];

  return [
    ...recordings.map((file) => inputOf(file, [file], OF_RECORDINGS)),
    ...(logs.length > 0 ? [inputOf(folder, logs, OF_LOGS)] : []),
    ...pathsOf(entries.filter((each) => each.isDirectory())).flatMap(fixturesIn),
  ];
}

function inputOf(name: string, paths: readonly string[], commands: readonly string[]): Input {
  // An absolute path can't be taken for a host.
  const files = paths.map((path) => resolve(path));
  const digest = digestOf([name, ...commands, ...files.map((file) => readFileSync(file))]);
  return { name, files, commands, digest };
}
