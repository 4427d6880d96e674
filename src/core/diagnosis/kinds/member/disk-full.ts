/** A member has no space left for its data. `detail: "switched off"`: only that is known of it. */
import { etcdPage, path, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const DISK_FULL: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",
  repeats: true,

  words({ who, at, when, isFatal, wasLeader, tense, probably, count, detail }) {
    const again =
      count > 1 ? ` and ${count === 2 ? "once" : `${count - 1} times`} after that,` : "";
    const what =
      isFatal === true
        ? `crashed ${at}${again && ","}${again}`
        : detail === "switched off"
          ? `switched JetStream off ${at}`
          : count === 1
            ? `couldn't write ${at}`
            : `${tense("hasn't been able to", "couldn't")} write ${when}`;
    return {
      brief: `${who}'s disk is ${probably}full`,
      label: isFatal === true ? "crashed: disk full" : `disk ${probably}full`,
      sentence:
        `${who}${wasLeader === true ? ", the leader," : ""} ` +
        `${what}${probably === "" ? " " : ", probably "}because its disk ` +
        `${tense("is", "was")} full.`,
    };
  },
  next: (found) =>
    step(
      `On ${found.who}, see how much space is left.`,
      `df -h ${path(found.settings.dataDir, "DATA")}`,
      etcdPage(found, "op-guide/maintenance/"),
    ),
};
