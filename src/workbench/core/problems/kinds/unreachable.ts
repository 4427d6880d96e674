/**
 * The problem that a member does not answer, and nothing says why. `detail` says what was seen:
 * - A key of `FAULTS`: how connections to the member fail.
 * - `stopped`: its log ends too. `shutdown`: it was told to stop.
 * - `down`, `frozen`, `cut off`: the source says just that.
 * - `disrupts`, `higher term`: only its elections, or its term, show that it lost the leader.
 * - `everybody`: it lost all `others` at once, and only its own log tells of that.
 * - `unanswered`: only the bridge is known to miss it. `all`: no member answers the bridge.
 * - `no reports`, `no messages`: in a live stream, its reports or its messages have stopped.
 * - `no replies`: it doesn't answer the leader, which is in `others`.
 * - `reported`: only the exporter in `others` says that it is unreachable.
 * - `listed`: the same, where that exporter is a follower's, whose word may be out of date.
 *
 * A finding with `sides` is a partition, and one with `times` is a cut that keeps coming back.
 * Several `members` without either were lost together by one other member, and may never have run.
 */
import {
  countOf,
  displayText,
  duration,
  formatWholeSeconds,
  groupBy,
  listOf,
  plural,
} from "#viewer/core/base/index.ts";
import type { Case, Complaints, KindOfProblem, ProblemWords, Setup } from "../finding.ts";
import { GONE_MS, chooseUnreachableStep } from "./unreachable-step.ts";

/** Completes “connections to it …” for each way in which they can fail. */
const FAULTS = new Map<string | undefined, readonly [lasts: string, ended: string]>([
  ["refused", ["are refused", "were refused"]],
  ["timed out", ["time out", "timed out"]],
  ["no route", ["find no route", "found no route"]],
  [
    "unknown host",
    ["fail because the name doesn't resolve", "failed because the name didn't resolve"],
  ],
  ["closed", ["get closed", "were closed"]],
  [
    "turned away",
    ["are turned away in the TLS handshake", "were turned away in the TLS handshake"],
  ],
  [
    "no gossip",
    [
      "may go astray, since it isn't in the gossip pool",
      "may have gone astray, since it wasn't in the gossip pool",
    ],
  ],
]);

/** A server that is told to stop usually exits within this time. */
const EXITED_MS = 5_000;
/** A server that still runs this long after it was told to stop may be hanging. */
const HUNG_MS = 60_000;
const HOUR_MS = 3_600_000;

export const UNREACHABLE: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  mayBeEffect: true,
  etcdPage: "op-guide/failures/",

  words: (found) =>
    partitionWords(found) ??
    repeatWords(found) ??
    indirectWords(found) ??
    conditionWords(found) ??
    connectionWords(found),
  next: chooseUnreachableStep,
};

/** Names the members of one side of a partition, or only the first three of a large side. */
function sideText(side: readonly string[], { setup }: Case): string {
  const names = side.map(setup.nameOf);
  return listOf(names.length > 5 ? [...names.slice(0, 3), `${names.length - 3} more`] : names);
}

function partitionWords(found: Case): ProblemWords | undefined {
  const { sides, members, when, tense, probably, detail } = found;
  if (sides === undefined) return undefined;

  const names = sides.slice(0, 5).map((side) => sideText(side, found));
  const fault = FAULTS.get(detail);
  const how = fault === undefined ? "" : `: connections between them ${tense(...fault)}`;
  const count = sides.length > 2 ? 1 : members.length;
  const listed = `${names.join("; ")}${sides.length > names.length ? "; …" : ""}`;

  const [who, what] =
    sides.length > 2
      ? ["the cluster", `split into ${sides.length} sides (${listed})`]
      : [names[0], `cut off from ${names[1]}`];

  const was = tense(
    `${plural(count, "has", "have")} ${probably}been `,
    `${plural(count, "was", "were")} ${probably}`,
  );

  return {
    brief: `${who} ${plural(count, "is", "are")} ${probably}${what}`,
    label: `${probably}cut off`,
    sentence: `${who} ${was}${what} ${when}${how}.`,
  };
}

