/** Finds a member's last sign of life. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { LastSign } from "#viewer/core/protocol/index.ts";
import type { Lookup } from "./lookup.ts";
import { NOTICE_MS } from "../read/times.ts";

/** The member's own last line, or the last time that another member heard from it. */
export function lastSignOf(member: string, lookup: Lookup): readonly LastSign[] {
  const complaints = groupBy(lookup.complaintsOf(member), ({ by }) => by);
  const signs = lookup.informantsOf(member).flatMap((seenBy) => {
    const heard = lookup.last(`hears ${seenBy} ${member}`, lookup.end);
    if (heard === -Infinity) return [];
    // If the connection was closed later, the member was alive until then.
    const lost = complaints.get(seenBy)?.find(({ at }) => at > heard);
    return { member, seenBy, at: lost?.sign.fault === "closed" ? lost.at : heard };
  });

  const own = lookup.endOf(member);
  const asked = own === -Infinity ? lastRequestOf(member, lookup) : [];
  const seen = [...signs, ...asked].toSorted((a, b) => b.at - a.at)[0];
  if (seen !== undefined && seen.at > own + NOTICE_MS / 10) return [seen];

  return own === -Infinity ? [] : [{ member, at: own }];
}

/** The member's last vote request that another log shows. It proves that the member was running. */
function lastRequestOf(member: string, { history }: Lookup): readonly LastSign[] {
  const { names = [] } = history.members.find(({ name }) => name === member) ?? {};
  const answer = history.facts.findLast(
    ({ fact }) =>
      (fact.type === "voted" || fact.type === "pre-voted") && names.includes(fact.other),
  );
  return answer === undefined ? [] : [{ member, seenBy: answer.owner.name, at: answer.at }];
}
