/** The groups that a server stopped leading: what became of them, and what that says of it. */
import { duration, during, groupBy } from "../../../base/index.ts";
import { type Finding, type GroupNoun, changeBy } from "../../../diagnosis/index.ts";
import { formatWholeSeconds } from "../../../stream/analysis/index.ts";
import { firstFrom } from "../../history/fact-index.ts";
import { NOTICED_MS, STARTING_MS } from "../../read/times.ts";
import { type Lookup, unlessLasting } from "../../history/lookup.ts";
import { type GroupChange, wavesIn } from "../../history/all-groups.ts";

/** Fewer groups that change their leader together say nothing about a server. */
const TELLING_GROUPS = 3;

/** A server stopped leading a group at `at`, which elected a leader at `ledAt`. */
interface LostLead {
  readonly server: string;
  readonly at: number;
  /** How many groups it led until then. */
  readonly led: number;
  ledAt: number;
}

/** By server, sorted by time. */
type LostLeads = ReadonlyMap<string | undefined, readonly LostLead[]>;

export function lossesIn(changes: readonly GroupChange[]): LostLeads {
  const all: LostLead[] = [];
  const open = new Map<string, LostLead>();
  const leaders = new Map<string, string | undefined>();
  const counts = new Map<string, number>();
  for (const { group, at, leader, place } of changes) {
    const server = leaders.get(group);
    if (server === leader) continue;
    leaders.set(group, leader);
    if (server !== undefined) {
      const loss = { server, at, led: counts.get(server) ?? 1, ledAt: Infinity };
      counts.set(server, loss.led - 1);
      all.push(loss);
      open.set(group, loss);
    }
    if (leader === undefined) continue;
    counts.set(leader, (counts.get(leader) ?? 0) + 1);
    const loss = open.get(group);
    if (loss !== undefined && place !== undefined) loss.ledAt = at;
    open.delete(group);
  }
  return groupBy(all, ({ server }) => server);
}

/**
 * A server that loses most of its groups without a word has probably stopped. Unless it
 * `logsStepDown`, it may have been asked to: then some group must lack a majority too. `found`:
 * what is known already.
 */
export function silentServers(
  changes: readonly GroupChange[],
  lookup: Lookup,
  found: readonly Finding[],
  logsStepDown = false,
): readonly Finding[] {
  const stalls = changes.filter(({ state }) => state === "none");
  return [...lossesIn(changes).values()].flatMap(wavesIn).flatMap((wave): readonly Finding[] => {
    const { server = "", at: from = 0, led = 0 } = wave[0] ?? {};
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
    if (!isSilent || isKnown || isGap || lost < TELLING_GROUPS || 2 * lost <= led) return [];
    const about = { members: [server], from, until: unlessLasting(until), began: changeBy(from) };
    const how = { confidence: "probable", detail: "stopped", effect: "no-vote" } as const;
    return [{ kind: "unreachable", ...about, ...how, count: lost, evidence: [] }];
  });
}

/** How many of the groups that a server led had a new leader without it, and how soon. */
export function failover(
  { from, until = Infinity }: Finding,
  losses: readonly LostLead[],
  { one, many }: GroupNoun,
): string | undefined {
  const lost = losses.slice(
    firstFrom(losses, from - STARTING_MS),
    firstFrom(losses, from + STARTING_MS),
  );
  if (lost.length === 0) return undefined;
  const moved = lost.filter(({ ledAt }) => ledAt < Math.max(until, from + NOTICED_MS));
  const longest = moved.reduce((most, { ledAt }) => Math.max(most, ledAt - from), 1);
  const within = `within ${formatWholeSeconds(duration(Math.ceil(longest / 1_000) * 1_000))}`;
  const all = lost.length === 1 ? one : `${lost.length.toLocaleString("en")} ${many}`;
  const meanwhile = until < Infinity ? "in that time " : "";
  if (moved.length === 0) return `No new leader was logged ${meanwhile}for the ${all} it led.`;
  if (moved.length < lost.length)
    return `Of the ${all} it led, ${moved.length.toLocaleString("en")} had a new leader ${within}.`;
  const subject = [`The ${one}`, `Both ${many}`][lost.length - 1] ?? `All ${all}`;
  return `${subject} it led had a new leader ${within}.`;
}
