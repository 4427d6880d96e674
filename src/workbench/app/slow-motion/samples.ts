/**
 * The sample recordings of real pfsd daemons. They are bundled as scripts instead of being fetched,
 * so that a saved copy of the classroom has them too.
 */
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";
import { SAMPLE_ELECTION, SAMPLE_PARTITION, type readAddress } from "../browser/index.ts";
import type { Session } from "../store/index.ts";
import { slowMotionText } from "./slow-motion.text.ts";

export interface Sample {
  readonly text: typeof slowMotionText.sample;
  readonly load: () => Promise<{ default: string }>;
}

export const ELECTION_SAMPLE: Sample = {
  text: slowMotionText.sample,
  load: () => import("./pfsd-election.ndjson?raw"),
};

export const PARTITION_SAMPLE: Sample = {
  text: slowMotionText.partition,
  load: () => import("./pfsd-partition.ndjson?raw"),
};

export const LECTURE_SAMPLE: Sample = {
  text: slowMotionText.lecture,
  load: async () => (await import("./pfsd-lecture.ts")).unpackLecture(),
};

/** The value of `?sample=` that opens the lecture. */
export const LECTURE_NAME = "lecture";

/** A page in one file holds the lecture only if it is a classroom file. */
export function hasLecture(): boolean {
  const holds = (name: string) => document.querySelector(`script[data-file*="${name}"]`) !== null;
  return holds("pfsd-lecture") || !holds("index");
}

export function linkedSample(address: ReturnType<typeof readAddress>): Sample | undefined {
  if (address.election === SAMPLE_ELECTION) return ELECTION_SAMPLE;
  if (address.sample === SAMPLE_PARTITION) return PARTITION_SAMPLE;
  return address.sample === LECTURE_NAME ? LECTURE_SAMPLE : undefined;
}

/** The write that the partition sample replays first. host-1 accepted it while it was cut off. */
export const LOST_ENTRY: EntryId = { index: 13, term: 1 };

export function isSample(session: Session | undefined, { text }: Sample): boolean {
  return session?.name.type === "recording" && session.name.title === text.source;
}

export function isLecture(session: Session | undefined): boolean {
  return isSample(session, LECTURE_SAMPLE) && hasLecture();
}
