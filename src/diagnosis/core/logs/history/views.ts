/** Tracks the periods in which each member, according to its own log, had no leader. */
import { during } from "#viewer/core/base/index.ts";
import { othersIn } from "../place/members/members.ts";
import type { LogRole } from "../read/log-fact.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, RETRY_MS } from "../read/times.ts";
import { justAfter } from "./fact-index.ts";
import type { LifeSources } from "./lives.ts";
import type { LeaderlessView, LogHistory, TimedFact } from "./log-history.ts";
import { isStepDown } from "./lost-leaders.ts";

/** The leaderless periods that include `at`: one for each member that then reports no leader. */
export function viewsAt({ views }: Pick<LogHistory, "views">, at: number): LogHistory["views"] {
  return during(views, at).filter(({ until }) => at < until);
}

/**
 * Since when none of these members has had a leader, in an ongoing outage that began at `from`. Each
 * counts from its first complaint, or from the loss that its own log shows.
 */
export function leaderlessSince(
  names: readonly string[],
  from: number,
  { views, signs }: Pick<LogHistory, "views" | "signs">,
): number {
  const losses = names.map((name) => {
    const view = views.findLast(({ member, until }) => member.name === name && until === Infinity);
    const complaint = signs.find(
      ({ at, by, sign }) => at >= from && by === name && sign.kind === "no-majority",
    );
    return Math.min(view?.from ?? Infinity, complaint?.at ?? Infinity);
  });
  return Math.max(from, ...losses.filter(Number.isFinite));
}

/** Collects the periods in which one member had no leader. */
export class OwnViews {
  /** All periods so far. If the last one hasn't ended, it is also `open`. */
  readonly all: LeaderlessView[] = [];
  open: LeaderlessView | undefined;
  #hadLeader = false;
  #role: LogRole | undefined;
  #term = Infinity;
  #ledAt = -Infinity;

  /**
   * Takes the member's next fact. Its last report holds until a line or a silence ends it (rule 2).
   */
  add(timed: TimedFact, sources: LifeSources): void {
    const { fact, at } = timed;
    const isWord = fact.type === "role" || fact.type === "follows";
    if (!isWord && fact.type !== "started" && fact.trouble !== "lost-majority") return;

    const isLed = fact.role === "leader" || fact.leader !== undefined;
    if (!isLed && fact.type !== "started" && fact.role !== "follower") {
      this.#lose(timed, sources);
    } else if (fact.role !== "follower" || this.#mayHaveFound(timed, sources)) {
      this.end(at, fact.type !== "started");
    }

    this.#hadLeader = isLed || (this.#hadLeader && fact.type !== "started");
    this.#role = fact.role ?? (isStepDown(timed, sources.habits) ? "leader" : this.#role);
    this.#term = timed.term ?? this.#term;
  }

  /** Ends the open period. One that is as brief as an ordinary election is discarded. */
  end(at: number, mayBeLed = true): void {
    if (this.open === undefined) return;
    if (mayBeLed) this.#ledAt = at;
    this.open.until = at;
    if (!this.open.hasSteppedDown && at - this.open.from <= CLOCK_ERROR_MS) this.all.pop();
    this.open = undefined;
    this.#hadLeader = false;
  }

  #lose(timed: TimedFact, sources: LifeSources): void {
    const { fact, owner, at, term = 0 } = timed;
    const hasSteppedDown = isStepDown(timed, sources.habits);
    const skips = fact.type === "role" && term > this.#term + 1;

    // The member may have had a leader meanwhile if it skips terms, or loses a leader after
    // campaigning.
    const wasLed = skips || (fact.type === "follows" && this.#role === "candidate");
    const { lastAt = at } = this.open ?? {};
    const losesAnother = fact.lost !== undefined && this.open?.hasSteppedDown === true;
    const pauseMs = losesAnother ? CLOCK_ERROR_MS : wasLed || hasSteppedDown ? RETRY_MS : Infinity;
    if (this.open !== undefined && at - lastAt > pauseMs) {
      this.open.endsInGap = true;
      this.end(lastAt);
    }

    this.open ??= {
      member: owner,
      from: at,
      isSeen: this.#hadLeader && !skips,
      lastAt: at,
      until: Infinity,
      endsInGap: false,
      ledAt: this.#ledAt,
      lostLeader: undefined,
      hasSteppedDown,
    };

    const view = this.open;
    if (this.all.at(-1) !== view) this.all.push(view);
    view.lastAt = at;
    if (fact.lost === undefined || at - view.from > CLOCK_ERROR_MS) return;

    const lost = sources.members.named(fact.lost);
    view.isSeen = true;
    if (lost !== owner && !fact.isShutDown) view.lostLeader = lost;
  }

  /**
   * Whether a member that became a follower may have found a leader. A rival's higher term also
   * makes it a follower, but then it soon times out without naming a leader.
   */
  #mayHaveFound({ owner, at }: TimedFact, { habits, index }: LifeSources): boolean {
    if (this.open === undefined || habits.namesLeader || this.#role === "leader") return false;
    const isView = ({ fact }: TimedFact): boolean => fact.type === "follows";
    const next = index.find(owner, justAfter(at), at + NOTICE_MS, isView)?.fact;
    return next === undefined || othersIn(next).length > 0;
  }
}
