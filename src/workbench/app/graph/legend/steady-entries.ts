/** Keeps the legend's row still: what has been drawn stays listed for now, in a fixed order. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Scene } from "#viewer/core/picture/scene/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import type { AppState } from "../../store/index.ts";
import { pictureText } from "../picture.text.ts";
import {
  type LegendEntry,
  VOTE_RING,
  kindEntry,
  legendEntries,
  signEntry,
  voteEntry,
} from "./legend-entries.ts";

/** The row has no room to explain the notch. */
const LIVE_RING: LegendEntry = { ...VOTE_RING, text: pictureText.legend.liveVotes };

/**
 * What a demo's row lists from the start. A narrow row drops its last entries, so what stays in the
 * picture for long comes before the brief marks of an election.
 */
const USUAL_ENTRIES: readonly LegendEntry[] = [
  kindEntry("heartbeat", "heartbeat"),
  kindEntry("append-entries", "append-entries"),
  signEntry("reply"),
  signEntry("lost"),
  signEntry("timer"),
  kindEntry("request-vote", "request-vote"),
  LIVE_RING,
];
/** The order of every row. The other kinds follow, as they were first seen. */
const FIRST = [...USUAL_ENTRIES, voteEntry("granted"), voteEntry("refused")].map(keyOf);
/** The signs of a state, and not of a message. They come last, and leave when the state ends. */
const STATES = new Set(["failing", "empty", "current", "innerRing", "outerRing"]);
const LAST = ["failing", "empty", "traffic", "current", "innerRing", "outerRing"];
/** These are in every picture, and the row lists them only where it has room to spare. */
const FILLERS = new Set(["traffic", "current"]);

export interface Marks {
  /** All that the picture shows now. */
  readonly drawn: readonly LegendEntry[];
  /** Those that the row lists. */
  readonly listed: readonly LegendEntry[];
  /** Those for which a full row makes room, since no word in the picture explains them. */
  readonly needed: readonly LegendEntry[];
}

/**
 * Returns the marks that are in view. A demo's row follows no state, and leaves out the marks that
 * have their word beside them, so that it fits and stands still.
 */
export function marksInView(state: AppState, now: Instant, scene: Scene): Marks {
  const drawn = withoutTold(legendEntries(state, now, scene), state.showsBallots);
  const needed = drawn.filter((entry) => !FILLERS.has(keyOf(entry)) && lacksWord(entry, scene));
  const isLiveDemo = originTraits(state.cluster.origin).isDemo && state.slowMotion === undefined;

  return { drawn, needed, listed: isLiveDemo ? needed.filter(isPersistent) : drawn };
}

/** Leaves out the refusals, if the table beside the graph tells them. */
export function withoutTold(
  entries: readonly LegendEntry[],
  showsBallots: boolean,
): readonly LegendEntry[] {
  return showsBallots ? entries.filter((entry) => keyOf(entry) !== "refused") : entries;
}

/** Whether the entry only borrows its place in a full row: a vote, or what is unusual in a demo. */
export function isGuest(entry: LegendEntry, isDemo: boolean): boolean {
  const isUsual = USUAL_ENTRIES.some((usual) => keyOf(usual) === keyOf(entry));
  return entry.type === "vote" || (isDemo && !isUsual);
}

/** Whether the entry's mark is drawn without its word. */
function lacksWord(entry: LegendEntry, scene: Scene): boolean {
  const { plates, sightings } = scene;
  if (entry.type === "vote") {
    return (sightings?.bareVotes ?? []).some((bare) => bare === entry.vote);
  }
  return entry.type !== "kind" || plates.every(({ text }) => text !== entry.text);
}

/** Returns the row that follows `before`, now that the picture shows `inView`. */
export function steadyEntries(
  before: readonly LegendEntry[],
  inView: readonly LegendEntry[],
  { isDemo = false, isSimulation = false } = {},
): readonly LegendEntry[] {
  // The demo on real etcd has no timers.
  const usual = USUAL_ENTRIES.filter((entry) => isSimulation || keyOf(entry) !== "timer");
  const byKey = new Map<string, LegendEntry>();
  for (const entry of [...before.filter(isPersistent), ...(isDemo ? usual : []), ...inView]) {
    if (byKey.has(keyOf(entry))) continue;
    byKey.set(keyOf(entry), entry.type === "ring" ? LIVE_RING : entry);
  }
  return [...byKey.values()].toSorted((a, b) => rankOf(a) - rankOf(b));
}

function isPersistent(entry: LegendEntry): boolean {
  return !STATES.has(keyOf(entry));
}

/** Names what an entry explains, however the exporter spells it. */
export function keyOf(entry: LegendEntry): string {
  if (entry.type === "kind") return entry.kind === "heartbeat-reply" ? "reply" : entry.kind;
  if (entry.type === "vote") return entry.text;
  if (entry.type === "note") return entry.note;
  return entry.type === "sign" ? entry.sign : entry.type;
}

function rankOf(entry: LegendEntry): number {
  const key = keyOf(entry);
  return FIRST.includes(key) ? FIRST.indexOf(key) : FIRST.length + 1 + LAST.indexOf(key);
}
