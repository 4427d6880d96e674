/**
 * A member's data is damaged. `detail: "differs"`: it can be read, but differs from that of the
 * others; `entries`: its log lacks entries that it needs; `snapshot`: one can't be restored.
 */
import { etcdctl, status, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const CORRUPT: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",

  words({ who, at, detail, isFatal, tense, probably }) {
    if (detail === "snapshot")
      return {
        brief: `${who} can't restore a snapshot`,
        label: "snapshot unusable",
        sentence:
          `${who} couldn't restore a snapshot ${at}: ` +
          `it may be damaged, or from another version.`,
      };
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
    if (detail === "differs" && isFatal !== true && hashes !== undefined)
      return step("Compare the members' hashes at equal revisions.", hashes);
    const upgrade =
      detail === "snapshot" || detail === "entries"
        ? "If its version has just changed, read the upgrade notes first. "
        : "";
    const check = "See that the other members work, and keep a copy of the files.";
    return step(upgrade + check, status(found));
  },
};
