/** Asks a build about an input, in this process, and reads only its released output. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { history } from "#server/commands/history.ts";

/** A build's `raftglass history`. */
export type Build = typeof history;

/** The content of each file, by its path. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

export interface SaidProblem {
  readonly kind: string;
  readonly members: readonly string[];
  readonly from?: string;
  readonly until?: string;
  readonly beganUnseen?: boolean;
  readonly sentence: string;
  readonly evidence: readonly unknown[];
}

/** The part of `--json` that is judged. */
export interface Said {
  readonly status: {
    readonly state: string;
    readonly leaders: readonly string[];
    readonly since?: string;
    readonly at?: string;
    readonly sentence: string;
  };
  readonly problems: readonly SaidProblem[];
  readonly members: readonly {
    readonly name: string;
    readonly files: readonly string[];
    readonly clockOffsetMs?: number;
  }[];
  readonly leaders: readonly {
    readonly name: string;
    readonly term?: number;
    readonly from: string;
    readonly until?: string;
    readonly untilLatest?: string;
    readonly mayHaveLedOn?: boolean;
    readonly alone?: boolean;
  }[];
  readonly elections: readonly {
    readonly at: string;
    readonly candidates: readonly string[];
    readonly term?: number;
    readonly winner?: string;
    readonly firstSeen?: boolean;
    readonly cause?: string;
    readonly culprit?: string;
    readonly reason: string;
  }[];
  readonly group?: string;
  readonly allGroups?: unknown;
}

export interface Answer {
  readonly said: Said;
  /** What a terminal shows, on one line. Empty unless it was asked for. */
  readonly text: string;
  /** Empty unless a problem counts failed elections, which its summary does too. */
  readonly markdown: string;
}

const REFUSED: Said = {
  status: { state: "unknown", leaders: [], sentence: "" },
  problems: [],
  members: [],
  leaders: [],
  elections: [],
};

/** Not for two inputs at once: paths name members, so it works in the input's own folder. */
export async function ask(build: Build, files: Files, needsText = false): Promise<Answer> {
  const before = process.cwd();
  const folder = mkdtempSync(join(tmpdir(), "raftglass-score-"));
  const targets = [...new Set(Object.keys(files).map((path) => path.split("/")[0]!))];

  const print = async (form: { json?: true; markdown?: true }): Promise<string> => {
    const out: string[] = [];
    const err: string[] = [];

    await build(
      targets,
      { for: 0, ...form },
      {
        out: (line) => void out.push(line),
        data: (line) => void out.push(line),
        err: (line) => void err.push(line),
        stop: new AbortController().signal,
      },
    );

    return form.json ? out.join("") : [...out, ...err].join(" ").replaceAll(/\s+/g, " ");
  };
  try {
    process.chdir(folder);
    writeFiles(folder, files);
    const json = await print({ json: true });
    return {
      said: json === "" ? REFUSED : (JSON.parse(json) as Said),
      text: needsText ? await print({}) : "",
      markdown: /elections? failed/.test(json) ? await print({ markdown: true }) : "",
    };
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  }
}

export function writeFiles(folder: string, files: Files): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

export const lasts = ({ until }: { readonly until?: string }): boolean => until === undefined;

/** Losing the majority, or leader after leader, is what a cause leads to. */
export const isEffect = ({ kind }: SaidProblem): boolean =>
  kind === "no-majority" || kind === "churn";

/** The sentence gives a time as the beginning, and doesn't hedge it. */
export const isExact = (sentence: string): boolean =>
  /\b(?:since|from|at) [\d -]*\d\d:\d\d:\d\d/.test(sentence) &&
  !/or earlier|or later|maybe for longer|(?:between|stopped by) [\d -]*\d\d:/.test(sentence);

/** Each field that differs, as `path: before -> after`. */
export function differences(before: unknown, after: unknown, path = ""): readonly string[] {
  if (before instanceof Object && after instanceof Object) {
    return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key) =>
      differences(Reflect.get(before, key), Reflect.get(after, key), `${path}.${key}`),
    );
  }
  const [was, is] = [before, after].map((value) => JSON.stringify(value ?? null).slice(0, 240));
  return before === after ? [] : [`${path.slice(1)}: ${was} -> ${is}`];
}
