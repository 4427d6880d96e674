/** Summarises a history's facts and signs, so that the answer doesn't need to read them itself. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { LogHistory } from "./log-history.ts";

export type LogOutline = ReturnType<typeof outlineOf>;

export function outlineOf({ facts, signs, members, habits }: LogHistory) {
  const writers = members.filter(({ files }) => files.length > 0);
  const firsts = writers.flatMap((member) => facts.find(({ owner }) => owner === member) ?? []);
  const named =
    habits.knowsMembersBy === "ids" ? facts.filter(({ fact }) => fact.type === "named") : [];
  const last = facts.at(-1);

  return {
    system: facts[0]?.system,
    begin: facts[0]?.at,
    /** The member whose crash ends the logs without a timestamp, and so may have happened later. */
    diedLater: last?.fact.mayBeLater ? last.owner : undefined,
    lastLeaderless: signs.findLast(({ sign }) => sign.kind === "no-majority")?.lastAt,
    hasClients: facts.some(({ fact }) => fact.type === "client"),
    /** True if every member has a log, and so does every peer that a line complains about. */
    isWhole:
      writers.length === members.length &&
      signs.every(({ peer }) => peer === undefined || writers.some(({ name }) => name === peer)),
    /** The files in which several members' lines follow each other without titles or prefixes. */
    joinedFiles: [...groupBy(firsts, (it) => it.source).values()].flatMap(
      (own) => own[1]?.file ?? [],
    ),
    /**
     * The names that share one id. etcd derives ids from addresses, which servers may use in turn.
     */
    sharedNames: [...groupBy(named, ({ owner }) => owner).values()]
      .map((own) => [...new Set(own.map(({ fact }) => fact.name ?? ""))])
      .filter(({ length }) => length > 1),
  };
}
