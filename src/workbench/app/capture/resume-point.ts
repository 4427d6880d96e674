/**
 * The *resume point* is what a page leaves for the next page in its tab, so that this can go on
 * with the saved session. It is written as the page goes, when IndexedDB would be too slow, and
 * removed as it is read, so that a duplicated tab finds none.
 *
 * Its storage key is `bookmark`, which released pages have written.
 */
import * as v from "valibot";
import { instant, isObject } from "#viewer/core/base/index.ts";
import { linesWithMakers, withMaker } from "#workbench/core/stream/recording/index.ts";
import { readStoredJson, writeStored } from "../browser/index.ts";

const NUMBER = v.pipe(v.number(), v.minValue(0), v.maxValue(1e14));
/** An instant of the page that wrote the resume point. */
const INSTANT = v.pipe(NUMBER, v.transform(instant));

/** A chunk's number that no session has reached. */
const AFTER_ALL_CHUNKS = 1e9;

const RESUME_POINT = v.object({
  /** The saved session's id. */
  id: v.string(),
  /** The cluster's exporters, without tokens. */
  urls: v.array(v.string()),
  /** The Unix time of instant 0. */
  start: NUMBER,
  /** The cluster was watched until this instant. */
  until: INSTANT,
  end: v.object({ first: NUMBER, next: NUMBER, unsaved: v.string(), at: INSTANT }),
  /** The last elections, which stand in for the part of a session that is not read again. */
  elections: v.array(v.object({ at: INSTANT, wire: v.string() })),
  /** When the frames began to come from another exporter. */
  switches: v.array(INSTANT),
  /** When the gaps of earlier reloads began. Recordings have no word for that. */
  reloads: v.array(INSTANT),
  markers: v.array(v.object({ at: INSTANT, name: v.string() })),
  /** The page was only hidden. Unless the browser has discarded it since, this tab is a duplicate. */
  isHidden: v.optional(v.boolean()),
  /** Its frames need no migration of their origins, as in a recording's header. */
  explicitOrigins: v.optional(v.boolean()),
});

export type ResumePoint = Readonly<v.InferOutput<typeof RESUME_POINT>>;

export function writeResumePoint(resumePoint: ResumePoint | undefined): void {
  writeStored(
    "bookmark",
    JSON.stringify(resumePoint ? { ...resumePoint, explicitOrigins: true } : null),
  );
}

export function takeResumePoint(): ResumePoint | undefined {
  const stored = readStoredJson("bookmark");
  if (stored !== null) writeResumePoint(undefined);
  const { success, output } = v.safeParse(RESUME_POINT, completed(stored));
  if (!success || (output.isHidden === true && !wasDiscarded())) return undefined;
  return output.explicitOrigins === true ? output : withMakers(output);
}

/**
 * Earlier releases stored no `reloads`, and no `end` if saving could not keep up. Such a session has
 * all its chunks, and then a hole.
 */
function completed(stored: unknown): unknown {
  if (!isObject(stored)) return stored;
  const end = { first: 0, next: AFTER_ALL_CHUNKS, unsaved: "", at: stored["until"] };
  return { end, reloads: [], ...stored };
}

function withMakers({ end, elections, ...rest }: ResumePoint): ResumePoint {
  return {
    ...rest,
    end: { ...end, unsaved: linesWithMakers(end.unsaved) },
    elections: elections.map(({ at, wire }) => ({ at, wire: withMaker(wire) })),
  };
}

function wasDiscarded(): boolean {
  return "wasDiscarded" in document && document.wasDiscarded === true;
}
