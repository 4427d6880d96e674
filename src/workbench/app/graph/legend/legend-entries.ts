/**
 * Lists what a scene shows, for a shared image and for the row below the graph, which keeps what it
 * has listed. The rarest come first, because a video's one line drops its last entries.
 */
import { type Instant, displayText } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { CIRCLE_LIMIT } from "#viewer/core/picture/layout/index.ts";
import { EMPTY, NODE_FLAG, type Scene } from "#viewer/core/picture/scene/index.ts";
import {
  type LookOf,
  CUSTOM_LOOKS,
  VOTE_MARKS,
  voteOfKind,
} from "#viewer/core/picture/theme/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import { type AppState, wordedReplay } from "../../store/index.ts";
import { pictureText } from "../picture.text.ts";
import { kindsInView } from "./legend-rows.ts";

/** The symbols of the legend as SVG paths. Each is 14 pixels high. */
export const SIGNS = {
  link: { width: 30, d: "M1 7h28" },
  reply: { width: 30, d: "M1 7h3m3 0a4.5 4.5 0 0 0 9 0A4.5 4.5 0 0 0 7 7m12 0h3m1-4 5 4-5 4" },
  traffic: { width: 30, d: "M0 7l30-4v8z" },
  unused: { width: 30, d: "M1 7h20m0-3 7 3-7 3z" },
  lost: { width: 14, d: "m2 2 10 10m0-10L2 12" },
  timer: { width: 14, d: "M7 2a5 5 0 1 1-4.3 7.5" },
  failing: { width: 30, d: "M1 7h5m5 0h5m4-4 8 8m0-8-8 8" },
};

type Vote = "granted" | "refused" | undefined;
/** A note has no symbol. It explains a word of the picture, or where its nodes stand. */
type Note = "empty" | "innerRing" | "outerRing";

export type LegendEntry = { readonly text: string } & (
  | { readonly type: "kind"; readonly kind: string }
  | { readonly type: "vote"; readonly vote: Vote }
  | { readonly type: "sign"; readonly sign: keyof typeof SIGNS }
  | { readonly type: "ring"; readonly isOfEntry: boolean }
  | { readonly type: "note"; readonly note: Note }
  | { readonly type: "current" }
);

const MOST_LETTERS = 24;
const VOTE_REQUEST = "request-vote";
const text = pictureText.legend;

export function signEntry(sign: keyof typeof SIGNS): LegendEntry {
  return { type: "sign", sign, text: text[sign] };
}

export function noteEntry(note: Note): LegendEntry {
  return { type: "note", note, text: text[note] };
}

export function voteEntry(vote: Vote): LegendEntry {
  return { type: "vote", vote, text: VOTE_MARKS[vote ?? "unanswered"].text };
}

/**
 * Builds the entry for a kind of message. `kind` is the name of its look, and `name` the text to
 * show.
 */
export function kindEntry(kind: string, name: string): LegendEntry {
  const vote = voteOfKind(kind);
  return vote === undefined
    ? { type: "kind", kind, text: displayText(name, MOST_LETTERS) }
    : voteEntry(vote);
}

export const VOTE_RING: LegendEntry = { type: "ring", isOfEntry: false, text: text.votes };
const ENTRY_RING: LegendEntry = { type: "ring", isOfEntry: true, text: text.copies };
export const VOTE_ENTRIES = [
  VOTE_RING,
  ...(["granted", "refused", undefined] as const).map(voteEntry),
];
const CURRENT: LegendEntry = { type: "current", text: text.exporter };

export function legendEntries(
  { session, cluster, slowMotion }: AppState,
  now: Instant,
  scene: Scene | undefined,
): readonly LegendEntry[] {
  if (session === undefined || scene === undefined) return [];
  const { lookOf } = scene;
  if (slowMotion && slowMotion.replay.type !== "election") {
    return writeEntries(wordedReplay(slowMotion).steps, lookOf);
  }

  const timer = scene.hasTimers && !scene.greyed ? [signEntry("timer")] : [];
  if (slowMotion !== undefined) {
    return [...electionEntries(wordedReplay(slowMotion).steps, lookOf), ...timer];
  }

  const hasArrows = cluster.nodes.size <= CIRCLE_LIMIT;
  const { kinds, hasReplies, hasLost } = kindsInView(scene, now);

  return [
    scene.rings.size > 0 && VOTE_RING,
    scene.failing !== undefined && signEntry("failing"),
    [...scene.values.values()].some((value) => value.text === EMPTY) && noteEntry("empty"),
    hasLost && signEntry("lost"),
    ...timer,
    ...kinds.map(([look, word]) => kindEntry(look, word)),
    hasReplies && (hasArrows ? signEntry("reply") : kindEntry("heartbeat-reply", text.reply)),
    // A demo has too little traffic for the widths to matter.
    kinds.length > 0 && hasArrows && !originTraits(cluster.origin).isDemo && signEntry("traffic"),
    hasEye(scene) && CURRENT,
  ].filter((entry) => entry !== false);
}

function hasEye({ nodes }: Scene): boolean {
  return nodes.flags.subarray(0, nodes.count).some((flags) => (flags & NODE_FLAG.current) !== 0);
}

/**
 * Returns the entries for an election in slow motion. They cover all its steps, so that the row
 * doesn't change from step to step.
 */
function electionEntries(steps: readonly ReplayStep[], lookOf: LookOf): readonly LegendEntry[] {
  const messages = steps.flatMap((step) => step.messages);
  const hasVotes =
    messages.some(({ vote }) => vote) || steps.some(({ tallies }) => tallies.length > 0);
  const hasLost = messages.some(({ isLost }) => isLost);
  const words = [...new Set(messages.map(({ details }) => details))]
    .filter((word) => CUSTOM_LOOKS.includes(lookOf(word)))
    .map((word) => kindEntry(lookOf(word), word));
  const hasRequests = messages.some(({ details }) => lookOf(details) === VOTE_REQUEST);
  return [
    ...(hasVotes ? VOTE_ENTRIES : []),
    ...(hasRequests ? [kindEntry(VOTE_REQUEST, VOTE_REQUEST)] : []),
    ...words,
    ...(hasLost ? [signEntry("lost")] : []),
  ];
}

function writeEntries(steps: readonly ReplayStep[], lookOf: LookOf): readonly LegendEntry[] {
  const messages = steps.flatMap((step) => [...step.messages, ...step.requests]);
  const kinds = new Set(messages.flatMap(({ details, isReply }) => (isReply ? [] : details)));
  return [
    steps.some(({ tallies }) => tallies.length > 0) && ENTRY_RING,
    messages.some(({ isLost }) => isLost) && signEntry("lost"),
    ...[...kinds].map((kind) => kindEntry(lookOf(kind), kind)),
    messages.some(({ isReply }) => isReply) && signEntry("reply"),
  ].filter((entry) => entry !== false);
}