function repeatWords({ times, count, who, members, setup }: Case): ProblemWords | undefined {
  if (times === undefined) return undefined;
  const shown = times.slice(-6);

  const lists = [...groupBy(shown, ({ member }) => member)].map(([member, own]) => {
    const spans = own.map(({ from, until }) => `${setup.time(from)} to ${setup.time(until)}`);
    return `${members.length > 1 ? `${setup.nameOf(member)} ` : ""}${spans.join(", ")}`;
  });

  const latest = shown.length < times.length ? ", most recently" : "";
  return {
    brief: `${who} ${plural(members.length, "keeps", "keep")} losing contact`,
    label: "keeps losing contact",
    sentence:
      `${who} ${plural(members.length, "was", "were")} probably cut off from the others ` +
      `${count} times${latest}: ${lists.join("; ")}.`,
  };
}

/** A sentence on why a member may not answer the leader. Empty if there is nothing to guess. */
function silenceReason({ formerAddress, lastSigns, from, setup }: Case): string {
  if (setup.knowsCuts) return "";
  if (formerAddress !== undefined) return " The leader may not know its new address yet.";

  const ran = lastSigns?.find((sign) => sign.at > from + 1_000);
  if (ran === undefined) return " It may be frozen or down, or the two can't reach each other.";
  return ` It was still running at ${setup.time(ran.at)}, so the two probably can't reach each other.`;
}

/** Words the cases in which no connection is known to fail. Returns undefined for all others. */
function indirectWords(found: Case): ProblemWords | undefined {
  const { who, them, when, at, tense, detail, count } = found;
  if (found.isBooting && FAULTS.has(detail)) {
    const label = "still reported down";
    const sentence = `${found.whoLed} was lost ${at}. It is connected again, but no line says that its server is up.`;
    return { brief: `${who} is ${label}`, label, sentence };
  }

  if (found.isBooting) {
    const label = "may still be starting";
    const how = detail === "shutdown" ? "was shut down" : "probably stopped";
    const sentence = `${found.whoLed} ${how} ${at}. It is connected again, but ${label}.`;
    return { brief: `${who} ${label}`, label, sentence };
  }

  if (detail === "higher term") {
    const sentence = `${who} answered ${them} with a higher term ${at}, which makes a leader step down.`;
    return { brief: `${who} has a higher term`, label: "higher term", sentence };
  }

  if (detail === "disrupts") {
    const [has, time] = count > 1 ? [tense("has ", ""), when] : ["", at.replace(" or earlier", "")];
    const sentence =
      `${who} ${has}asked for votes ${time}, ` +
      `although ${them || "others"} had a leader. It probably wasn't hearing from the leader.`;
    return { brief: `${who} has probably lost the leader`, label: "probably cut off", sentence };
  }

  if (detail === "everybody") {
    const sentence =
      `${who} ${tense("has ", "")}had no answer in time from ${them} ${when}. ` +
      `Unless they failed together, the fault is its own.`;
    return { brief: `${who} has lost all its peers`, label: "lost all its peers", sentence };
  }

  if (detail === "listed") {
    const label = "listed as inactive";
    const unsure = tense(
      " A follower may never try that peer again, so this may be out of date.",
      "",
    );

    return {
      brief: `${who} is ${label}`,
      label,
      sentence: `${them} ${tense("has ", "")}listed ${who} as inactive ${when}.${unsure}`,
    };
  }

  if (detail === "all") {
    const unsure = tense(" The cluster may be down, or Raftglass may be cut off from it.", "");
    const sentence = `No member ${tense("has answered", "answered")} ${when}.${unsure}`;
    return { brief: "no member answers", title: "No member answers", label: "no answer", sentence };
  }

  if (detail === "no reports" || detail === "no messages") {
    const label = detail === "no messages" ? "silent" : "unreachable";
    const from = them === "" || label === "silent" ? "" : ` from ${them}`;
    const unsure = tense(" It may be frozen, down or cut off.", "");
    const sentence = `${found.whoLed} ${found.been} ${label}${from} ${when}.${unsure}`;
    return { brief: `${who} is ${label}`, label, sentence };
  }

  if (found.isUnreached) {
    const leader = tense(`the leader, ${them}, has`, `${them}, then the leader,`);
    const why = found.formerAddress === undefined ? "" : tense(silenceReason(found), "");
    return {
      brief: `no heartbeat reaches ${who}`,
      label: "no heartbeat reaches it",
      sentence: `${who} ${tense("is", "was")} running, but no heartbeat from ${leader} reached it ${when}.${why}`,
    };
  }

  if (detail === "no replies") {
    const label = "not answering the leader";
    const unsure = tense(silenceReason(found), "");
    const whom = tense(
      `hasn't answered the leader, ${them},`,
      `didn't answer ${them}, then the leader,`,
    );
    return { brief: `${who} is ${label}`, label, sentence: `${who} ${whom} ${when}.${unsure}` };
  }

  if (detail !== "unanswered") return undefined;
  const unsure = tense(" It may be down, or Raftglass may be cut off from it.", "");
  const sentence = `${who} ${tense("hasn't answered", "didn't answer")} ${when}.${unsure}`;
  return { brief: `${who} doesn't answer`, label: "no answer", sentence };
}

