/**
 * The sample recordings of real pfsd daemons. They are bundled as scripts instead of being fetched,
 * so that a saved copy of the classroom has them too.
 */
import type { EntryId } from "../../core/stream/replicated-log/index.ts";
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

/** The write that the partition sample replays first. host-1 accepted it while it was cut off. */
export const LOST_ENTRY: EntryId = { index: 13, term: 1 };

export function isSample(session: Session | undefined, { text }: Sample): boolean {
  return session?.name.type === "recording" && session.name.title === text.source;
}
