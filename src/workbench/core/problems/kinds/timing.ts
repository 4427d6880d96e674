/** The kinds of problem in which a member works, but is slow, late or out of step. */
import { countOf, plural } from "#viewer/core/base/index.ts";
import { metric, step } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

const SLOW = new Map<string | undefined, string>([
  ["read", "reads"],
  ["any", "requests"],
]);

/**
 * A member's disk is slow, and `forMs` is its longest write. If no log line measures the disk,
 * `detail` names what was late instead, such as `heartbeat`. It is a key of `SLOW` if only answers
 * to clients were late.
 */
export const SLOW_DISK: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "named",
  repeats: true,
  etcdPage: "tuning/#disk",

  words({ who, when, tense, probably, been, count, span, detail }) {
    const slow = SLOW.get(detail);
    if (slow !== undefined) {
      return {
        brief: `${slow} on ${who} are slow`,
        label: `slow ${slow}`,
        sentence:
          `${slow} on ${who} ${tense("have been", "were")} slow ${when}. A slow disk is the ` +
          `usual cause; a slow network or a lost majority looks the same.`,
      };
    }

    if (detail === "heartbeat") {
      return {
        brief: `${who} sends heartbeats late`,
        label: "late heartbeats",
        sentence:
          `${who} ${tense("has ", "")}sent ${countOf(count, detail)} late ${when}. No line says ` +
          `why: a slow disk or a busy processor can do that.`,
      };
    }

    const longest = span && `, ${count > 1 ? "the longest " : ""}${span}`;
    const signs =
      detail === undefined
        ? `${countOf(count, "write")} took too long${longest}`
        : `${countOf(count, detail)} ${plural(count, "was", "were")} late`;

    const unsure = detail === undefined ? "" : " A busy processor looks the same.";
    return {
      brief: `${who}'s disk is ${probably}slow`,
      label: `${probably}slow disk`,
      sentence: `${who}'s disk ${been} slow ${when}: ${signs}.${unsure}`,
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
    ),
};

/**
 * A member has more work than it can do. `forMs` is the longest time for which it didn't answer.
 * `detail: "drops"` means that it drops messages because a queue is full.
 */
export const OVERLOADED: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "named",
  repeats: true,

  words({ who, when, tense, been, probably, span, detail }) {
    const queued =
      detail === "drops"
        ? "it dropped messages because a queue was full"
        : `entries ${tense("arrive", "arrived")} faster than it ${tense("stores", "stored")} them`;

    const sign = span === "" ? queued : `it was too busy to answer for up to ${span}`;
    return {
      brief: `${who} is ${probably}overloaded`,
      label: `${probably}overloaded`,
      sentence: `${who} ${been} overloaded ${when}: ${sign}.`,
    };
  },
  next: ({ who }) =>
    step(
      `On ${who}, look at the load. A pause longer than the election timeout costs the lead.`,
      "top -b -n 1",
    ),
};

const ALIKE = "A slow link, an overloaded member and a stopped one look the same.";

/**
 * Messages to a member arrive late. With `detail: "unanswered"`, the source says only that replies
 * are overdue. With `dropped`, it says only that messages pile up at their sender.
 */
export const SLOW_NETWORK: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "named",
  repeats: true,
  etcdPage: "tuning/#network",

  words({ who, them, when, tense, been, probably, detail }) {
    if (detail === "unanswered") {
      return {
        brief: `${who} doesn't answer in time`,
        label: "no answer in time",
        sentence:
          `${them} ${tense("has ", "")}waited too long for answers ` +
          `from ${who} ${when}. ${ALIKE}`,
      };
    }

    if (detail === "dropped") {
      return {
        brief: `messages to ${who} pile up`,
        label: "messages to it pile up",
        sentence:
          `${them} ${tense("has ", "")}dropped messages to ${who} ${when}, because its send ` +
          `buffer was full. ${ALIKE}`,
      };
    }

    const link = `the link ${them === "" ? "" : `from ${them} `}to ${who}`;
    return {
      brief: `${link} is ${probably}slow`,
      label: `${probably}slow link`,
      sentence: `${link} ${been} slow ${when}. An overloaded member looks the same.`,
    };
  },
  next(found) {
    const { who, members, others, detail, setup } = found;
    const asked = others?.filter((uuid) => !setup.isOut?.(uuid));
    const check =
      detail !== "unanswered" && detail !== "dropped"
        ? `Look at the round trips to ${who}, and at its load.`
        : members.length === 0
          ? "See that all members are running. Look at the round trips to them, and at their load."
          : `See that ${who} is running. Look at the round trips to it, and at its load.`;
    return step(check, metric(found, "peer_round_trip", asked));
  },
};

/** Two members' clocks differ by `forMs`. That never causes an election. */
export const CLOCK_DRIFT: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "odd end",

  words({ who, them, others = [], span, tense }) {
    const peers = others.length > 1 ? `${others.length} others` : them || "another member";
    const clocks = `the clocks of ${who} and ${peers}`;
    return {
      brief: `${clocks} differ`,
      label: "clock differs",
      sentence: `${clocks} ${tense("differ", "differed")}${span && ` by ${span}`}.`,
    };
  },
  next: ({ who, them }) =>
    step(`On ${who} and ${them || "the others"}, see if the clock is synchronised.`, "timedatectl"),
};
