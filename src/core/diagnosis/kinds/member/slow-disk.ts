/**
 * A member's disk is slow. `forMs`: its longest write. `detail`: what was late instead, if no line
 * measures the disk; a key of `SLOW` if only answers to clients were.
 */
import { countOf, duration, plural } from "../../../base/index.ts";
import { formatDuration } from "../../../stream/analysis/index.ts";
import { etcdPage, metric, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

const SLOW = new Map<string | undefined, string>([
  ["read", "reads"],
  ["any", "requests"],
]);

export const SLOW_DISK: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "named",
  repeats: true,

  words({ who, when, tense, probably, count, forMs, detail }) {
    const slow = SLOW.get(detail);
    if (slow !== undefined)
      return {
        brief: `${slow} on ${who} are slow`,
        label: `slow ${slow}`,
        sentence:
          `${slow} on ${who} ${tense("have been", "were")} slow ${when}. A slow disk is the ` +
          `usual cause; a slow network or a lost majority looks the same.`,
      };
    if (detail === "heartbeat")
      return {
        brief: `${who} sends heartbeats late`,
        label: "late heartbeats",
        sentence:
          `${who} ${tense("has ", "")}sent ${countOf(count, detail)} late ${when}. No line says ` +
          `why: a slow disk or a busy processor can do that.`,
      };
    const longest =
      forMs === undefined
        ? ""
        : `, ${count > 1 ? "the longest " : ""}${formatDuration(duration(forMs))}`;
    const signs =
      detail === undefined
        ? `${countOf(count, "write")} took too long${longest}`
        : `${countOf(count, detail)} ${plural(count, "was", "were")} late`;
    const unsure = detail === undefined ? "" : " A busy processor looks the same.";
    return {
      brief: `${who}'s disk is ${probably}slow`,
      label: `${probably}slow disk`,
      sentence:
        `${who}'s disk ${tense(`has ${probably}been `, `was ${probably}`)}slow ` +
        `${when}: ${signs}.${unsure}`,
    };
  },
  next: (found) =>
    step(
      SLOW.has(found.detail)
        ? "See that a majority of the members runs, and how long their disk writes take."
        : `On ${found.who}, look at how long disk writes take, and at what else was using the ` +
            `disk ${found.at}.`,
      found.setup.program === "etcd" && !found.members.some((uuid) => found.setup.isOut?.(uuid))
        ? metric(found, "wal_fsync_duration", found.members)
        : "iostat -x 1 5",
      etcdPage(found, "tuning/#disk"),
    ),
};
