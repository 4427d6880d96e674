/**
 * The problem that too few voters are left to elect a leader or to commit. `others` are the members
 * that still run, `count` is the number of failed elections, and `amount` the number of terms since
 * the last entry. `detail` says what the source shows:
 * - `votes`, `refused`: `others` ask for votes, and nobody wins or they are refused.
 * - `stepped down`, `stalls`, `no leader`: they stepped down, time out, or know no leader.
 * - `behind`: a voter lags.
 * - `unanswered`: a leader gets too few replies.
 * - `out of reach`: an exporter hears too few members. `out of sight`: the same, and it doesn't lead.
 * - Any other text is a whole sentence, and is shown as it is.
 */
import { countOf, displayText, listOf, plural } from "#viewer/core/base/index.ts";
import { majorityOf } from "#viewer/core/cluster/index.ts";
import type { NextStep } from "#viewer/core/protocol/index.ts";
import { riskyStep, status, statusOfOthers, step, replicaList } from "../commands.ts";
import type { Case, KindOfProblem, AffectedGroups, ProblemWords } from "../finding.ts";

/** The most groups that a sentence names. */
const NAMED = 3;
const isAsking = (detail?: string): boolean => detail === "votes" || detail === "refused";
/** The details that say that `others` run, but get too few answers. */
const UNANSWERED = new Set([
  "votes",
  "no leader",
  "stepped down",
  "stalls",
  "unanswered",
  "out of reach",
  "out of sight",
]);

export const NO_MAJORITY: KindOfProblem = {
  effect: "no-leader",
  ends: "said",

  words(found) {
    if (found.groups !== undefined) return groupWords(found, found.groups);
    if (found.witness !== undefined) return witnessWords(found, found.witness);
    return found.detail === "out of sight" ? minorityViewWords(found) : outageWords(found);
  },
  next(found) {
    if (found.groups !== undefined) return groupStep(found, found.groups);
    if (found.until !== undefined) return step("See that all members are back.", status(found));
    if (found.detail === "refused") return step("Compare the members' logs.", status(found));

    if (found.lostLeader !== undefined && found.count <= 1) {
      return step(`See if ${found.setup.nameOf(found.lostLeader)} still runs.`, status(found));
    }

    const reach =
      `See that the other members run, and that ${found.them} can reach their peer ports at the ` +
      `addresses in the member list.`;
    const back = "Ask each member for its state. If some are down, bring them back.";
    const isUnanswered = found.them !== "" && UNANSWERED.has(found.detail ?? "");
    const [check, who] = isUnanswered ? [reach, "members"] : [back, "they"];

    // If only the complaining member's address is known, asking it would check nobody else.
    const { setup, others = [] } = found;
    const addressed = setup.members.filter((uuid) => setup.settingsOf(uuid).clientUrl);
    const isAlone = isUnanswered && addressed.length === 1 && addressed[0] === others[0];
    const command = isAlone ? statusOfOthers(found, others) : status(found);

    return riskyStep(found, check, `If ${who} are gone for good`, command);
  },
};

/** Words the view of an exporter that doesn't lead. The members out of its sight may be fine. */
function minorityViewWords(found: Case): ProblemWords {
  const { them, tense, when } = found;
  const brief = `${them} reaches only a minority`;
  const reached = tense(brief, `${them} reached only a minority ${when}`);
  const fail = tense("fail", "failed");
  const sentence = `${reached}, so writes on its side ${fail}: ${needText(found)}.`;
  return { brief, label: "no majority in reach", sentence };
}

/** Words only what some members say of themselves. */
function witnessWords(
  found: Case,
  { names, symptom, gaveUp }: NonNullable<Case["witness"]>,
): ProblemWords {
  const { tense, when, setup } = found;
  const them = listOf(names.map(setup.nameOf));
  const has = plural(names.length, "has", "have");
  const own = {
    ...found,
    them,
    others: names,
    detail: symptom,
    count: isAsking(found.detail) ? found.count : 1,
  };

  const had = gaveUp && names.length === 1 ? "reported a lost majority, and had" : "had";
  const isStalled = symptom === "stalls";
  const brief = isStalled ? `requests of ${them} time out` : `${them} ${has} no leader`;
  const state = isStalled
    ? `${symptomText(own)}, ${when}`
    : `${them} ${tense(`${has} had`, had)} no leader ${when}`;
  const how =
    isAsking(symptom) || symptom === "stepped down"
      ? `: ${symptomText({ ...own, them: plural(names.length, "it", "they") })}`
      : "";
  const more = `${electionsText(found)}${beginningText({ ...found, detail: symptom })}${lastEntryText(found)}`;

  return {
    brief,
    label: isStalled ? "requests time out" : "no leader",
    sentence: `${state}${how}.${more}`,
  };
}

