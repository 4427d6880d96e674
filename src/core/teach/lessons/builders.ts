/** Short functions to write the steps of a lesson. */

import type { LogIndex, NodeId, RaftRole, Term } from "../raft/index.ts";
import { type Action, type HostActionType, seconds } from "../simulation/index.ts";
import type { LessonCondition } from "./condition.ts";
import type { StepAction, TimedText } from "./lesson.ts";

/** Names of the servers, as in the Raft paper. */
export const SERVERS = ["S1", "S2", "S3", "S4", "S5"];

export function act(action: Action, when?: LessonCondition): StepAction {
  return when === undefined ? { action } : { when, action };
}

export function host(type: HostActionType, node: NodeId, when?: LessonCondition): StepAction {
  return act({ type, node }, when);
}

export function write(
  node: NodeId,
  key: string,
  value: string,
  when?: LessonCondition,
): StepAction {
  return act({ type: "write", node, key, value }, when);
}

export function read(node: NodeId, key: string, when?: LessonCondition): StepAction {
  return act({ type: "read", node, key }, when);
}

export function partition(...groups: readonly (readonly NodeId[])[]): StepAction {
  return act({ type: "partition", groups });
}

export function after(time: number): LessonCondition {
  return { type: "after", time: seconds(time) };
}

export function role(node: NodeId, name: RaftRole, term?: Term): LessonCondition {
  return { type: "role", node, role: name, ...(term === undefined ? {} : { term }) };
}

export function leads(node: NodeId, term?: Term): LessonCondition {
  return role(node, "leader", term);
}

export function committed(index: LogIndex, ...nodes: readonly NodeId[]): LessonCondition {
  return all(...nodes.map((node): LessonCondition => ({ type: "committed", node, index })));
}

export function logEnd(least: LogIndex, ...nodes: readonly NodeId[]): LessonCondition {
  return all(...nodes.map((node): LessonCondition => ({ type: "log-end", node, least })));
}

export function logTerms(node: NodeId, ...terms: readonly Term[]): LessonCondition {
  return { type: "log-terms", node, terms };
}

export function all(...of: readonly LessonCondition[]): LessonCondition {
  return { type: "all", of };
}

/** A paragraph that appears as soon as the condition is met. */
export function once(when: LessonCondition, text: string): TimedText {
  return { when, text };
}
