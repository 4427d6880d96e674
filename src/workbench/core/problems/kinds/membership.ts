/** The kinds of problem in which a server and the member list disagree. */
import { displayText } from "#viewer/core/base/index.ts";
import { memberList, status, step, clusterIds, storedIds } from "../commands.ts";
import type { KindOfProblem, Case } from "../finding.ts";

/** A member was removed from the cluster, and still tries to take part. */
export const REMOVED: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",

  words: ({ who, probably, at, detail }) => ({
    brief: `${who} was ${probably}removed`,
    label: `${probably}removed`,
    sentence:
      `${who} was ${probably}removed from the cluster, and can't take part as it ` +
      `is${at && `; that shows ${at}`}.` +
      (detail === "or demoted" ? " A demotion to non-voter looks the same." : ""),
  }),
  // For NATS, `memberList` shows the routes, which still include a removed server.
  next: (found) =>
    step(
      "See who the members are now.",
      found.setup.program === "nats" ? status(found) : memberList(found),
    ),
};

const TWO_IDS = /^\w{1,40} and \w{1,40}$/;

/**
 * A member has another cluster's id or name, so the others refuse it. `detail` holds the two ids,
 * or else the error. Only the ids go into the sentence, since the error is quoted as evidence.
 */
export const OTHER_CLUSTER: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "odd end",
  fault: "other cluster",
  repeats: true,

  words: ({ who, them, others = [], tense, when, probably, detail = "" }) => ({
    // If only two members disagree, either may be the wrong one, so blame neither.
    brief:
      others.length === 1
        ? `${who} and ${them} ${probably}belong to different clusters`
        : `${who} ${probably}belongs to another cluster`,
    label: `${probably}${others.length === 1 ? "cluster mismatch" : "other cluster"}`,
    sentence:
      `${who} ${probably}${tense("belongs", "belonged")} to a different cluster ` +
      `from ${them || "the others"}: ` +
      `messages between them ${tense("have been", "were")} refused ${when}.` +
      (TWO_IDS.test(detail) ? ` The cluster IDs are ${detail}.` : ""),
  }),
  next: (found) => step("Compare the cluster's name or id on each member.", clusterIds(found)),
};

/**
 * For a `detail` that blames the server's own settings: what is wrong, and what to compare with.
 */
const OWN = new Map<string | undefined, readonly [string, string]>([
  ["id", ["a node id other than that of its data", "the id in its data folder"]],
  ["voters", ["a list of voters other than the cluster's", "that of the other servers"]],
]);

/**
 * A server acts as a member, but is not in the member list. `detail` may say more:
 * - `count`: its list and the cluster's differ in length.
 * - `unlisted`: the server says so itself.
 * - `or behind`: the members that say so may have an outdated list.
 * - A key of `OWN`: its own settings are wrong.
 */
export const NOT_A_MEMBER: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "odd end",
  fault: "not a member",
  repeats: true,
  etcdPage: "op-guide/runtime-configuration/",

  words({ who, them, tense, probably, detail }) {
    const [setting] = OWN.get(detail) ?? [];
    if (setting !== undefined) {
      return {
        brief: `${who} is misconfigured`,
        label: "misconfigured",
        sentence: `${who} ${tense("is", "was")} configured with ${setting}.`,
      };
    }

    if (detail === "still listed") {
      const others = them || "the cluster";
      return {
        brief: `${who} can't join`,
        label: "can't join",
        sentence:
          `${who} ${tense("can't", "couldn't")} join: ${others} still ${tense("lists", "listed")} ` +
          `it as a member, but ${who} ${tense("doesn't", "didn't")} know ${others}.`,
      };
    }

    const isNot = `${who} ${probably}${tense("isn't", "wasn't")}`;
    return {
      brief: `${who} ${probably}isn't in the member list${them && ` of ${them}`}`,
      label: `${probably}not a member`,
      sentence:
        detail === "unlisted"
          ? `${isNot} in the cluster's member list.`
          : detail === "count"
            ? `${who} ${probably}wasn't added before it was started: it lists more or fewer ` +
              `members than the cluster has.`
            : them === ""
              ? `${isNot} a voter in its own member list, so it ${tense("can't", "couldn't")} ` +
                `start an election.`
              : `${isNot} in the member list of ${them}, so its messages ` +
                `${tense("are", "were")} ignored.` +
                (detail === "or behind" ? " That list may be out of date." : ""),
    };
  },
  next: (found) =>
    step(
      OWN.has(found.detail)
        ? `Compare the configuration of ${found.who} with ${OWN.get(found.detail)?.[1]}.`
        : "Compare the member list on each server.",
      found.detail === "id" ? storedIds(found) : memberList(found),
    ),
};

