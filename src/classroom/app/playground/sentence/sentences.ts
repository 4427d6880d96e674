/** Chooses the one sentence, and words it so that it is true of the state in view. */
import type { SimulationState, SimulationView, TimedExplanation } from "../../simulation-view.ts";
import { reachesMajority, whyNoMajority, summarizeCluster } from "./cluster-summary.ts";
import { hasCut } from "../moves.ts";
import { isRunningLeader } from "../targets.ts";

/** What happened, in bold, and the rest. */
export type Words = readonly [what: string, why: string];

/** In real time. News stays at least the first; after the second, the situation follows. */
const HOLD_MS = 3_000;
const STALE_MS = 7_000;

const BY_HAND = 6;
const RANKS: Readonly<Record<TimedExplanation["kind"], number>> = {
  action: BY_HAND,
  stopped: BY_HAND,
  added: BY_HAND,
  // An answer is told at once, or the sentence would still say that the client waits.
  client: BY_HAND,
  outcome: 5,
  "election-won": 4,
  "stepped-down": 4,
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

export interface ShownSentence {
  /** Undefined while the situation is shown. */
  readonly news: TimedExplanation | undefined;
  /** The sentence tells why an action was impossible, and gives way to anything. */
  readonly isWeak?: boolean;
  /** In real time. */
  readonly since: number;
  /** The newest explanation that has had its turn. */
  readonly seen: TimedExplanation | undefined;
}

export function nextShown(
  shown: ShownSentence | undefined,
  view: Pick<SimulationView, "explanations" | "state" | "playing" | "speed">,
  now: number,
): ShownSentence {
  const { state, playing, speed } = view;
  // Explanations arrive more often than the state that the ring shows.
  const all = view.explanations.filter(({ at }) => at <= state.at);
  // The run has just opened, or the viewer went back in it.
  if (shown === undefined || (shown.seen !== undefined && !all.includes(shown.seen))) {
    const seen = all.findLast(({ at }) => at < state.at);
    return nextShown({ news: undefined, since: -Infinity, seen }, view, now);
  }
  const oldest = state.at - STALE_MS * Math.max(1, speed);
  const fresh = all
    .slice(shown.seen ? all.indexOf(shown.seen) + 1 : 0)
    .filter((e) => e.at > oldest);
  const best = fresh.toSorted((a, b) => RANKS[a.kind] - RANKS[b.kind]).at(-1);
  const age = now - shown.since;
  const isOver = age >= HOLD_MS || shown.isWeak === true;
  if (best !== undefined && (RANKS[best.kind] === BY_HAND || isOver || !playing)) {
    if (RANKS[best.kind] === BY_HAND && playing) return { news: best, since: now, seen: best };
    // Nothing waits for a second turn, or it would be told long after it happened.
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

export function wordsOf(news: TimedExplanation | undefined, state: SimulationState): Words {
  if (news?.standsAlone === true) return [`${news.text}.`, news.sequel ?? ""];
  const node = state.nodes.find(({ uuid }) => uuid === news?.uuid);
  // Hopeless elections follow each other so closely that the situation never has its turn.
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

/** The first words of a fresh playground; undefined once anything is amiss. */
export function invitationOf(state: SimulationState): Words | undefined {
  const { kind, what } = summarizeCluster(state);
  const isFresh = state.nodes.every(({ term, status }) => term === 1 && status === "running");
  const canTakeOver = kind === "calm" && isFresh && !hasCut(state) && state.nodes.length > 2;
  return canTakeOver && state.setup.holdsTimers !== true
    ? [`${what}.`, "Crash it and see who takes over."]
    : undefined;
}
