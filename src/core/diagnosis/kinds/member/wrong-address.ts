/**
 * The member list and a member disagree on its address. `address`: that of the list;
 * `otherAddress`: its own. `detail: "taken"`: its messages reach the server that logs it;
 * `answers`: a third one; `two`: the gossip has its name at both addresses; `sole voter`: it needs
 * one vote, and doesn't get it; `foreign`: it can't listen on it.
 */
import { displayText } from "../../../base/index.ts";
import { etcdPage, memberList, step } from "../../commands.ts";
import type { Case, KindOfProblem } from "../../finding.ts";

function mismatchOf(found: Case): string {
  const { who, them, address, otherAddress, sender, detail, tense, probably } = found;
  const name = sender === undefined ? undefined : displayText(sender, 100);
  if (detail === "taken")
    return (
      `messages ${name === undefined ? "" : `from ${name} `}for ${who} ` +
      `${tense("arrive", "arrived")} at ${them || "another server"}, which ` +
      `${tense("drops", "dropped")} them: ${name === undefined ? "a" : `${name}'s`} member list ` +
      `${tense("has", "had")} the wrong server at that address`
    );
  if (detail === "foreign")
    return `${who} ${tense("can't", "couldn't")} listen on an address that its machine lacks`;
  if (detail === "answers")
    return `another server ${tense("answers", "answered")} at the address of ${who}`;
  if (detail === "sole voter")
    return (
      `${who} ${tense("needs", "needed")} only one vote, and ${tense("doesn't", "didn't")} get ` +
      `it: the only voter in its member list probably ${tense("has", "had")} another id or ` +
      `address, such as one from an earlier run`
    );
  if (detail === "two")
    return (
      `${who} ${tense("is", "was")} known at two addresses, ${displayText(address ?? "", 200)} ` +
      `and ${displayText(otherAddress ?? "", 200)}: its address probably changed, or two ` +
      `servers ${tense("have", "had")} that name`
    );
  if (address === undefined || otherAddress === undefined)
    return (
      `the address that ${who} ${tense("uses", "used")} ` +
      `${probably}${tense("doesn't", "didn't")} match the member list`
    );
  return (
    `the member list ${tense("has", "had")} ${who} at ${displayText(address, 200)}, ` +
    `but it ${tense("uses", "used")} ${displayText(otherAddress, 200)}`
  );
}

export const WRONG_ADDRESS: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",
  repeats: true,
  mayPass: true,

  words(found) {
    // The list may be right, and the server at that address may have an old id.
    const brief =
      found.detail === "taken"
        ? `messages for ${found.who} arrive at another server`
        : `the member list ${found.probably}has a wrong address for ${found.who}`;
    return { brief, label: `${found.probably}wrong address`, sentence: `${mismatchOf(found)}.` };
  },
  next: (found) =>
    step(
      found.detail === "foreign"
        ? `On ${found.who}, compare the machine's addresses with what its name resolves to.`
        : "Compare the addresses in the member list with those that the servers use.",
      found.detail === "foreign" ? "ip -brief address" : memberList(found),
      etcdPage(found, "op-guide/runtime-configuration/"),
    ),
};
