/**
 * Reads and writes the page's URL. Only this folder knows its `?parameters` and the formats that
 * may follow `#`.
 */
import { joinAddresses, withoutPunctuation } from "#viewer/core/base/index.ts";
import { exportersIn, withoutToken } from "#viewer/app/socket/index.ts";
import type { LessonPlace } from "../store/index.ts";
import { showAddress } from "./screen-history.ts";

export type Parameter =
  | "exporter"
  | "token"
  | "recording"
  | "line"
  | "beside"
  | "compare"
  | "view"
  | "find"
  | "fold"
  | "sample"
  | "election"
  | "write"
  | "request"
  | "return"
  | "step"
  | "slide"
  | "embed"
  | "time"
  | "theme"
  | "projector"
  | "lecture"
  | "run"
  | "rules"
  | "offline";

/** The lesson id that stands for a simulation run in a lecture: `run/2` is its second run. */
export const LECTURE_RUN = "run";

/** The value of `?election=` that opens the sample election that comes with the page. */
export const SAMPLE_ELECTION = "pfsd";
/** The value of `?sample=` that opens the sample recording of a partition. */
export const SAMPLE_PARTITION = "partition";

type PageAddress = ReturnType<typeof readAddress>;

/**
 * Parses the page's URL into its parameters. Most are unchecked strings, and a link may hold
 * anything, so callers must validate them.
 */
export function readAddress(href = window.location.href) {
  const { searchParams, hash } = new URL(href);
  const parameter = (name: Parameter): string | undefined => searchParams.get(name) ?? undefined;
  const inHash = (name: string): string | undefined =>
    hash.startsWith(`#${name}=`) ? hash.slice(name.length + 2) : undefined;
  const token = parameter("token");
  const lesson = inHash("lesson")?.split("/");
  const [exercise, exerciseRun] = inHash("exercise")?.split("/") ?? [];

  return {
    exporter: parameter("exporter"),
    /** Unlike an exporter's password, it never ends with punctuation. */
    token: token && withoutPunctuation(token),
    /** The URLs of the files to open together. */
    recordings: searchParams.getAll("recording" satisfies Parameter).filter((url) => url !== ""),
    /** The log line to open at, counted from 1. */
    line: Number(parameter("line")) || undefined,
    /** The URLs of the files to show side by side with `recordings`. */
    beside: searchParams.getAll("beside" satisfies Parameter),
    /** The exporters to compare with, separated by commas. */
    compare: parameter("compare"),
    view: parameter("view"),
    find: parameter("find"),
    fold: parameter("fold"),
    sample: parameter("sample"),
    election: parameter("election"),
    write: entryIn(parameter("write")),
    request: parameter("request"),
    return: parameter("return"),
    step: stepIn(parameter("step")),
    /** A slide or question of the recorded lecture that no step names. */
    slide: parameter("slide"),
    isEmbedded: parameter("embed") !== undefined,
    /** Whether an embedded page shows the time bar, which it hides by default. */
    hasTime: parameter("time") !== undefined,
    theme: parameter("theme"),
    offline: parameter("offline"),
    compressedRecording: inHash("recording") || undefined,
    run: inHash("run"),
    lesson: lesson && placeOf(lesson),
    exercise: exercise === undefined ? undefined : { id: exercise, run: exerciseRun },
    /** The steps of a lecture, in order. Duplicates are dropped, or the lecture would loop. */
    lecture: [...new Set((parameter("lecture") ?? "").split(","))].flatMap((place) =>
      place === "" ? [] : placeOf(place.split("/")),
    ),
    /** The encoded simulation runs that the lecture refers to, in order. */
    lectureRuns: searchParams.getAll("run" satisfies Parameter),
    rules: decisionIn(parameter("rules")),
    /** The page is shown on a projector. */
    isProjected: parameter("projector") !== undefined,
    /** There, each election and write opens in slow motion. */
    waitsForClicker: parameter("projector") === "wait",
  };
}

/**
 * Drops the punctuation after a link that was copied from a sentence. Call it before the address of
 * a new history entry is read. A search at the link's end stays as it is, since it may be any text.
 */
