/**
 * A member lacks entries that the others know it to have. `detail`: `running` if it lost its
 * files while it ran, `unformatted` if it may never have had any, `reformatted` if its storage
 * has a new id, `mixed` if two parts of it have different ones.
 */
import { path, step, storedIds } from "../../commands.ts";
import type { Case, KindOfProblem } from "../../finding.ts";

function sentenceOf({ who, at, probably, isFatal, count, detail }: Case): string {
  if (detail === "unformatted")
    return `${who} found no data ${at}: its storage was emptied, or never formatted.`;
  if (detail === "reformatted")
    return `${who}'s directory id differs from the listed one: it was probably formatted anew.`;
  if (detail === "mixed")
    return `${who}'s own files disagree on the cluster's id: some were probably wiped or replaced.`;
  // The line that shows it may come long after the loss.
  const shows = at && `; that shows ${at}`;
  if (detail === "running") return `files of ${who} ${probably}vanished while it ran${shows}.`;
  const times = count > 1 ? ` ${count} times${at && ", first"}` : "";
  const then = isFatal === true ? `, and crashed${times} ${at}` : shows;
  return `${who} ${probably}lost some or all of its data${then}.`;
}

export const LOST_DATA: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",

  words(found) {
    const { who, probably, isFatal, detail } = found;
    const sentence = sentenceOf(found);
    if (detail === "unformatted")
      return { brief: `${who} has no data`, label: "no data", sentence };
    const label = `${isFatal === true ? "crashed: " : ""}data ${probably}lost`;
    return { brief: `${who} has ${probably}lost its data`, label, sentence };
  },
  next: (found) =>
    found.detail === "reformatted"
      ? step(`On ${found.who}, compare directory.id with the id in that line.`, storedIds(found))
      : step(
          `On ${found.who}, see if the data volume is mounted. If the data is gone, the ` +
            "member has to be replaced.",
          `findmnt -T ${path(found.settings.dataDir, "DATA")}`,
        ),
};
