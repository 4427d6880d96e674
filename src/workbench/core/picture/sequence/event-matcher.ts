/**
 * Tests events against a search and the hidden kinds. Each name is tested once and the result kept
 * in flat arrays, so that even a hundred thousand events are filtered quickly.
 */
import type { EventLogHistory } from "../../history/intake/index.ts";
import { OUTCOME, type EventLog } from "#viewer/core/event-log/index.ts";
import { familyOf, isReply, requestKindOf } from "#viewer/core/protocol/index.ts";
import { type SequenceSearch, type SearchCondition, termRangeOf } from "./sequence-search.ts";

export interface EventMatcher {
  /** Tests the kinds and nodes that have appeared since the last call. Call it before `matches`. */
  update(): void;
  /**
   * Whether the event at this index of the event log's columns matches the search and is not
   * hidden.
   */
  matches(index: number): boolean;
  /** Whether the term of any node is known, which a search by term needs. */
  readonly hasTerms: boolean;
}

interface MatcherInput {
  readonly eventLog: EventLog;
  readonly search: SequenceSearch;
  readonly hiddenKinds: ReadonlySet<string>;
  /** The displayed name of a node. After a change of names create a new matcher. */
  readonly nameOf: (uuid: string) => string;
  /**
   * Gives the sender's term at the time of an event, for searches by term. Without it, no event
   * matches a term.
   */
  readonly history?: EventLogHistory;
}

/** A search condition, with its result for each kind and each node, indexed by their ids. */
interface CompiledCondition {
  readonly condition: SearchCondition;
  /** The terms that match, if the condition is about terms. */
  readonly termRange: ReturnType<typeof termRangeOf>;
  kinds: Uint8Array;
  nodes: Uint8Array;
}

export function createEventMatcher(input: MatcherInput): EventMatcher {
  const { eventLog, search, hiddenKinds } = input;
  const groups = groupsOf(search.include);
  const unwanted = search.exclude.map(emptyCondition);
  const compiled = [...groups.flat(), ...unwanted];
  let hidden = new Uint8Array(0);
  let kinds = 0;
  let nodes = 0;
  const isPlain = compiled.length === 0;
  const test = createTest(input);

  return {
    get hasTerms() {
      return input.history?.tracks.hasTerms === true;
    },
    update() {
      const before = { kinds, nodes };
      kinds = eventLog.kinds.size;
      nodes = eventLog.uuids.size;
      hidden = grown(hidden, kinds);

      for (let id = before.kinds; id < kinds; id++) {
        hidden[id] = hiddenKinds.has(eventLog.kinds.textOf(id)) ? 1 : 0;
      }

      for (const one of compiled) {
        one.kinds = grown(one.kinds, kinds);
        one.nodes = grown(one.nodes, nodes);
        evaluateNames(one, input, before);
      }
    },
    matches(index) {
      if (hidden[eventLog.columns.kind[index] ?? 0] === 1) return false;
      if (isPlain) return true;
      return (
        groups.every((group) => group.some((one) => test(one, index))) &&
        !unwanted.some((one) => test(one, index))
      );
    },
  };
}

/**
 * Groups the conditions. An event must match one condition of every group. Conditions with the same
 * key share a group, and each plain word has its own.
 */
function groupsOf(
  conditions: readonly SearchCondition[],
): readonly (readonly CompiledCondition[])[] {
  const groups = new Map<string, CompiledCondition[]>();
  for (const condition of conditions) {
    const name = condition.key === "word" ? `word ${condition.text}` : condition.key;
    groups.set(name, [...(groups.get(name) ?? []), emptyCondition(condition)]);
  }
  return [...groups.values()];
}

function emptyCondition(condition: SearchCondition): CompiledCondition {
  const termRange = condition.key === "term" ? termRangeOf(condition.text) : undefined;
  return { condition, termRange, kinds: new Uint8Array(0), nodes: new Uint8Array(0) };
}

function grown(array: Uint8Array, length: number): Uint8Array<ArrayBuffer> {
  const copy = new Uint8Array(array.length >= length ? array.length : length * 2);
  copy.set(array);
  return copy;
}

function evaluateNames(
  { condition, kinds, nodes }: CompiledCondition,
  { eventLog, nameOf }: MatcherInput,
  before: { readonly kinds: number; readonly nodes: number },
): void {
  const { key, text } = condition;
  const says = (name: string): boolean => {
    const lower = name.toLowerCase();
    return key === "word" ? lower.includes(text) : lower === text;
  };
  for (let id = before.kinds; id < eventLog.kinds.size; id++) {
    const kind = eventLog.kinds.textOf(id);
    kinds[id] = says(kind) || (key === "kind" && otherNamesOf(kind).some(says)) ? 1 : 0;
  }

  for (let id = before.nodes; id < eventLog.uuids.size; id++) {
    const uuid = eventLog.uuids.textOf(id);
    nodes[id] = says(nameOf(uuid)) || says(uuid) ? 1 : 0;
  }
}

/** A search may call a kind by its family, as the links of 0.7.0 do. */
function otherNamesOf(kind: string): readonly string[] {
  const family = familyOf(kind);
  return isReply(kind) ? [family, `${familyOf(requestKindOf(kind))}-reply`] : [family];
}

/** Whether the label has a value between the name and `-reply`, as `phase-2-reply` has. */
function isValuedReply(name: string, kind: string, label: string): boolean {
  return kind === `${name}-reply` && label.includes("-reply") && !label.includes(kind);
}

function createTest({
  eventLog,
  history,
}: MatcherInput): (compiled: CompiledCondition, index: number) => boolean {
  const isOfTerm = ({ termRange }: CompiledCondition, index: number): boolean => {
    if (termRange === undefined) return false;
    const { source, at } = eventLog.columns;
    const sender = eventLog.uuids.textOf(source[index] ?? 0);
    const term = history?.tracks.termAt(sender, at[index] ?? 0);
    return term !== undefined && term >= termRange[0] && term <= termRange[1];
  };

  const labelOf = (index: number): string | undefined =>
    eventLog.labelAt(eventLog.first + eventLog.indexOf(index - eventLog.first))?.toLowerCase();

  const isLabelled = (text: string, index: number): boolean => {
    const label = labelOf(index);
    if (label === undefined) return false;
    const kind = eventLog.kinds.textOf(eventLog.columns.kind[index] ?? 0).toLowerCase();
    return label === text || isValuedReply(text, kind, label);
  };

  return (compiled, index) => {
    const { condition, kinds, nodes } = compiled;
    const { key, text } = condition;
    const { columns } = eventLog;
    const isSource = nodes[columns.source[index] ?? 0] === 1;
    const isTarget = nodes[columns.target[index] ?? 0] === 1;
    switch (key) {
      case "kind":
        return kinds[columns.kind[index] ?? 0] === 1 || isLabelled(text, index);
      case "from":
        return isSource;
      case "to":
        return isTarget;
      case "node":
        return isSource || isTarget;
      case "outcome":
        return columns.outcome[index] === OUTCOME[text as keyof typeof OUTCOME];
      case "term":
        return isOfTerm(compiled, index);
      case "word":
        return (
          kinds[columns.kind[index] ?? 0] === 1 ||
          isSource ||
          isTarget ||
          labelOf(index)?.includes(text) === true
        );
      default:
        return false;
    }
  };
}