function mismatchOf(found: Case): string {
  const { who, them, sender, detail, tense, probably } = found;
  const [listed, used] = [found.address, found.otherAddress].map((it) =>
    displayText(it ?? "", 200),
  );
  const has = tense("has", "had");
  const uses = tense("uses", "used");
  const name = sender === undefined ? undefined : displayText(sender, 100);
  if (detail === "taken") {
    return (
      `messages ${name === undefined ? "" : `from ${name} `}for ${who} ` +
      `${tense("arrive", "arrived")} at ${them || "another server"}, which ` +
      `${tense("drops", "dropped")} them: ${name === undefined ? "a" : `${name}'s`} member list ` +
      `${has} the wrong server at that address`
    );
  }

  if (detail === "foreign") {
    return `${who} ${tense("can't", "couldn't")} listen on an address that its machine lacks`;
  }

  if (detail === "answers") {
    return `another server ${tense("answers", "answered")} at the address of ${who}`;
  }

  if (detail === "sole voter") {
    return (
      `${who} ${tense("needs", "needed")} only one vote, and ${tense("doesn't", "didn't")} get ` +
      `it: the only voter in its member list probably ${has} another id or ` +
      `address, such as one from an earlier run`
    );
  }

  if (detail === "two") {
    return (
      `${who} ${tense("is", "was")} known at two addresses, ${listed} and ${used}: its address ` +
      `probably changed, or two servers ${tense("have", "had")} that name`
    );
  }

  if (listed && used) return `the member list ${has} ${who} at ${listed}, but it ${uses} ${used}`;
  const doesNot = probably + tense("doesn't", "didn't");
  return `the address that ${who} ${uses} ${doesNot} match the member list`;
}

/**
 * The member list and a member disagree on its address. `address` is the one in the list, and
 * `otherAddress` the one that the member uses. `detail` may say more:
 * - `taken`: messages for it arrive at the server that logs the problem.
 * - `answers`: a third server answers at its address.
 * - `two`: the gossip has its name at both addresses.
 * - `sole voter`: it needs only one vote, and doesn't get it.
 * - `foreign`: it can't listen on the address.
 * - `in use`: the same, because the port is taken.
 */
export const WRONG_ADDRESS: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",
  repeats: true,
  mayPass: true,
  etcdPage: "op-guide/runtime-configuration/",

  words(found) {
    if (found.detail === "in use") {
      return {
        brief: `${found.who} can't listen on its peer port`,
        label: "port in use",
        sentence: `${found.who} ${found.tense("can't", "couldn't")} listen on its peer port, which ${found.tense("is", "was")} already in use.`,
      };
    }

    // For `taken`, don't blame the list: the server at that address may just have an old id.
    const brief =
      found.detail === "taken"
        ? `messages for ${found.who} arrive at another server`
        : `the member list ${found.probably}has a wrong address for ${found.who}`;

    return { brief, label: `${found.probably}wrong address`, sentence: `${mismatchOf(found)}.` };
  },
  next(found) {
    const { who, detail } = found;
    if (detail === "in use") return step(`On ${who}, see which process has the port.`, "ss -ltnp");

    if (detail === "foreign") {
      return step(
        `On ${who}, compare the machine's addresses with what its name resolves to.`,
        "ip -brief address",
      );
    }

    return step(
      "Compare the addresses in the member list with those that the servers use.",
      memberList(found),
    );
  },
};
