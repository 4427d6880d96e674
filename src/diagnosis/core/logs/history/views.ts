/** Tracks when each member had no leader, by its own word. Whom it follows is in its status. */
import { during } from "../../../../core/base/index.ts";
import { othersIn } from "../place/members/members.ts";
import type { LogRole } from "../read/log-fact.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, RETRY_MS } from "../read/times.ts";
import { justAfter } from "./fact-index.ts";
import type { LifeSources } from "./lives.ts";
import type { LeaderlessView, LogHistory, TimedFact } from "./log-history.ts";
import { isStepDown } from "./lost-leaders.ts";

/** The members whose last word by that time is that they have no leader. */
export function viewsAt({ views }: Pick<LogHistory, "views">, at: number): LogHistory["views"] {
  return during(views, at).filter(({ until }) => at < until);
}

/** One member's views. */
export class OwnViews {
  /** The last one may be `open`. */
  readonly all: LeaderlessView[] = [];
  open: LeaderlessView | undefined;
  #hadLeader = false;
  #role: LogRole | undefined;
  #term = Infinity;

  /** Rule 2: a member's last word stands, until a line or a telling silence says otherwise. */
  add(timed: TimedFact, sources: LifeSources): void {
    const { fact, at } = timed;
    const isWord = fact.type === "role" || fact.type === "follows";
    if (!isWord && fact.type !== "started" && fact.trouble !== "lost-majority") return;
    const isLed = fact.role === "leader" || fact.leader !== undefined;
    if (!isLed && fact.type !== "started" && fact.role !== "follower") this.#lose(timed, sources);
    else if (fact.role !== "follower" || this.#mayHaveFound(timed, sources)) this.end(at);
    this.#hadLeader ||= isLed;
    this.#role = fact.role ?? (isStepDown(timed, sources.habits) ? "leader" : this.#role);
    this.#term = timed.term ?? this.#term;
  }

  /** It has a leader again, or may have. The moment that an ordinary election takes is not kept. */
  end(at: number): void {
    if (this.open === undefined) return;
    this.open.until = at;
    if (!this.open.hasSteppedDown && at - this.open.from <= CLOCK_ERROR_MS) this.all.pop();
    this.open = undefined;
    this.#hadLeader = false;
  }

  #lose(timed: TimedFact, sources: LifeSources): void {
    const { fact, owner, at, term = 0 } = timed;
    const hasSteppedDown = isStepDown(timed, sources.habits);
    const skips = fact.type === "role" && term > this.#term + 1;
    // It may have had a leader in between if it skips terms, misses heartbeats as a follower, or led.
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

  /** A rival's higher term also makes it a follower. Then it soon times out without a leader. */
  #mayHaveFound({ owner, at }: TimedFact, { habits, index }: LifeSources): boolean {
    if (this.open === undefined || habits.namesLeader || this.#role === "leader") return false;
    const isView = ({ fact }: TimedFact): boolean => fact.type === "follows";
    const next = index.find(owner, justAfter(at), at + NOTICE_MS, isView)?.fact;
    return next === undefined || othersIn(next).length > 0;
  }
}