/** Words the usual case: who lacks a majority, what shows that, and how it began. */
function outageWords(found: Case): ProblemWords {
  const { them, others = [], tense, probably, when, detail, effect } = found;

  // Sometimes only `others` are known to lack a majority: members without a log may have one.
  const isOfOneSide =
    (effect === "risk" || detail === "unanswered" || detail === "out of reach") && them !== "";
  const sideLacks = `${them} ${probably}${others.length === 1 ? "lacks" : "lack"} a majority`;
  const had = isOfOneSide ? `${them} ${probably}lacked a` : `there was ${probably}no`;

  const past = tense("", `${had} majority ${when}: `);
  const more = `${electionsText(found)}${beginningText(found)}${lastEntryText(found)}`;

  return {
    brief: isOfOneSide ? sideLacks : `there is ${probably}no majority`,
    title: isOfOneSide ? sideLacks : `${probably}no majority`,
    label: `${probably}no majority`,
    sentence: `${past}${reasonText(found)}.${more}`,
  };
}

/** Such as “a leader needs 2 of the 3 voters, and too few answer n1”. */
function reasonText(found: Case): string {
  const { them, detail } = found;
  const symptom = symptomText(found);
  // A detail that is none of the keywords is a whole sentence.
  if (detail !== undefined && symptom === undefined) return displayText(detail, 300);

  // Nearly every symptom names `others`, so none is used without them.
  const shown = symptom !== undefined && them !== "" ? symptom : reachText(found);
  return shown === "" ? needText(found) : `${needText(found)}, and ${shown}`;
}

function needText({ setup, voters = setup.voters }: Case): string {
  if (voters === undefined) return "a leader needs a majority of the voters";
  return `a leader needs ${majorityOf({ voters })} of the ${countOf(voters, "voter")}`;
}

/** A clause on what the source shows. Undefined unless `detail` is one of the keywords. */
function symptomText(found: Case): string | undefined {
  const { them, others = [], tense, probably, at, when, count, detail } = found;
  const least = beganBeforeLogs(found) ? " at least" : "";
  const times = count > 1 ? `${least} ${count.toLocaleString("en")} times` : "";
  const has = others.length === 1 ? "has" : "have";
  const asked = `${them} ${tense(`${has} asked`, "asked")} for votes${times}`;

  return new Map([
    ["votes", `${asked}, but no line shows a winner`],
    ["refused", `${asked}, but others refused`],
    ["stepped down", `${them} stepped down as leader ${at} because too few answered`],
    ["behind", `too few ${tense("are", "were")} ${probably}both running and up to date`],
    [
      "out of reach",
      `${them} ${tense("reaches", "reached")} too few, so writes on its side ${tense("fail", "failed")}`,
    ],
    ["unanswered", `too few ${tense("answer", "answered")} ${them}`],
    ["stalls", `requests of ${them} ${tense("time", "timed")} out before they are committed`],
    ["no leader", `${them} ${tense(`${has} had`, "had")} no leader ${tense(when, "then")}`],
  ]).get(detail ?? "");
}

/** The clause to use if no symptom is known. It may be empty. */
function reachText({ them, others = [], tense, probably }: Case): string {
  if (others.length === 0) return `too few ${tense("are", "were")} ${probably}running`;
  // Name `others` only while the outage lasts: afterwards, they may have been down for most of it.
  return tense(`${them} ${probably}can't reach enough of the others`, "");
}

/** If the logs begin in the middle of the outage, they show only some of the elections. */
function beganBeforeLogs({ began }: Case): boolean {
  return began?.earliest === -Infinity;
}

/** A sentence that counts the failed elections if there were several, unless the symptom does. */
function electionsText(found: Case): string {
  const { count, detail, isLowerBound = false, setup } = found;
  if (count <= 1 || isAsking(detail)) return "";

  const mayBeMore = isLowerBound || beganBeforeLogs(found) || setup.members.some(setup.lacksLog);
  return ` ${mayBeMore ? "At least " : ""}${count.toLocaleString("en")} elections failed.`;
}

function lastEntryText({ amount }: Case): string {
  if (amount === undefined) return "";
  return (
    ` The last entry is ${amount.toLocaleString("en")} terms old, so this probably ` +
    `began long before the logs do.`
  );
}

