/** Says who had a vote at any time, and whether some of the voters are a majority. */
import { PerMember } from "../place/members/per-member.ts";
import { firstFrom, justAfter } from "./fact-index.ts";
import type { LogHistory, MemberStatus, StatusChanges } from "./log-history.ts";
import type { Voters } from "./spans.ts";

/**
 * Rule 6: whether a majority works, if `working` voters are known to and `out` are known not to.
 * An incomplete list is taken for part of the smallest usual cluster: odd, and at least three.
 */
export function majorityAmong(
  { count, isWhole }: Pick<Voters, "count" | "isWhole">,
  { working = 0, out = 0 }: { readonly working?: number; readonly out?: number },
): "yes" | "no" | "unknown" {
  const size = isWhole ? count : Math.max(3, count + 1 - (count % 2));
  if (2 * working > size) return "yes";
  return 2 * out >= size ? "no" : "unknown";
}

export function votersAt({ voters }: Pick<LogHistory, "voters">, at: number): Voters {
  const known = voters[Math.max(0, firstFrom(voters, justAfter(at)) - 1)];
  return known ?? { at, names: [], count: 0, isWhole: false };
}

/** One item for each change. `areAllKnown`: some line names all members. */
export function votersIn({ times, kinds }: StatusChanges, areAllKnown: boolean): readonly Voters[] {
  const all: Voters[] = [];
  const seats = new PerMember((): { seat?: ReturnType<typeof seatOf> } => ({}));
  kinds.forEach(({ member, status }, index) => {
    const own = seats.of(member);
    if (own.seat === seatOf(status)) return;
    own.seat = seatOf(status);
    const [at, members] = [times[index] ?? 0, [...seats.all]];
    const names = members.flatMap(([{ name }, { seat }]) => (seat === "voter" ? name : []));
    // A follower logs the member list only when it starts, so one without a log may have joined.
    const mayBeOld = members.some(([{ files }, { seat }]) => files.length === 0 && seat === "none");
    if (all.at(-1)?.at === at) all.pop();
    all.push({ at, names, count: names.length, isWhole: areAllKnown && !mayBeOld });
  });
  return all;
}

function seatOf({ life, isLearner }: MemberStatus): "voter" | "learner" | "none" {
  if (life === "absent") return "none";
  return isLearner ? "learner" : "voter";
}
