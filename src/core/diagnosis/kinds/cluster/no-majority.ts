/**
 * Too few voters are left to elect a leader or to commit. `others`: the members that still run.
 * `count`: failed elections. `detail`: `votes`, `refused`, `stepped down`, `stalls` or `no leader`
 * if that is all that the source shows, `behind` if a voter lags, or a whole sentence. `amount`:
 * the terms since the last entry.
 */
import { countOf, displayText } from "../../../base/index.ts";
import { recoveryPage, riskyStep, status, step } from "../../commands.ts";
import type { Case, KindOfProblem } from "../../finding.ts";
import { groupStep, groupWords } from "./no-majority-of-groups.ts";

const isAsking = (detail?: string): boolean => detail === "votes" || detail === "refused";
const UNANSWERED: ReadonlySet<string | undefined> = new Set([
  "votes",
  "no leader",
  "stepped down",
  "stalls",
]);

export const NO_MAJORITY: KindOfProblem = {
  effect: "no-leader",
  ends: "said",

  words(found) {
    if (found.groups !== undefined) return groupWords(found, found.groups);
    const { them, others = [], setup, tense, probably, when, count, detail, amount } = found;
    const { voters } = setup;
    const needs =
      voters === undefined
        ? "a majority of the voters"
        : `${Math.floor(voters / 2) + 1} of the ${countOf(voters, "voter")}`;
    // Lines that begin in the middle of it show only some of the tries.
    const least = found.began?.earliest === -Infinity ? " at least" : "";
    const times = count > 1 ? `${least} ${count.toLocaleString("en")} times` : "";
    const has = tense(others.length === 1 ? "has" : "have", "");
    const lack = new Map([
      [
        "votes",
        `${them} ${tense(`${has} asked`, "asked")} for votes${times}, but no line shows a winner`,
      ],
      [
        "refused",
        `${them} ${tense(`${has} asked`, "asked")} for votes${times}, but others refused`,
      ],
      ["stepped down", `${them} stepped down as leader ${found.at} because too few answered`],
      ["behind", `too few ${tense("are", "were")} ${probably}both running and up to date`],
      ["stalls", `requests of ${them} ${tense("time", "timed")} out before they are committed`],
      ["no leader", `${them} ${tense(`${has} had`, "had")} no leader ${tense(when, "then")}`],
    ]).get(detail ?? "");
    const reach =
      others.length === 0
        ? `too few ${tense("are", "were")} ${probably}running`
        : `${them} ${probably}${tense("can't", "couldn't")} reach enough of the others`;
    const tries =
      count > 1 && !isAsking(detail) ? ` ${count.toLocaleString("en")} elections failed.` : "";
    const before =
      amount === undefined
        ? ""
        : ` The last entry is ${amount.toLocaleString("en")} terms old, so this probably ` +
          `began long before the logs do.`;
    const isQuoted = detail !== undefined && lack === undefined;
    const why = isQuoted
      ? displayText(detail, 300)
      : `a leader needs ${needs}, and ${(them !== "" && lack) || reach}`;
    const lost = beginningOf(found);
    // The members without a log may have a majority among themselves.
    const isOwn = found.effect === "risk" && them !== "";
    const had = isOwn ? `${them} ${probably}lacked a` : `there was ${probably}no`;
    const past = tense("", `${had} majority ${when}: `);
    const own = `${them} ${probably}${others.length === 1 ? "lacks" : "lack"} a majority`;
    return {
      brief: isOwn ? own : `there is ${probably}no majority`,
      title: isOwn ? own : `${probably}no majority`,
      label: `${probably}no majority`,
      sentence: `${past}${why}.${tries}${lost}${before}`,
    };
  },
  next(found) {
    if (found.groups !== undefined) return groupStep(found, found.groups);
    if (found.until !== undefined) return step("See that all members are back.", status(found));
    const slow = "If all run, check their load, disks and network against the election timeout.";
    if (found.detail === "refused")
      return step(`Compare the members' logs. ${slow}`, status(found));
    if (found.lostLeader !== undefined && found.count <= 1)
      return step(
        `See if ${found.setup.nameOf(found.lostLeader)} still runs. If so, look at its load, ` +
          `its disk and the network to it ${found.at}.`,
        status(found),
      );
    // No line says why the others don't answer.
    const reach =
      `See that the other members run, and that ${found.them} can reach their peer ports at the ` +
      `addresses in the member list: check DNS, firewall and certificates. ${slow}`;
    const own =
      found.steppedDown === undefined || found.count > 1
        ? ""
        : ` The fault may be with ${found.setup.nameOf(found.steppedDown)} itself.`;
    const back = "Ask each member for its state. If some are down, bring them back.";
    const isUnanswered = found.them !== "" && UNANSWERED.has(found.detail);
    const [check, who] = isUnanswered ? [reach + own, "members"] : [back, "they"];
    return riskyStep(check, `If ${who} are gone for good`, status(found), recoveryPage(found));
  },
};

function beginningOf({ lostLeader, steppedDown, detail, setup: { nameOf } }: Case): string {
  if (steppedDown !== undefined && detail !== "stepped down")
    return ` It began when ${nameOf(steppedDown)} stepped down as leader: too few answered it.`;
  if (lostLeader === undefined) return "";
  return ` It began when the heartbeats of the leader, ${nameOf(lostLeader)}, stopped arriving.`;
}