function beginningText({ lostLeader, steppedDown, detail, setup: { nameOf } }: Case): string {
  if (steppedDown !== undefined && detail !== "stepped down") {
    return ` It began when ${nameOf(steppedDown)} stepped down as leader: too few answered it.`;
  }
  if (lostLeader === undefined) return "";
  return ` It began when the heartbeats of the leader, ${nameOf(lostLeader)}, stopped arriving.`;
}

/**
 * Writes the texts for a cluster with many Raft groups, some of which have no majority.
 *
 * `found.others` are the servers that are out. If the problem is only probable, they are the
 * servers that report it. `found.detail` is `no leader` if a bridge knows only that the groups have
 * no leader. `found.amount` is then the largest number of groups that had none at the same time.
 */
function groupWords(found: Case, groups: AffectedGroups): ProblemWords {
  const { them, others = [], tense, when, confidence, amount = 0 } = found;
  const { names, total = names.length, noun, hasMetadata } = groups;
  const quoted = names.slice(0, NAMED).map((name) => `"${displayText(name, 100)}"`);
  const metadata = hasMetadata ? ["the metadata group"] : [];
  const counted = listOf([...metadata, countOf(names.length, noun.one, noun.many)]);

  const [which, examples] =
    names.length > NAMED
      ? [counted, `: ${listOf([...quoted, `${names.length - NAMED} more`])}`]
      : [listOf([...metadata, ...quoted]), ""];

  const may = `may ${tense("have", "have had")}`;
  // Groups without a leader may just be holding an election, so don't say “no majority”.
  if (found.detail === "no leader") {
    const { length } = names;
    const all = `${total.toLocaleString("en")} ${noun.many}`;
    const part = total === 1 ? `the only ${noun.one}` : `${length.toLocaleString("en")} of ${all}`;
    const ended = amount > length ? `at least ${countOf(amount, noun.one, noun.many)}` : which;
    const then = amount > 1 ? `for some of the time ${when}` : when;
    if (confidence === "probable") {
      const brief = `${them} ${plural(others.length, "knows", "know")} no leader for ${part}`;
      const rest = `The servers that were not asked ${may} one.`;
      const said = tense(
        `${brief}: ${examples.slice(2) || which}`,
        `${them} knew no leader for ${ended} ${then}`,
      );
      return { brief, label: "no known leader", sentence: `${said}. ${rest}` };
    }

    const have = plural(length, "has", "have");
    return {
      brief: `${part} ${have} no leader`,
      label: `${noun.many} without leader`,
      sentence: tense(
        `${which} ${have} had no leader ${when}${examples}.`,
        `${ended} had no leader ${then}.`,
      ),
    };
  }

  const count = metadata.length + names.length;
  const end = `${tense("", ` ${when}`)}${examples}.`;
  const title = `${found.probably}no majority`;
  const label = { title, label: title };
  if (confidence === "probable") {
    const reports = plural(others.length, "reports", "report");
    // About the metadata group, a server may have said only that it has no leader.
    const lack = hasMetadata ? "no leader or no quorum" : "no quorum";
    const said = `${them} ${tense(reports, "reported")} ${lack} for ${which}`;
    const rest = `The servers without a log ${may} a majority.`;
    const sentence = `${said}${end} ${rest}`;
    return { ...label, brief: `${them} ${reports} ${lack} for ${counted}`, sentence };
  }

  const have = plural(count, "has", "have");
  const without = them === "" ? "" : ` without ${them}`;

  return {
    ...label,
    brief: `${counted} ${have} no majority`,
    sentence: `${which} ${tense(have, "had")} no majority${without}${end}`,
  };
}

function lackingLogsText({ setup }: Case): string {
  const lacksSome = setup.voters === undefined || setup.members.some(setup.lacksLog);
  return lacksSome ? ", and add any logs that are missing" : "";
}

function groupStep(found: Case, { names, noun }: AffectedGroups): NextStep {
  const count = found.until === undefined ? names.length : (found.amount ?? names.length);
  const which = count === 1 ? `the ${noun.one}` : `these ${noun.many}`;
  const check = `See which servers hold ${which}. It takes 2 replicas of 2, 2 of 3, or 3 of 5.`;
  const { them, others = [], until, confidence } = found;
  const isPolled = found.detail === "no leader";
  const add = isPolled ? ", and add their URLs" : lackingLogsText(found);
  if (confidence === "probable") {
    return step(`See that all servers run${add}. ${check}`, replicaList(found));
  }

  if (until !== undefined || isPolled) return step(check, replicaList(found));
  const gone = them === "" ? "servers are" : `${them} ${plural(others.length, "is", "are")}`;
  return riskyStep(found, check, `If ${gone} gone for good`, replicaList(found));
}
