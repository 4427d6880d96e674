/**
 * The chapters of the recorded lecture. What “we” do is not in the stream. It is from the operator's
 * schedule, `tests/fixtures/lectures/pfsd-lecture-truth.txt.gz`.
 */
import type { EntryId } from "../../core/stream/replicated-log/index.ts";

export type Slide = readonly [headline: string, explanation?: string];

export interface Chapter {
  readonly title: string;
  /** The time of day, in UTC, just before the operator acts. The first slides show the cluster then. */
  readonly time: string;
  readonly before: readonly Slide[];
  /** A write, or the first election or return after `time`. */
  readonly replay: EntryId | "election" | "return";
  readonly after?: readonly Slide[];
}

export const CHAPTERS: readonly Chapter[] = [
  {
    title: "A write",
    time: "18:07:03",
    before: [
      ["This is a recording of five real pfsd daemons.", "Click, or press →."],
      ["We make a folder", "in the file system that they share."],
    ],
    replay: { index: 10, term: 1 },
  },
  {
    title: "A crash",
    time: "18:07:37",
    before: [["We kill the leader."]],
    replay: "election",
  },
  {
    title: "A cut",
    time: "18:09:09",
    before: [["host-1 is back.", "We cut off the leader, and write on both sides."]],
    replay: { index: 11, term: 3 },
  },
  {
    title: "A restart",
    time: "18:12:28",
    before: [["We restart a follower that missed a write."]],
    replay: "return",
  },
  {
    title: "A thaw",
    time: "18:15:08",
    before: [["We thaw host-4, a frozen leader.", "The others have replaced it."]],
    replay: "return",
  },
  {
    title: "No majority",
    time: "18:16:40",
    before: [["We kill three followers, and write.", "Later we restart them."]],
    replay: { index: 13, term: 11 },
    after: [["Its mkdir had failed after 20 s.", "A failed write may still commit."]],
  },
  {
    title: "Looking back",
    time: "18:18:47",
    before: [["Look back:", "how did host-4 catch up after its restart?"]],
    replay: "return",
  },
];

export const LAST_SLIDE: Slide = ["That is the end of the recorded lecture."];