/** Words the cases in which the member's condition is known. Returns undefined for all others. */
function conditionWords(found: Case): ProblemWords | undefined {
  const { who, whoLed, them, been, when, tense, detail } = found;
  if (detail === "shutdown") return shutdownWords(found);
  if (detail === "stopped") return stoppedWords(found);

  if (detail === "cut off" && them !== "") {
    return {
      brief: `${who} is cut off from ${them}`,
      label: "cut off",
      sentence: `${whoLed} ${been} unable to reach ${them} ${when}.`,
    };
  }

  if (detail !== "down" && detail !== "frozen" && detail !== "cut off") return undefined;
  const runs = detail === "cut off" ? "running but " : "";
  const sentence = `${whoLed} ${tense("has been", "was")} ${runs}${detail} ${when}.`;
  return { brief: `${who} is ${detail}`, label: detail, sentence };
}

/** Words a member that was told to stop, by how long it still showed signs of life. */
function shutdownWords(found: Case): ProblemWords {
  const { who, whoLed, at, from, lastSigns = [], setup } = found;
  const late = lastSigns.find((sign) => sign.at > from + HUNG_MS);
  if (late !== undefined) {
    return {
      brief: `${who} was told to stop`,
      label: "told to stop",
      sentence:
        `${whoLed} was told to stop ${at}, but ran at ${setup.time(late.at)}: ` +
        `it hangs, or its next start is not in these lines.`,
    };
  }

  if (found.isLeaving) {
    const sentence = `${whoLed} began to leave ${at}.${endText(found)}`;
    return { brief: `${who} began to leave`, label: "leaving", sentence };
  }

  const ranOn = lastSigns.some((sign) => sign.at > from + EXITED_MS);
  return {
    brief: `${who} was shut down`,
    label: "shut down",
    sentence: `${whoLed} ${ranOn ? "began to shut" : "was shut"} down ${at}.${endText(found)}`,
  };
}

/** Words a member whose log ends without a shutdown. */
function stoppedWords(found: Case): ProblemWords {
  const { who, whoLed, at, tense } = found;
  const signs = tense(`its log ends${secondSignText(found)}`, "its log broke off");
  const sentence = `${whoLed} probably stopped ${at}: ${signs}.${endText(found)}`;
  return { brief: `${who} is probably down`, label: "probably down", sentence };
}

/** A clause on what suggests a stop besides the end of the log. Empty if nothing does. */
function secondSignText(found: Case): string {
  const { them, links = [], evidence, wasLeader } = found;
  if (links.some(({ fault }) => fault === "refused")) return ", and it refuses connections";

  const isMissed = them !== "" || evidence.length > 0 || wasLeader === true;
  return isMissed ? `, and ${informantText(found)} lost it` : "";
}

