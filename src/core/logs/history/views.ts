/** Tracks when each member had no leader, by its own word. Whom it follows is in its status. */
import { during } from "../../base/index.ts";
import { type LogMember, othersIn } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, RETRY_MS } from "../read/times.ts";
import { justAfter } from "./fact-index.ts";
import type { LeaderlessView, LogHistory, TimedFact } from "./log-history.ts";
import { isStepDown } from "./lost-leaders.ts";
import type { ReignSources } from "./open-reign.ts";

/** The members whose last word by that time is that they have no leader. */
export function viewsAt({ views }: Pick<LogHistory, "views">, at: number): LogHistory["views"] {
  return during(views, at).filter(({ until }) => at < until);
}

class Speaker {
  view: LeaderlessView | undefined;
  hadLeader = false;
  role: TimedFact["fact"]["role"];
  term = Infinity;
}

export class Views {
  readonly #past: LeaderlessView[] = [];
  readonly #speakers = new PerMember(() => new Speaker());
  readonly #sources: ReignSources;

  constructor(sources: ReignSources) {
    this.#sources = sources;
  }

  get all(): readonly LeaderlessView[] {
    const open = [...this.#speakers.all.values()].flatMap(({ view }) => view ?? []);
    return [...this.#past, ...open].toSorted((a, b) => a.from - b.from);
  }

  /** Rule 2: a member's last word stands, until a line or a telling silence says otherwise. */
  add(timed: TimedFact): void {
    const { fact, at } = timed;
    const isWord = fact.type === "role" || fact.type === "follows";
    if (!isWord && fact.type !== "started" && fact.trouble !== "lost-majority") return;
    const own = this.#speakers.of(timed.owner);
    const isLed = fact.role === "leader" || fact.leader !== undefined;
    if (!isLed && fact.type !== "started" && fact.role !== "follower") this.#lose(own, timed);
    else if (fact.role !== "follower" || this.#mayHaveFound(own, timed)) this.end(timed.owner, at);
    own.hadLeader ||= isLed;
    own.role = fact.role ?? (isStepDown(timed, this.#sources.habits) ? "leader" : own.role);
    own.term = timed.term ?? own.term;
  }

  of(member: LogMember): LeaderlessView | undefined {
    return this.#speakers.of(member).view;
  }

  /** It has a leader again, or may have. The moment that an ordinary election takes is not kept. */
  end(member: LogMember, at: number): void {
    const own = this.#speakers.of(member);
    const { view } = own;
    if (view === undefined) return;
    view.until = at;
    if (view.hasSteppedDown || at - view.from > CLOCK_ERROR_MS) this.#past.push(view);
    own.view = undefined;
    own.hadLeader = false;
  }

  #lose(own: Speaker, timed: TimedFact): void {
    const { fact, owner, at, term = 0 } = timed;
    const hasSteppedDown = isStepDown(timed, this.#sources.habits);
    const skips = fact.type === "role" && term > own.term + 1;
    // It had a leader in between if it skips terms, misses heartbeats as a follower, or led.
    const wasLed = skips || (fact.type === "follows" && own.role === "candidate");
    const { lastAt = at } = own.view ?? {};
    const losesAnother = fact.lost !== undefined && own.view?.hasSteppedDown === true;
    const pauseMs = losesAnother ? CLOCK_ERROR_MS : wasLed || hasSteppedDown ? RETRY_MS : Infinity;
    if (at - lastAt > pauseMs) this.end(owner, lastAt);
    const view = (own.view ??= {
      member: owner,
      from: at,
      isSeen: own.hadLeader && !skips,
      lastAt: at,
      until: Infinity,
      lostLeader: undefined,
      hasSteppedDown,
    });
    view.lastAt = at;
    if (fact.lost === undefined || at - view.from > CLOCK_ERROR_MS) return;
    const lost = this.#sources.members.named(fact.lost);
    view.isSeen = true;
    if (lost !== owner && !fact.isShutDown) view.lostLeader = lost;
  }

  /** A rival's higher term also makes it a follower. Then it soon times out without a leader. */
  #mayHaveFound({ view, role }: Speaker, { owner, at }: TimedFact): boolean {
    const { habits, index } = this.#sources;
    if (view === undefined || habits.namesLeader || role === "leader") return false;
    const isView = ({ fact }: TimedFact): boolean => fact.type === "follows";
    const next = index.find(owner, justAfter(at), at + NOTICE_MS, isView)?.fact;
    return next === undefined || othersIn(next).length > 0;
  }
}
