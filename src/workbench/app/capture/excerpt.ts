/** Cuts an excerpt out of the open source, as a recording of its own. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { carriedProblems } from "#workbench/core/stream/stream-state/index.ts";
import { PastStreamState } from "#workbench/core/history/playhead/index.ts";
import {
  LINE,
  type RecordingHeader,
  createLineWriter,
  headerLine,
  keyframeOf,
} from "#workbench/core/stream/recording/index.ts";
import type { StoredEntry, StoredRecording } from "../files/open/index.ts";
import { hostAndPort, type SourceStatus } from "#viewer/app/socket/index.ts";
import { type AppState, watchedUrl } from "../store/index.ts";
import { type RecentFrames, type RecordedLine, openingLines } from "./recorded-line.ts";

export interface ExcerptOptions {
  readonly from: Instant;
  readonly to: Instant;
  /** The title that viewers see. */
  readonly title?: string;
  /** The excerpt plays in a loop. */
  readonly loops?: boolean;
}

export interface Excerpt {
  readonly text: string;
  readonly title: string;
  /** Where the excerpt begins. This is later than requested if older frames are no longer kept. */
  readonly from: Instant;
  readonly to: Instant;
  readonly frames: number;
}

/**
 * Cuts a time range out of the open source; undefined if none is open. The frames come from
 * `recent` for a live source, from `run` for a simulation, and otherwise from the open recording.
 */
export async function excerptOf(
  state: AppState,
  recent: RecentFrames,
  options: ExcerptOptions,
  run?: StoredRecording,
): Promise<Excerpt | undefined> {
  const { session } = state;
  if (session === undefined) return undefined;

  const { name } = session;
  const liveTime = session.liveTime();
  const to = instant(Math.min(options.to, liveTime));
  const wanted = instant(Math.max(0, options.from));
  const { from: oldest = 0, lines: recentLines } = name.type === "live" ? recent.reaching(to) : {};
  const pastState = new PastStreamState<SourceStatus>(session.journal);
  const from = instant(Math.min(to, Math.max(wanted, oldest, pastState.from)));
  const past = pastState.at(from);
  const stored = run ?? session.recording;
  const all = recentLines ?? (await stored?.between(from, to))?.map(recordedLineOf) ?? [];

  // Take the markers from the store, which has both the viewer's and those of a recording.
  const markers = state.markers.map(({ at, name: text }): RecordedLine => ({
    at,
    kind: LINE.marker,
    text,
  }));

  const within = [...all.filter(({ kind }) => kind !== LINE.marker), ...markers]
    .filter(({ at }) => at > from && at <= to)
    .toSorted((a, b) => a.at - b.at);
  const source = name.type === "live" ? (watchedUrl(state) ?? name.url) : name.title;
  const sourceTitle = name.type === "live" ? hostAndPort(source) : source;
  const title = options.title || `${((to - from) / 1_000).toFixed(1)} s of ${sourceTitle}`;
  const start = session.unixTimeAt?.(from);

  const header: RecordingHeader = {
    source,
    ...(start !== undefined && { start: Math.round(start) }),
    title,
    ...(options.loops === true && { loop: true }),
  };

  // The opening keyframe carries every problem that overlaps the time range, because the frame that
  // reported it may lie outside the range.
  const keyframe = keyframeOf(past.cluster, carriedProblems(session.problems, from, { to }));
  return {
    text: excerptText(header, from, openingLines(keyframe, past.status), within),
    title,
    from,
    to,
    frames: within.filter(({ kind }) => kind === LINE.frame).length,
  };
}

function excerptText(
  header: RecordingHeader,
  from: Instant,
  first: readonly RecordedLine[],
  within: readonly RecordedLine[],
): string {
  const write = createLineWriter();
  return [
    headerLine(header),
    ...first.map(({ kind, text }) => write(instant(0), kind, text)),
    ...within.map(({ at, kind, text }) => write(instant(at - from), kind, text)),
  ].join("");
}

function recordedLineOf({ at, type, text }: StoredEntry): RecordedLine {
  return { at, kind: KINDS[type], text };
}

const KINDS = { frame: LINE.frame, gap: LINE.gap, delay: LINE.delay, marker: LINE.marker } as const;
