/**
 * A follower's state may be blank, and some encoders leave out blank fields, as Go's `omitempty`
 * does. Other exporters leave out what has not changed, or what they don't know. An exporter has the
 * *habit* of leaving out blanks if it lists only some nodes with a state, gives a peer one, and
 * never spells out a follower.
 *
 * For example, a list has a as `current|leader`, and b and c without a state. They may be followers,
 * or the exporter may know only its own role. If it later calls b `inactive`, it does know about its
 * peers, so c is a follower.
 */
import type { Instant } from "../base/index.ts";
import type { Message, NodeChangeMessage, NodeReport } from "../protocol/index.ts";
import { actsAsLeader } from "./cluster-node.ts";
import type { ClusterDraft } from "./draft.ts";
import { type OnNodeChange, storeNodes, upsertNodes } from "./node-edits.ts";
import { lacksOnlyState } from "./stateless-peers.ts";
import { withoutRole } from "./unreported-leader.ts";

/** What is known of one connection's way with blanks. */
export interface BlankHabit {
  /** It is `maybe` once a list has given only some nodes a state, and undefined before that. */
  omitsBlanks: boolean | "maybe" | undefined;
}

/** `hasFilledBlanks` says that the source leaves out blank states, and that they are filled in. */
type FilledMessage = Message & { readonly hasFilledBlanks?: true };

/**
 * Returns the message with the blank states that its source has left out, and updates `source`.
 * Several readers may do this to one message in turn.
 */
export function withBlanks(source: BlankHabit, message: FilledMessage): FilledMessage {
  if (message.type === "event" || "isInferred" in message) return message;
  if (message.hasFilledBlanks) source.omitsBlanks = true;
  if (message.hasFilledBlanks || source.omitsBlanks === false) return message;

  source.omitsBlanks =
    message.type === "state"
      ? habitAfterList(source.omitsBlanks, message.nodes)
      : habitAfterChange(source.omitsBlanks, message);

  if (source.omitsBlanks !== true) return message;

  return message.type === "state"
    ? { ...message, nodes: message.nodes.map(withBlank), hasFilledBlanks: true }
    : { ...message, node: withBlank(message.node), hasFilledBlanks: true };
}

type Habit = BlankHabit["omitsBlanks"];

function habitAfterList(before: Habit, nodes: readonly NodeReport[]): Habit {
  if (nodes.some(spellsFollower)) return false;
  const isMixed = nodes.some(lacksOnlyState) && nodes.some(({ state }) => state !== undefined);
  const habit = before ?? (isMixed ? "maybe" : undefined);
  return habit === "maybe" && nodes.some(exceedsOwnRole) ? true : habit;
}

function habitAfterChange(before: Habit, { action, node }: NodeChangeMessage): Habit {
  if (action === "delete") return before;
  if (spellsFollower(node)) return false;
  return before === "maybe" && exceedsOwnRole(node) ? true : before;
}

/**
 * Does that for the reducer, and corrects the nodes that were listed before if the message shows the
 * habit or disproves it.
 */
export function applyBlanks(
  draft: ClusterDraft,
  sent: Message,
  at: Instant,
  onChange: OnNodeChange,
): Message {
  const before = draft.omitsBlanks;
  const message = withBlanks(draft, sent);
  if (before === "maybe" && draft.omitsBlanks === true) fillEarlierBlanks(draft, at, onChange);
  if (before === true && draft.omitsBlanks === false) takeBackBlanks(draft, at, onChange);
  return message;
}

function fillEarlierBlanks(draft: ClusterDraft, at: Instant, onChange: OnNodeChange): void {
  const reports = [...draft.nodes.values()].flatMap((node) => {
    const { uuid, commonName, addr, isStateless, isStale } = node;
    const mayFollow = isStateless && !isStale && !actsAsLeader(node);
    return mayFollow && lacksOnlyState({ uuid, commonName, addr }) ? { uuid, state: "" } : [];
  });
  upsertNodes(draft, reports, { at, isListed: false }, onChange);
}

/** The peers that were taken for followers only lacked a state, so their roles are unknown again. */
function takeBackBlanks(draft: ClusterDraft, at: Instant, onChange: OnNodeChange): void {
  const peers = [...draft.nodes.values()].filter((node) => !node.isExporter);
  const guessed = peers.filter(({ role }) => role === "follower");
  const unknown = guessed.map((node) => ({ ...withoutRole(node, at), isStateless: true as const }));
  storeNodes(draft, unknown, onChange);
}

/** A state that is read as a blank one, but doesn't spell out a follower. */
const NO_WORDS = "|";
/** Begins a state in which we have spelled out a follower that the source had left blank. */
const FILLED = "||";

/** A blank beside other words names no role, so `inactive|follower` must keep both. */
function withBlankFollower(state: string): string {
  const rest = state.replace(/\|follower\b|^follower\b\|?/i, "");
  return rest === state || rest === "" || rest === "current" ? rest : FILLED + state;
}

/** Lists nodes as their source would, so that a viewer who joins late recognises its habit too. */
export function withoutBlanks(
  source: Partial<BlankHabit>,
  nodes: readonly NodeReport[],
): readonly NodeReport[] {
  if (source.omitsBlanks !== true) {
    const showsHabit = habitAfterList(undefined, nodes) === true;
    return showsHabit ? nodes.map((report) => ({ state: "unknown", ...report })) : nodes;
  }

  const states = nodes.map(({ state }) => state && withBlankFollower(state));
  // A list in which no peer has a state would show no habit.
  const hasPeerState = states.some((state) => state && !isOwn(state));
  const keepsState = hasPeerState ? -1 : states.indexOf("");

  return nodes.map((report, index) => {
    const { state: _, ...others } = report;
    const state = states[index];
    if (state === undefined) return report;
    const isLeftOut = state === "" && lacksOnlyState(others) && index !== keepsState;
    return isLeftOut ? others : { ...others, state: state || NO_WORDS };
  });
}

function spellsFollower({ state }: NodeReport): boolean {
  if (state === undefined || state.startsWith(FILLED)) return false;
  return state === "" || /\bfollower\b/i.test(state);
}

/**
 * An exporter knows more than its own role if it gives a peer any state. So does one that calls its
 * own node `inactive`, which only an observer outside the daemon can do.
 */
function exceedsOwnRole({ state }: NodeReport): boolean {
  return state !== undefined && (!isOwn(state) || /\binactive\b/i.test(state));
}

function isOwn(state: string): boolean {
  return /\bcurrent\b/i.test(state);
}

function withBlank(report: NodeReport): NodeReport {
  return lacksOnlyState(report) ? { ...report, state: "" } : report;
}
