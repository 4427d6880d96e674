/**
 * The problem that data has outgrown its configured limit, so that writes are refused. `detail`
 * says which limit, if it is not the database's quota:
 * - `disk`, `memory`: a member has too little of it left.
 * - `replica`: like `disk`, but it stops only the groups that depend on this member.
 * - `account`: the limit of the account named in `sender`.
 */
import { displayText } from "#viewer/core/base/index.ts";
import { curl, etcdctl, metric, step, spaceLeft } from "../commands.ts";
import type { KindOfProblem, Occurrence } from "../finding.ts";

/**
 * Lowers the effect to `risk` for quotas that don't stop the whole cluster: that of one account,
 * and those that only a minority of the `size` members has reached. An account is listed only once.
 */
export function withQuotaEffects<Found extends Occurrence>(
  all: readonly Found[],
  size: number,
): Found[] {
  const alike = ({ detail, sender, until = Infinity }: Found): readonly Found[] =>
    all
      .filter((each) => each.detail === detail && each.sender === sender)
      .filter((each) => each.from <= until && (each.until ?? Infinity) >= until);

  return all.flatMap((found) => {
    if (found.detail === "account") {
      return alike(found)[0] === found ? { ...found, members: [], effect: "risk" } : [];
    }

    // A region refuses writes only if its leader or most of its replicas are low on space, so a
    // minority of such stores is only a risk.
    const isMinority = found.detail === "replica" && 2 * alike(found).length < Math.max(3, size);
    return isMinority ? { ...found, effect: "risk" } : found;
  });
}

export const QUOTA: KindOfProblem = {
  effect: "no-writes",
  ends: "said",
  endsWithProcess: true,
  blames: "named",

  words({ who, members, when, tense, probably, setup, detail, effect, sender = "" }) {
    const refused = tense(`are ${probably === "" ? "" : "probably still "}`, "were ");
    const so = `, so ${detail === "account" ? "its " : ""}writes ${refused}refused.`;
    const lacks = detail === "disk" || detail === "replica" ? "disk space" : detail;
    if (lacks === "disk space" || lacks === "memory") {
      return {
        brief: `${who} is ${probably}low on ${lacks}`,
        label: `${probably}low on ${lacks}`,
        sentence:
          `${who} ${tense("has been", "was")} low on ${lacks} ${when}` +
          (detail === "replica" && effect === "risk"
            ? ". A region refuses writes if its leader or most of its replicas are."
            : so),
      };
    }

    const isOfAll = setup.program === "etcd" || members.length === 0;
    const storage = isOfAll ? "the database" : `the storage of ${who}`;
    const what = detail === "account" ? `the account "${displayText(sender, 100)}"` : storage;

    return {
      brief: `${what} is ${probably}over its quota`,
      label: `${probably}over quota`,
      sentence: `${what} ${tense("has been", "was")} over its quota ${when}${so}`,
    };
  },
  next(found) {
    const { who, detail } = found;
    if (detail === "disk" || detail === "replica") return spaceLeft(found);

    if (detail === "memory") {
      return step(`On ${who}, see what uses the memory.`, "rabbitmq-diagnostics memory_breakdown");
    }

    const compare = (what: string, command: string) =>
      step(`Compare ${what} with its limits.`, command);
    if (detail === "account") {
      return compare("the account's storage", curl(found, "/jsz?accounts=true"));
    }

    if (found.setup.program === "nats") {
      return compare("the storage in use", curl(found, "/jsz", found.members));
    }

    // Suggest `endpoint status`, because unlike `alarm list` it works without a majority.
    return step(
      "Look at the database's size. Writes resume once it is compacted and defragmented, or the " +
        "quota is raised, and the NOSPACE alarm is disarmed.",
      etcdctl(found, "endpoint status -w table") ?? metric(found, "db_total_size"),
    );
  },
};