export function dropPunctuation(): void {
  const { href } = window.location;
  // An entry with a state has an address that the page has written.
  if (window.history.state !== null || /[?&]find=[^&#]*$/.test(href)) return;
  showAddress(withoutPunctuation(href));
}

/** Parses a log entry's index and term: "47-3" is entry 47 of term 3. */
function entryIn(text = "") {
  const [, index, term] = /^(\d{1,16})-(\d{1,16})$/.exec(text) ?? [];
  return index === undefined ? undefined : { index: Number(index), term: Number(term) };
}

/** Parses a decision in a run: "5000-2" is the second one at 5,000 µs. Both parts are optional. */
function decisionIn(text: string | undefined) {
  if (text === undefined) return undefined;
  const [, at, place] = /^(\d{1,15})(?:-([1-9]\d{0,5}))?$/.exec(text) ?? [];
  return { at: at === undefined ? undefined : Number(at), place: Number(place ?? Infinity) };
}

/** A step of slow motion: its name (see `step-links.ts`), or its number, counted from 0. */
export type StepLink = { readonly time: number; readonly subject: string } | number;

function stepIn(text = ""): StepLink | undefined {
  const [, time, subject] = /^(-?\d{1,16})-(\w+)$/.exec(text) ?? [];
  if (subject !== undefined) return { time: Number(time), subject };
  return /^[1-9]\d*$/.test(text) ? Number(text) - 1 : undefined;
}

function placeOf([id = "", step = "", part]: readonly string[]): LessonPlace {
  return part === "question" || part === "end" ? { id, step, part } : { id, step };
}

export function asksForRecording({ recordings, compressedRecording }: PageAddress): boolean {
  return recordings.length > 0 || compressedRecording !== undefined;
}

/**
 * Whether the URL asks for something that a simulation has only in the operator's view, not in the
 * playground: the sequence diagram, its search, slow motion, or an embedded timeline.
 */
export function asksForOperatorView(address: PageAddress): boolean {
  const { view, find, election, write, isEmbedded, hasTime } = address;
  return (view ?? find ?? election ?? write) !== undefined || (isEmbedded && hasTime);
}

/**
 * Removes the parameters of the operator's view from the URL. Call it when the viewer switches to
 * the playground, so that a copied link opens the playground too.
 */
export function forgetOperatorView(): void {
  updateAddress({ view: undefined, find: undefined });
}

type Changes = { readonly [name in Parameter]?: string | undefined };

/** Returns `href` with its query parameters changed. A value of `undefined` removes one. */
export function withParameters(href: string, changes: Changes): string {
  const address = new URL(href);
  for (const [name, value] of Object.entries(changes)) {
    if (value !== undefined) {
      address.searchParams.set(name, value);
    }
    // Delete only a parameter that exists, because `delete` re-encodes the rest of the query.
    else if (address.searchParams.has(name)) {
      address.searchParams.delete(name);
    }
  }

  return address.href;
}

export function updateAddress(changes: Changes): void {
  showAddress(withParameters(window.location.href, changes));
}

/**
 * Sets the `#` part of the page's URL to a lesson's step or to a simulation run, which may belong
 * to an exercise. With neither, the `#` part is removed.
 */
export function setHash(
  {
    run,
    lesson,
    exercise,
  }: Partial<Pick<PageAddress, "run" | "lesson">> & {
    readonly exercise?: string | undefined;
  },
  href = window.location.href,
): void {
  let hash = run === undefined ? "" : hashOfRun(run, exercise);
  if (lesson !== undefined) {
    hash = `#lesson=${[lesson.id, lesson.step || [], lesson.part ?? []].flat().join("/")}`;
  }
  showAddress(href.replace(/#.*/, "") + hash);
}

/**
 * Returns the page's URL after a change of source: it names `exporter`, if given, and no longer any
 * recording or run. `exporter` is left out if it equals `served`, the one that this page's server
 * opens by default.
 */
export function withSource(
  href: string,
  exporter: string | undefined,
  served: string | undefined,
): string {
  const isServed = joinAddresses(exportersIn(served)) === withoutToken(exporter ?? "");

  const address = new URL(
    withParameters(href, {
      exporter: exporter === undefined || isServed ? undefined : withoutToken(exporter),
      recording: undefined,
      line: undefined,
    }),
  );
  if (/^#(run|recording|exercise)=/.test(address.hash)) address.hash = "";

  return address.href;
}

/**
 * Adds `place`, the query and hash at which a saved classroom file starts, to `href`. A URL that
 * already has a hash or a lecture is returned unchanged. The hosting site's parameters are kept.
 */
export function withSavedPlace(href: string, place: string): string {
  const address = new URL(href);
  if (address.hash !== "" || readAddress(href).lecture.length > 0) return href;
  const saved = new URL(place, "file:///");
  for (const [name, value] of saved.searchParams) address.searchParams.append(name, value);
  address.hash = saved.hash;
  return address.href;
}

/**
 * Returns the `#` part of a link to a simulation run. A final `*` is written as `e`, because
 * Markdown and chat programs would cut it off the link.
 */
export function hashOfRun(runText: string, exercise?: string): string {
  const start = exercise === undefined ? "#run=" : `#exercise=${exercise}/`;
  return `${start}${runText.replace(/\*$/, "e")}`;
}
