/**
 * Some of a cluster's many Raft groups have no majority. `others`: the servers that are out; if it
 * is only probable, those that say so. `detail`: `no leader` if a bridge sees only that; `amount`
 * is then the most groups that had none at once.
 */
import { countOf, displayText, listOf, plural } from "../../../base/index.ts";
import type { NextStep } from "../../../stream/protocol/index.ts";
import { recoveryPage, replicaList, riskyStep, step } from "../../commands.ts";
import type { AffectedGroups, Case, ProblemWords } from "../../finding.ts";

const NAMED = 3;

export function groupWords(found: Case, groups: AffectedGroups): ProblemWords {
  const { them, others = [], tense, when, confidence } = found;
  const { names, noun, hasMetadata } = groups;
  const quoted = names.slice(0, NAMED).map((name) => `"${displayText(name, 100)}"`);
  const metadata = hasMetadata ? ["the metadata group"] : [];
  const counted = listOf([...metadata, countOf(names.length, noun.one, noun.many)]);
  const [which, examples] =
    names.length > NAMED
      ? [counted, `: ${listOf([...quoted, `${names.length - NAMED} more`])}`]
      : [listOf([...metadata, ...quoted]), ""];
  if (found.detail === "no leader") return leaderlessWords(found, groups, which, examples);
  const count = metadata.length + names.length;
  const end = `${tense("", ` ${when}`)}${examples}.`;
  const title = `${found.probably}no majority`;
  const label = { title, label: title };
  if (confidence === "probable") {
    const reports = plural(others.length, "reports", "report");
    // Of the metadata group a server may say only that it has no leader.
    const lack = hasMetadata ? "no leader or no quorum" : "no quorum";
    const said = `${them} ${tense(reports, "reported")} ${lack} for ${which}`;
    const rest = `The servers without a log may ${tense("have", "have had")} a majority.`;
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

/** An election may be all that they lack. */
function leaderlessWords(
  { them, others = [], tense, when, confidence, amount = 0 }: Case,
  { names: { length }, total = length, noun }: AffectedGroups,
  which: string,
  examples: string,
): ProblemWords {
  const all = `${total.toLocaleString("en")} ${noun.many}`;
  const part = total === 1 ? `the only ${noun.one}` : `${length.toLocaleString("en")} of ${all}`;
  const ended = amount > length ? `at least ${countOf(amount, noun.one, noun.many)}` : which;
  const then = amount > 1 ? `for some of the time ${when}` : when;
  if (confidence === "probable") {
    const brief = `${them} ${plural(others.length, "knows", "know")} no leader for ${part}`;
    const rest = `The servers that were not asked may ${tense("have", "have had")} one.`;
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

export function groupStep(found: Case, { names, noun }: AffectedGroups): NextStep {
  const count = found.until === undefined ? names.length : (found.amount ?? names.length);
  const which = count === 1 ? `the ${noun.one}` : `these ${noun.many}`;
  const check = `See which servers hold ${which}. It takes 2 replicas of 2, 2 of 3, or 3 of 5.`;
  const { them, others = [], until, confidence } = found;
  const isPolled = found.detail === "no leader";
  const inputs = isPolled ? "URLs" : "logs";
  if (confidence === "probable")
    return step(`See that all servers run, and add their ${inputs}. ${check}`, replicaList(found));
  if (until !== undefined || isPolled) return step(check, replicaList(found));
  const gone = them === "" ? "servers are" : `${them} ${plural(others.length, "is", "are")}`;
  return riskyStep(check, `If ${gone} gone for good`, replicaList(found), recoveryPage(found));
}
