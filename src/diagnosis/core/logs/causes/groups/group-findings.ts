/** Reports trouble in many Raft groups as one problem: a failed server, or a lost majority. */
import { type ProblemFinding, changeBy, type GroupNoun } from "#workbench/core/problems/index.ts";
import type { Evidence } from "#viewer/core/protocol/index.ts";
import { unlessOngoing, type Lookup } from "../../history/lookup.ts";
import { NOTICE_MS, NOTICED_MS, STARTING_MS, RETRY_MS } from "../../read/times.ts";
import {
  type AllGroups,
  type GroupChange,
  type GroupComplaint,
  wavesIn,
} from "../../history/all-groups.ts";
import type { Period } from "../../history/log-history.ts";
import type { GroupLeaders, LostLead } from "./group-changes.ts";
import { countOf, duration, during, formatWholeSeconds, listOf } from "#viewer/core/base/index.ts";
import { firstFrom, between } from "../../history/fact-index.ts";

/**
 * Adds the groups' problems to `found`, the findings about the servers and the metadata group.
 * `quote` returns the log line of a complaint, if its text was kept. `countStalled` returns how
 * many groups an outage of the servers stalls without any complaint.
 */
export function withGroupFindings(
  found: readonly ProblemFinding[],
  leaders: GroupLeaders,
  { noun, hasMetadata }: Pick<AllGroups, "noun" | "hasMetadata">,
  quote: (complaint: GroupComplaint) => readonly Evidence[],
  countStalled: (outage: ProblemFinding) => number,
): readonly ProblemFinding[] {
  const absorbed = new Set<ProblemFinding>();
  const stalls = stallsIn(leaders.changes).map(({ from, until, changes }): ProblemFinding => {
    const meets = (other: ProblemFinding): boolean =>
      other.from <= until && from <= (other.until ?? Infinity);
    const endsAlike = (other: ProblemFinding): boolean =>
      meets(other) && until < Infinity === (other.until !== undefined);
    const same = found.filter((each) => each.kind === "no-majority" && endsAlike(each));
    for (const each of same) absorbed.add(each);
    const away = found.filter(
      (each) => each.effect === "no-vote" && (until < Infinity ? meets(each) : endsAlike(each)),
    );

    // Rule 12: servers that had long been out don't explain why the groups stalled only then.
    const out = away.some((each) => each.from >= from - RETRY_MS) ? away : [];
    const complaints = changes.flatMap(({ complaint }) => complaint ?? []);
    const holders = [...new Set(complaints.map(({ by }) => by))];
    const gone = [...new Set(out.flatMap(({ members }) => members))];
    const isCertain = changes.some(({ state }) => state === "none");
    const names = [...new Set(changes.map(({ group }) => group))];
    const first = Math.min(from, ...same.map((each) => each.from));

    return {
      kind: "no-majority",
      members: [],
      others: (isCertain ? gone : holders).toSorted(),
      from: first,
      until: unlessOngoing(Math.max(until, ...same.map((each) => each.until ?? Infinity))),
      began: changeBy(first, changes[0]?.former?.until === from),
      count: names.length,
      isMajorityGone: out.length > 0 && out.every(isDown),
      confidence: isCertain ? "proven" : "probable",
      effect: isCertain ? undefined : same[0] === undefined ? "risk" : same[0].effect,
      groups: { names, holders, noun, hasMetadata: hasMetadata && same.length > 0 },
      evidence: complaints
        .toSorted((a, b) => a.at - b.at)
        .slice(0, 2)
        .flatMap(quote),
    };
  });

  const rest = found.flatMap((finding): readonly ProblemFinding[] => {
    const { kind, effect, members } = finding;
    if (absorbed.has(finding)) return [];

    if (["no-majority", "churn", "split-brain"].includes(kind)) {
      const stalled = kind === "no-majority" ? countStalled(finding) : 0;
      const about = [
        ...(hasMetadata ? ["the metadata group"] : []),
        ...(stalled > 0 ? [countOf(stalled, noun.one, noun.many)] : []),
      ];
      if (about.length === 0) return [finding];
      return [{ ...finding, remark: `This is about ${listOf(about)}.` }];
    }

    const own = effect === "no-vote" ? leaders.servers.get(members[0] ?? "")?.losses : undefined;
    return [{ ...finding, wasLeader: false, remark: own && failover(finding, own, noun) }];
  });

  return [...rest, ...stalls];
}

