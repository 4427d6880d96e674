/** The kinds of problem with a member's data, or the room for it. */
import { countOf, displayText } from "#viewer/core/base/index.ts";
import {
  asksOwnHost,
  step,
  etcdctl,
  statusOfOthers,
  onData,
  spaceLeft,
  storedIds,
} from "../commands.ts";
import type { KindOfProblem, Case } from "../finding.ts";

/**
 * A member has no space left for its data. `detail: "switched off"` means that the only sign is
 * that NATS switched JetStream off.
 */
export const DISK_FULL: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",
  repeats: true,
  etcdPage: "op-guide/maintenance/",

  words({ who, at, when, isFatal, whoLed, tense, probably, count, isLowerBound, detail }) {
    const least = isLowerBound ? "at least " : "";
    const again =
      count > 1 ? ` and ${least}${count === 2 ? "once" : `${count - 1} times`} after that,` : "";

    const what =
      isFatal === true
        ? `crashed ${at}${again && ","}${again}`
        : detail === "switched off"
          ? `switched JetStream off ${at}`
          : count === 1
            ? `couldn't write ${at}`
            : `${tense("hasn't been able to", "couldn't")} write ${when}`;

    const because = probably ? ", probably because" : " because";
    return {
      brief: `${who}'s disk is ${probably}full`,
      label: isFatal === true ? "crashed: disk full" : `disk ${probably}full`,
      sentence: `${whoLed} ${what}${because} its disk ${tense("is", "was")} full.`,
    };
  },
  next: spaceLeft,
};

/**
 * A member's data is damaged. `detail` is `differs` if the data is readable but differs from that
 * of the others, `entries` if its log lacks entries that it needs, or `snapshot` if a snapshot
 * can't be restored.
 */
export const CORRUPT: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",

  words({ who, at, detail, isFatal, tense, probably }) {
    if (detail === "snapshot") {
      return {
        brief: `${who} can't restore a snapshot`,
        label: "snapshot unusable",
        sentence:
          `${who} couldn't restore a snapshot ${at}: ` +
          `it may be damaged, or from another version.`,
      };
    }

    const state =
      detail === "differs"
        ? `${probably}${tense("differs", "differed")} from that of the others`
        : detail === "entries"
          ? `${tense("lacks", "lacked")} entries: it is damaged, or from a newer version`
          : `${tense("is", "was")} ${probably}damaged`;

    const word = detail === "entries" ? "unusable" : "damaged";
    return {
      brief: `${who}'s data is ${probably}${word}`,
      label: isFatal === true ? `crashed: data ${word}` : `data ${probably}${word}`,
      sentence:
        isFatal === true
          ? `${who} crashed ${at} because its data ${state}.`
          : `${who}'s data ${state}${at && `, as was found ${at}`}.`,
    };
  },
  next(found) {
    const { detail, isFatal, setup } = found;
    const hashes = etcdctl(found, "endpoint hashkv -w table", setup.members);
    if (detail === "differs" && isFatal !== true && hashes !== undefined) {
      return step("Compare the members' hashes at equal revisions.", hashes);
    }

    const upgrade =
      detail === "snapshot" || detail === "entries"
        ? "If its version has just changed, read the upgrade notes first. "
        : "";

    const check = "See that the other members work, and keep a copy of the files.";
    const where = asksOwnHost(setup) ? " Run this on another member." : "";
    return step(upgrade + check + where, statusOfOthers(found));
  },
};

function lossText({ who, at, probably, isFatal, often, detail }: Case): string {
  if (detail === "unformatted") {
    return `${who} found no data ${at}: its storage was emptied, or never formatted.`;
  }

  if (detail === "reformatted") {
    return `${who}'s directory id differs from the listed one: it was probably formatted anew.`;
  }

  if (detail === "mixed") return `${who}'s own files disagree on the cluster's id.`;
  // Say when the loss showed, not when it happened: the log line may come much later.
  const shows = at && `; that shows ${at}`;
  if (detail === "running") return `files of ${who} ${probably}vanished while it ran${shows}.`;

  const then = isFatal === true ? `, and crashed ${often}` : shows;
  return `${who} ${probably}lost some or all of its data${then}.`;
}

/** Such as “went back from term 7 at 09:00:00 to term 6 at 09:40:00, after a restart”. */
function dropText(
  { before, after, group, groups }: NonNullable<Case["termDrop"]>,
  { setup }: Case,
): string {
  const [from, to] = [before, after].map(({ term, at }) => `term ${term} at ${setup.time(at)}`);
  const more = groups > 1 ? `, and likewise in ${countOf(groups - 1, "more group")}` : "";
  const where = group === undefined ? "" : ` in "${displayText(group, 100)}"`;
  return `went back from ${from} to ${to}${where}${more}`;
}

/**
 * A member has lost entries that the others know it had. `detail` may say more:
 * - `running`: its files vanished while it ran.
 * - `unformatted`: it may never have had any data.
 * - `reformatted`: its storage has a new id.
 * - `mixed`: two parts of its storage have different ids.
 * - `term`: only its `termDrop` shows the loss.
 */
export const LOST_DATA: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",

  words(found) {
    const { who, probably, isFatal, detail, termDrop, tense } = found;
    const drop = termDrop && dropText(termDrop, found);
    const risk = tense("may vote", "could have voted");
    const sentence =
      detail === "term"
        ? `${who} ${drop}: it ${probably}lost stored data across a restart, and ${risk} twice in a term.`
        : lossText(found) + (drop ? ` It ${drop}.` : "");
    if (detail === "unformatted") {
      return { brief: `${who} has no data`, label: "no data", sentence };
    }
    const label = `${isFatal === true ? "crashed: " : ""}data ${probably}lost`;
    const data = detail === "term" ? "stored data" : "its data";
    return { brief: `${who} has ${probably}lost ${data}`, label, sentence };
  },
  next(found) {
    const { who, detail } = found;
    if (detail === "reformatted") {
      return step(`On ${who}, compare directory.id with the id in that line.`, storedIds(found));
    }

    const check =
      detail === "term"
        ? "see if an older copy of the data was put back, or the disk loses writes. If so"
        : "see if the data volume is mounted. If the data is gone";
    return step(`On ${who}, ${check}, the member has to be replaced.`, onData("findmnt -T", found));
  },
};
