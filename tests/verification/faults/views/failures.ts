/** Tells of the wrong answers of a run, and saves the streams that show them. */
import { join } from "node:path";
import { entryOf } from "#viewer/core/base/index.ts";
import { habitsText } from "./habits.ts";
import type { Judged } from "./score.ts";
import { saveStream } from "./view-run.ts";
import { type Watch, isLate, streamOf } from "./watches.ts";

export interface Failure extends Judged {
  /** The fault, or the law that is broken. */
  readonly what: string;
}

export const COLUMNS = ["single", "merged", "single late", "merged late"] as const;

export function columnOf(watch: Watch): (typeof COLUMNS)[number] {
  return `${watch.hosts.length > 1 ? "merged" : "single"}${isLate(watch) ? " late" : ""}`;
}

/** Describes the first failure of each kind and column, or with `isEach` all of them. */
export function failureLines(
  failures: readonly Failure[],
  isEach: boolean,
  folder: string | undefined,
): readonly string[] {
  const groups = new Map<string | number, Failure[]>();
  for (const [index, failure] of failures.entries()) {
    entryOf(groups, isEach ? index : `${failure.what} ${columnOf(failure.watch)}`, () => []).push(
      failure,
    );
  }

  return [...groups.values()].flatMap(([first, ...others]) => {
    const { what, watch, at, truth, said } = first!;
    const { habits } = watch.run;
    const more = others.length > 0 ? `, and ${others.length} more` : "";

    return [
      `  ${what} at ${hostsText(watch)}, second ${at}, watched from ${watch.from / 1_000}${more}`,
      ...(habits === undefined ? [] : [`    habits: ${habitsText(habits)}`]),
      `    truth:  ${truth}`,
      `    said:   ${said}`,
      ...(folder === undefined ? [] : [`    stream: ${saveFailure(first!, folder)}`]),
    ];
  });
}

function hostsText({ hosts }: Watch): string {
  return hosts.map(({ name }) => name).join("+");
}

/** The file ends at the failure's second, so that `status` shows it. A reign needs the whole. */
function saveFailure({ what, watch, at, marks }: Failure, folder: string): string {
  const name = `${what} ${hostsText(watch)} ${watch.from / 1_000} ${at}`.replaceAll(
    /[^\w+]+/g,
    "-",
  );
  const file = join(folder, `${name}.ndjson.gz`);
  const until = marks.includes("reigns") ? watch.until : at * 1_000;
  saveStream(file, streamOf({ ...watch, until }), watch.run.start + watch.from);
  return file;
}