/** Whether the server's process has ended. A server that is only cut off still has its replicas. */
function isDown({ isFatal, detail }: ProblemFinding): boolean {
  return isFatal === true || detail === "stopped" || detail === "shutdown" || detail === "down";
}

/**
 * A period in which at least one group reported having no leader. If the period is not over,
 * `changes` has only the groups that still have none.
 */
type Stall = Period & { readonly changes: readonly GroupChange[] };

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
      // Ignore a short stall: that is a cut-off leader stepping down while the others replace it.
      if (change.at - from > NOTICE_MS) stalls.push({ from, until: change.at, changes: all });
      all = [];
    }
  }

  const [first] = open.values();
  if (first === undefined) return stalls;

  return [...stalls, { from: first.at, until: Infinity, changes: [...open.values()] }];
}

/**
 * A server must lose at least this many groups at once before it is suspected of having stopped.
 */
const LEAST_LOST_GROUPS = 3;

/**
 * Finds servers that lost most of their groups without logging anything, and so have probably
 * stopped. In a system that doesn't log step-downs, the server may only have been asked to step
 * down, so some group must also lack a majority. Skips servers that `found` already explains.
 */
export function silentServers(
  { changes, servers }: GroupLeaders,
  lookup: Lookup,
  found: readonly ProblemFinding[],
  logsStepDown = false,
): readonly ProblemFinding[] {
  const stalls = changes.filter(({ state }) => state === "none");
  const waves = [...servers].flatMap(([server, own]) =>
    wavesIn(own.losses).map((wave) => ({ server, wave })),
  );

  return waves.flatMap(({ server, wave }): readonly ProblemFinding[] => {
    const { at: from = 0, led = 0 } = wave[0] ?? {};
    const until = lookup.next(`writes ${server}`, from - STARTING_MS);
    const lost = wave.filter(({ at }) => at < until - STARTING_MS).length;
    const isSilent =
      until < Infinity || (lookup.endOf(server) > -Infinity && lookup.endOf(server) < from);
    const isKnown = during(found, from, until).some(
      ({ effect, members }) => effect === "no-vote" && members.includes(server),
    );
    const stalledAt = stalls[firstFrom(stalls, from - STARTING_MS)]?.at ?? Infinity;
    if (!logsStepDown && stalledAt > Math.min(until, from + 2 * NOTICED_MS)) return [];

    const isGap = lookup.history.uncovered.some((gap) => gap.from <= from && from < gap.to);
    if (!isSilent || isKnown || isGap || lost < LEAST_LOST_GROUPS || 2 * lost <= led) return [];

    const about = { members: [server], from, until: unlessOngoing(until), began: changeBy(from) };
    const how = { confidence: "probable", detail: "stopped", effect: "no-vote" } as const;
    return [{ kind: "unreachable", ...about, ...how, count: lost, evidence: [] }];
  });
}

/** A sentence that says how many of a failed server's groups got a new leader, and how soon. */
function failover(
  { from, until = Infinity }: ProblemFinding,
  losses: readonly LostLead[],
  { one, many }: GroupNoun,
): string | undefined {
  const lost = between(losses, from - STARTING_MS, from + STARTING_MS);
  if (lost.length === 0) return undefined;

  const moved = lost.filter(({ ledAt }) => ledAt < Math.max(until, from + NOTICED_MS));
  const longest = moved.reduce((most, { ledAt }) => Math.max(most, ledAt - from), 1);
  const within = `within ${formatWholeSeconds(duration(Math.ceil(longest / 1_000) * 1_000))}`;
  const all = lost.length === 1 ? one : `${lost.length.toLocaleString("en")} ${many}`;
  const meanwhile = until < Infinity ? "in that time " : "";
  if (moved.length === 0) return `No new leader was logged ${meanwhile}for the ${all} it led.`;

  if (moved.length < lost.length) {
    return `Of the ${all} it led, ${moved.length.toLocaleString("en")} had a new leader ${within}.`;
  }

  const subject = [`The ${one}`, `Both ${many}`][lost.length - 1] ?? `All ${all}`;
  return `${subject} it led had a new leader ${within}.`;
}
