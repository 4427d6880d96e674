/** What happened to many groups is one problem: of the server that failed, or of their majority. */
import { type Finding, changeBy } from "../../../diagnosis/index.ts";
import type { Evidence } from "../../../stream/protocol/index.ts";
import { unlessLasting } from "../../history/lookup.ts";
import { NOTICE_MS } from "../../read/times.ts";
import type { AllGroups, GroupChange, GroupComplaint } from "../../history/all-groups.ts";
import { failover, lossesIn } from "./lost-leads.ts";

type Groups = Pick<AllGroups, "changes" | "noun" | "hasMetadata">;

const OF_METADATA = "This is about the metadata group.";

/** `found`: of the servers and the metadata group. `quote`: the line, if its text was kept. */
export function withGroupFindings(
  found: readonly Finding[],
  groups: Groups,
  quote: (complaint: GroupComplaint) => readonly Evidence[],
): readonly Finding[] {
  const losses = lossesIn(groups.changes);
  const absorbed = new Set<Finding>();
  const stalls = stallsIn(groups.changes).map(({ from, until, changes }): Finding => {
    const meets = (other: Finding): boolean =>
      other.from <= until && from <= (other.until ?? Infinity);
    const endsAlike = (other: Finding): boolean =>
      meets(other) && until < Infinity === (other.until !== undefined);
    const same = found.filter((each) => each.kind === "no-majority" && endsAlike(each));
    for (const each of same) absorbed.add(each);
    const out = found.filter(
      (each) => each.effect === "no-vote" && (until < Infinity ? meets(each) : endsAlike(each)),
    );
    const complaints = changes.flatMap(({ complaint }) => complaint ?? []);
    const isCertain = changes.some(({ state }) => state === "none");
    const names = [...new Set(changes.map(({ group }) => group))];
    const first = Math.min(from, ...same.map((each) => each.from));
    return {
      kind: "no-majority",
      members: [],
      others: [
        ...new Set(
          isCertain ? out.flatMap(({ members }) => members) : complaints.map(({ by }) => by),
        ),
      ].toSorted(),
      from: first,
      until: unlessLasting(Math.max(until, ...same.map((each) => each.until ?? Infinity))),
      began: changeBy(first, changes[0]?.former?.until === from),
      count: names.length,
      isMajorityGone: out.length > 0 && out.every(isDown),
      confidence: isCertain ? "proven" : "probable",
      effect: isCertain ? undefined : same[0] === undefined ? "risk" : same[0].effect,
      groups: {
        names,
        holders: [...new Set(complaints.map(({ by }) => by))],
        noun: groups.noun,
        hasMetadata: groups.hasMetadata && same.length > 0,
      },
      evidence: complaints
        .toSorted((a, b) => a.at - b.at)
        .slice(0, 2)
        .flatMap(quote),
    };
  });
  const rest = found.flatMap((finding): readonly Finding[] => {
    const { kind, effect, members } = finding;
    if (absorbed.has(finding)) return [];
    if (["no-majority", "churn", "split-brain"].includes(kind))
      return [groups.hasMetadata ? { ...finding, remark: OF_METADATA } : finding];
    const own = effect === "no-vote" ? losses.get(members[0]) : undefined;
    return [{ ...finding, wasLeader: false, remark: own && failover(finding, own, groups.noun) }];
  });
  return [...rest, ...stalls];
}

/** A server that is only shut out or cut off still has its replicas. */
function isDown({ isFatal, detail }: Finding): boolean {
  return isFatal === true || detail === "stopped" || detail === "shutdown";
}

/** A time in which some group complained. While it lasts, `changes` has those that still do. */
interface Stall {
  readonly from: number;
  readonly until: number;
  readonly changes: readonly GroupChange[];
}

function stallsIn(changes: readonly GroupChange[]): readonly Stall[] {
  const stalls: Stall[] = [];
  const open = new Map<string, GroupChange>();
  let all: GroupChange[] = [];
  for (const change of changes) {
    if (change.complaint !== undefined) {
      open.set(change.group, change);
      all.push(change);
    } else if (open.delete(change.group) && open.size === 0) {
      const from = all[0]?.at ?? change.at;
      // A leader that is cut off steps down, and the others elect the next one.
      if (change.at - from > NOTICE_MS) stalls.push({ from, until: change.at, changes: all });
      all = [];
    }
  }
  const [first] = open.values();
  if (first === undefined) return stalls;
  return [...stalls, { from: first.at, until: Infinity, changes: [...open.values()] }];
}
