/** The sentence about members that have just joined or left the cluster. */
import { type Instant, countOf, groupBy } from "../../core/base/index.ts";
import { isFromLogs } from "../../core/stream/analysis/index.ts";
import type { AppState } from "../store/index.ts";
import { memberNames } from "../ui/session-history.ts";
import { summaryText as text } from "./summary.text.ts";
import { memberChanges, type LastElection } from "./recent-past.ts";

/** More changes than this are counted instead of named. */
const NAMED_LIMIT = 2;

/**
 * Describes the changes after `from` and until `now`, unless the sentence about the election `told`
 * already does. `at` is the time of the last.
 */
export function describeMembership(
  { session, cluster }: AppState,
  from: number,
  now: Instant,
  told: LastElection | undefined,
): { readonly words: string; readonly at: Instant } | undefined {
  if (session === undefined || isFromLogs(cluster)) return undefined;
  const { lost, winner } = told ?? {};
  const hasLeft = lost?.how === "left" && lost.transferredTo !== winner;
  const changes = memberChanges(session, from, now).filter(
    ({ event, uuid }) => !(hasLeft && event === "removed" && uuid === lost.uuid),
  );
  const last = changes.at(-1);
  if (last === undefined) return undefined;
  const nameOf = memberNames(session, cluster);
  const say = (event: string, who: string): string =>
    event === "added" ? text.joined(who) : text.left(who);
  const parts =
    changes.length > NAMED_LIMIT
      ? [...groupBy(changes, ({ event }) => event)].map(([event, group]) =>
          say(event, countOf(new Set(group.map(({ node }) => node)).size, "member")),
        )
      : changes.map(({ event, node, uuid }) => say(event, uuid ? nameOf(uuid) : node));
  return { words: parts.join(" "), at: last.begin };
}
