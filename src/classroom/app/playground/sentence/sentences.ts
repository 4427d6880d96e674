/**
 * Chooses the sentence above the playground, and words it so that it is true of the state in view.
 */
import type { SimulationState, SimulationView, TimedExplanation } from "../../simulation-view.ts";
import {
  hasChangedMembers,
  reachesMajority,
  whyNoMajority,
  summarizeCluster,
} from "./cluster-summary.ts";
import { hasCut } from "../moves.ts";
import { isRunningLeader } from "../targets.ts";

/** A sentence in two parts: what happened, which is shown in bold, and why. */
export type Words = readonly [what: string, why: string];

/**
 * How long an event's sentence is shown, in real time. It holds off ordinary events for `HOLD_MS`,
 * and gives way to the cluster's summary after `STALE_MS`. That of a request stays.
 */
const HOLD_MS = 3_000;
const STALE_MS = 7_000;

const BY_HAND = 6;
const RANKS: Readonly<Record<TimedExplanation["kind"], number>> = {
  action: BY_HAND,
  stopped: BY_HAND,
  added: BY_HAND,
  // An answer to the client has top rank, or the sentence would still say that the client waits.
  client: BY_HAND,
  outcome: 5,
  "election-won": 4,
  "stepped-down": 4,
  split: 3,
  replaced: 3,
  members: 2,
  sent: 2,
  kept: 2,
  refused: 2,
  "election-started": 2,
  committed: 1,
  rebuilt: 1,
  "election-lost": 0,
};

export interface PlaygroundSentence {
  /** The event that the sentence describes. Undefined while it shows the cluster's summary. */
  readonly news: TimedExplanation | undefined;
  /** True for a sentence about a refused action, which any new event replaces at once. */
  readonly isWeak?: boolean;
  /** When the sentence appeared, in real time. */
  readonly since: number;
  /** The newest explanation that has already been shown or skipped. */
  readonly seen: TimedExplanation | undefined;
}

export function nextShown(
  shown: PlaygroundSentence | undefined,
  view: Pick<SimulationView, "explanations" | "state" | "playing" | "speed">,
  now: number,
): PlaygroundSentence {
  const { state, playing, speed } = view;
  // Ignore explanations that are ahead of the state in the ring, which is updated less often.
  const all = view.explanations.filter(({ at }) => at <= state.at);

  // Start afresh if the run has just opened, or if the user has gone back in it.
  if (shown === undefined || (shown.seen !== undefined && !all.includes(shown.seen))) {
    const seen = all.findLast(({ at }) => at < state.at);
    return nextShown({ news: undefined, since: -Infinity, seen }, view, now);
  }

  const oldest = state.at - STALE_MS * Math.max(1, speed);
  const fresh = all
    .slice(shown.seen ? all.indexOf(shown.seen) + 1 : 0)
    .filter((e) => e.at > oldest);
  if (isAboutRequest(shown.news) && !fresh.some((event) => !playing || endsRequestNews(event))) {
    return all.at(-1) === shown.seen ? shown : { ...shown, seen: all.at(-1) };
  }

  const best = fresh.toSorted((a, b) => RANKS[a.kind] - RANKS[b.kind]).at(-1);
  const age = now - shown.since;

  // A split is told at once, because the next election may begin before the hold is over.
  const isOver = age >= HOLD_MS || best?.kind === "split" || shown.isWeak === true;
  if (best !== undefined && (RANKS[best.kind] === BY_HAND || isOver || !playing)) {
    if (RANKS[best.kind] === BY_HAND && playing) return { news: best, since: now, seen: best };
    // The other new events are skipped, not queued, or they would be shown long after they
    // happened. Only replaced entries are added to a change of leader.
    const lost = fresh.filter(({ kind, at }) => kind === "replaced" && at >= best.at);
    const also = lost.find(({ uuid }) => uuid === best.uuid) ?? lost.at(-1);
    const isBoth = also !== undefined && RANKS[best.kind] === RANKS["stepped-down"];
    const news = isBoth ? { ...also, text: `${best.text}. ${also.text}` } : best;
    return { news, since: now, seen: all.at(-1) };
  }

  const isStale = playing ? age >= STALE_MS : (shown.news?.at ?? Infinity) <= oldest;
  return shown.news !== undefined && isStale
    ? { news: undefined, since: now, seen: shown.seen }
    : shown;
}

function isAboutRequest(news: TimedExplanation | undefined): boolean {
  return news?.request !== undefined || news?.kind === "outcome";
}

/** A press, a new leader, or news of a request. While the run is paused, each step is a press. */
function endsRequestNews({ kind }: TimedExplanation): boolean {
  return RANKS[kind] === BY_HAND || kind === "outcome" || kind === "election-won";
}

export function wordsOf(news: TimedExplanation | undefined, state: SimulationState): Words {
  if (news?.standsAlone === true) return [`${news.text}.`, news.sequel ?? ""];
  const node = state.nodes.find(({ uuid }) => uuid === news?.uuid);

  // Say right here that a candidate can't win. Its elections repeat too quickly for the cluster's
  // summary ever to appear.
  const isAsking = news?.kind === "election-started" && node?.ballot !== undefined;
  if (isAsking && state.setup.broken.length === 0 && !reachesMajority(state, node)) {
    return [`${node.name} asks for votes but cannot win:`, `${whyNoMajority(state, node)}.`];
  }

  if (news?.why !== undefined) return [`${news.text}:`, `${news.why}.`];
  const { kind, what, why, brief } = summarizeCluster(state);
  if (news === undefined) return [`${what}:`, `${why}.`];

  if (news.kind === "added") {
    const isOpen =
      node !== undefined && isRunningLeader(node) && node.commitIndex < (news.index ?? 0);
    return isOpen && !reachesMajority(state, node)
      ? [`${news.text} but cannot commit it:`, `${whyNoMajority(state, node)}.`]
      : [`${news.text}:`, "a leader commits its own term’s entry once a majority has stored it."];
  }

  const areWaiting = news.kind === "stopped" && kind === "waiting";
  if (areWaiting && state.setup.holdsTimers === true) return [`${news.text}:`, `${why}.`];

  const rest = areWaiting ? "the others wait until an election timer runs out" : brief;
  return [`${news.text}:`, `${rest}.`];
}

/**
 * The invitation to crash the leader in a new playground. Undefined once the cluster is disturbed.
 */
export function invitationOf(state: SimulationState): Words | undefined {
  const { kind, what } = summarizeCluster(state);
  const isFresh = state.nodes.every(({ term, status }) => term === 1 && status === "running");
  const canTakeOver = kind === "calm" && isFresh && !hasCut(state) && state.nodes.length > 2;
  return canTakeOver && !hasChangedMembers(state) && state.setup.holdsTimers !== true
    ? [`${what}.`, "Crash it and see who takes over."]
    : undefined;
}
