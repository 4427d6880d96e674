/** Builds links to simulation runs and lectures. */
import { withoutPunctuation } from "#viewer/core/base/index.ts";
import {
  LECTURE_RUN,
  type Parameter,
  hashOfRun,
  readAddress,
  withParameters,
} from "./page-address.ts";
import { showAddress } from "./screen-history.ts";

/** One item of a lecture: a lesson's step, such as "election/votes", or a simulation run. */
export type LectureItem = string | { readonly run: string };

export function addressOfLecture(href: string, items: readonly LectureItem[]): string {
  const address = new URL(href);
  const runs = items.flatMap((item) => (typeof item === "string" ? [] : [item.run]));
  const steps = items.map((item) =>
    typeof item === "string" ? item : `${LECTURE_RUN}/${runs.indexOf(item.run) + 1}`,
  );
  address.search = `?lecture=${steps.join(",")}`;
  address.hash = "";
  return withLectureRuns(address.href, runs);
}

/** Replaces a run in the address of the open lecture; `number` counts from 1. */
export function setLectureRun(number: string, text: string): void {
  showAddress(withLectureRun(window.location.href, number, text));
}

export function withLectureRun(href: string, number: string, text: string): string {
  return withLectureRuns(href, readAddress(href).lectureRuns.with(Number(number) - 1, text));
}

function withLectureRuns(href: string, runs: readonly string[]): string {
  const address = new URL(href);
  address.searchParams.delete("run" satisfies Parameter);
  for (const run of runs) address.searchParams.append("run" satisfies Parameter, run);
  // Unescape commas and slashes: they are legal in a query, and easier to read.
  address.search = address.search.replaceAll("%2C", ",").replaceAll("%2F", "/");
  return address.href;
}

/**
 * Applies `rewrite` to every encoded run in a link: those of its lecture, and the one after `#`.
 */
export function withEachRun(href: string, rewrite: (text: string) => string): string {
  const { lectureRuns, exercise, run = exercise?.run } = readAddress(href);
  const runs = lectureRuns.map(rewrite);
  const link = runs.join() === lectureRuns.join() ? href : withLectureRuns(href, runs);
  return run === undefined ? link : withRun(link, rewrite(run), exercise?.id);
}

/** Returns the encoded simulation run in a `#run=` or `#exercise=` link. */
export function runInLink(link: string): string | undefined {
  const [, run] = /#(?:run=|exercise=[^/]+\/)(.+)$/.exec(withoutPunctuation(link.trim())) ?? [];
  return run;
}

/**
 * Returns `href` with a simulation run after its `#`. With `exercise`, the link also opens that
 * exercise's task, and shows whether the run solves it.
 */
export function withRun(href: string, runText: string, exercise?: string): string {
  return `${href.split("#")[0] ?? href}${hashOfRun(runText, exercise)}`;
}

/** Returns a link to this run alone, without the page's lecture or embedding parameters. */
export function addressOfRun(runText: string): string {
  const href = withParameters(window.location.href, {
    lecture: undefined,
    run: undefined,
    embed: undefined,
  });
  return withRun(href, runText);
}