/** Names the members that reported the loss. Only those whose logs were read can have done so. */
function informantText({ others = [], setup }: Case): string {
  const names = others.filter((name) => !setup.lacksLog(name)).map(setup.nameOf);
  if (names.length === 0) return "another member has";
  return `${listOf(names)} ${names.length === 1 ? "has" : "have"}`;
}

/** A sentence on how the absence ended: “It was back at 09:14:52.” Empty while it lasts. */
function endText({ until, ended, hasLeft, setup }: Case): string {
  if (until === undefined) return "";
  const what = hasLeft === true ? "It was dropped from the member list" : "It was back";
  return ` ${what} ${ended === undefined ? "at" : "by"} ${setup.time(until)}.`;
}

/** Words the general case: others can't reach the member, and its condition is unknown. */
function connectionWords(found: Case): ProblemWords {
  const { who, whoLed, them, been, when, probably, members, others, effect } = found;
  const { complaints, until, setup } = found;
  const isPlural = members.length > 1;
  const were = isPlural ? been.replace("has", "have").replace("was", "were") : been;

  // Say from whom it is unreachable if only some members have lost it.
  const isLostBySome = effect === "risk" || others?.length === 1;
  const from = isLostBySome && them !== "" ? ` from ${them}` : "";
  const label = `${probably}unreachable`;
  const lines = complaints && complaintsText(complaints, setup);
  const isRepeated = complaints !== undefined && complaints.count > 1;
  const rest =
    lines !== undefined && until !== undefined
      ? `: ${lines}, and maybe for longer.${contactText(found)}`
      : ` ${when}${faultText(found)}.${isRepeated ? ` The logs have ${lines}.` : ""}`;

  return {
    brief: `${who} ${isPlural ? "are" : "is"} ${label}${effect === "risk" ? from : ""}`,
    label,
    sentence: `${whoLed} ${were} unreachable${from}${rest}${absenceText(found)}`,
  };
}

const COMPLAINT_NOUNS = new Map<string | undefined, string>([
  ["timed out", "timeout"],
  ["refused", "refused connection"],
]);

/** Such as “3 timeouts from 10:20:31 to 10:20:40”. */
export function complaintsText(
  { count, from, until, fault }: Complaints,
  { time, isUndated }: Pick<Setup, "time" | "isUndated">,
): string {
  const lines = countOf(count, COMPLAINT_NOUNS.get(fault) ?? "failed call");
  if (isUndated) return lines;
  return `${lines} ${time(from) === time(until) ? "at" : `from ${time(from)} to`} ${time(until)}`;
}

/** A sentence on what followed the last complaint. Empty if a start or a removal says more. */
function contactText({ ended, startedAt, hasLeft, setup }: Case): string {
  if (ended?.latest === Infinity) return " No later contact was recognised.";
  if (ended === undefined || startedAt !== undefined || hasLeft || setup.isUndated) return "";
  return ` It was back by ${setup.time(ended.latest)}.`;
}

/** A clause on how connections fail, such as “: connections to 10.0.0.3:2380 are refused”. */
function faultText({ who, members, address, detail, probably, tense }: Case): string {
  // Say nothing about connections if the evidence is only missed heartbeats or a reported state.
  if (detail === "reported" || (probably !== "" && !FAULTS.has(detail))) return "";

  const [lasts, ended] = FAULTS.get(detail) ?? ["fail", "failed"];
  const one = address === undefined || address === who ? "it" : displayText(address, 100);
  return `: connections to ${members.length > 1 ? "them" : one} ${tense(lasts, ended)}`;
}

/** What else the logs say of an absence: that a start ended it, or how long it has lasted. */
function absenceText({ startedAt, forMs = 0, setup }: Case): string {
  if (startedAt !== undefined && !setup.isUndated) {
    return ` It started at ${setup.time(startedAt)}.`;
  }
  const span =
    forMs < GONE_MS ? formatWholeSeconds(duration(forMs)) : `${Math.floor(forMs / HOUR_MS)} hours`;
  return span && ` The leader has had no answer from it for ${span} or more.`;
}
