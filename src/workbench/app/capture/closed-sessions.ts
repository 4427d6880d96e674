/** The saved sessions that no tab writes any more: which of them are kept, and how one is read. */
import { instant } from "#viewer/core/base/index.ts";
import { LINE, createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import { captureText } from "./capture.text.ts";
import { endedMark } from "./open-sessions.ts";
import type { RecordedLine } from "./recorded-line.ts";
import { gapLines, holdsFrame, isWhole, readStretches, unpackChunks } from "./saved-lines.ts";
import type { SavedSession, SessionStorage } from "./session-storage.ts";
import type { SessionEnd } from "./session-writer.ts";
import { TimeSlices } from "./time-slices.ts";

/** The room for all closed sessions together. */
export const KEPT_BYTES = 64_000_000;

export interface SessionRecording {
  readonly title: string;
  readonly text: string;
  /** A part of it was damaged or never saved, and is a gap. */
  readonly isDamaged: boolean;
}

/**
 * Returns the sessions that are not `open`, the newest first. Deletes those that have no room, except
 * the newest, the `spared` ones, and the one that each open tab has ended last.
 */
export async function keepClosedSessions(
  storage: SessionStorage,
  open: ReadonlySet<unknown>,
  spared: readonly (string | undefined)[] = [],
): Promise<readonly SavedSession[]> {
  const closed = (await storage.sessions()).filter(({ id }) => !open.has(id));
  if (closed.length < 2) return closed;

  const kept: SavedSession[] = [];
  let total = 0;
  for (const session of closed.toSorted((a, b) => b.until - a.until)) {
    const { id, bytes } = session;
    total += bytes;
    const isSpared = spared.includes(id) || open.has(endedMark(id));
    if (total <= KEPT_BYTES || kept.length === 0 || isSpared) {
      kept.push(session);
    } else {
      await storage.remove(id);
    }
  }

  return kept;
}

/** Joins a session's chunks into a recording. `end` adds the lines that were not saved yet. */
export async function readSession(
  storage: SessionStorage,
  { id, source, from, until }: SavedSession,
  end?: SessionEnd,
): Promise<SessionRecording | undefined> {
  const slices = new TimeSlices(() => performance.now());
  const stored = await storage.chunks(id).catch(() => []);
  const chunks = stored.filter(({ number }) => number < (end?.next ?? Infinity));
  const texts = await unpackChunks(chunks, from, slices);
  if (end) texts.push({ number: end.next, text: end.unsaved, end: instant(until - from) });
  if (texts.every(({ text }) => text === "")) return undefined;

  const title = captureText.lastSession.recording(hostAndPort(source));
  const header = (start: number): string => headerLine({ source, start: Math.round(start), title });

  // A long session has dropped its oldest chunks on purpose, and then begins with the next.
  const first = (chunks[0]?.wall ?? from) <= from ? (chunks[0]?.number ?? 0) : -1;
  if (isWhole(texts, first, end?.next ?? chunks.at(-1)?.number ?? 0)) {
    return { title, text: header(from) + texts.map(({ text }) => text).join(""), isDamaged: false };
  }

  const lines = withGapsBetween(await readStretches(texts, first, slices));
  const begin = lines[0]?.at ?? 0;
  const write = createLineWriter("input", begin);

  // Readers skip all keyframes but the first, so those after a hole become frames.
  const rows = lines.map((line) =>
    write(line.at, holdsFrame(line) ? LINE.frame : line.kind, line.text),
  );
  return { title, text: header(from + begin) + rows.join(""), isDamaged: true };
}

function withGapsBetween(stretches: readonly (readonly RecordedLine[])[]): readonly RecordedLine[] {
  return stretches.flatMap((stretch, index) => {
    const last = stretches[index - 1]?.at(-1);
    const [next] = stretch;
    return last && next ? gapLines(last.at, next.at).concat(stretch) : stretch;
  });
}
