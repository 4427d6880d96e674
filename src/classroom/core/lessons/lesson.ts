/** A lesson as data: the setup of a simulation, and steps that it performs. */
import type { LogIndex, NodeId, Term } from "../raft/index.ts";
import type { Action, HostActionType, Question, SimulationSetup } from "../simulation/index.ts";
import { type LessonCondition, committed, leads } from "./condition.ts";

export interface Lesson {
  /** Used in links: lower-case letters and hyphens. */
  readonly id: string;
  readonly title: string;
  /** The learning goal, in one sentence. */
  readonly summary: string;
  readonly minutes: number;
  readonly view: LessonView;
  /** The logs show the command of each entry, such as "x = red", and not only its term. */
  readonly hasCommands?: true;
  readonly setup: SimulationSetup;
  readonly steps: readonly LessonStep[];
}

export interface LessonStep {
  /** Used in links; unique in the lesson. */
  readonly id: string;
  readonly title: string;
  /** The step's paragraphs. They appear in order, each as soon as its condition, if any, is met. */
  readonly text: readonly (string | TimedText)[];
  readonly marks?: LogMarks;
  /** The logs end in a column with the value that each server holds. */
  readonly hasValues?: true;
  /** Shows the logs rather than the picture, if there is room for only one of them. */
  readonly isAboutLogs?: true;
  /** Shows which members of its configuration agree with each leader or candidate. */
  readonly hasMembers?: true;
  /** The name of the client that makes this step's requests, in a lesson that has several. */
  readonly client?: string;
  /** Shows the client before its request arrives, for a question about what that will cause. */
  readonly opensWithClient?: true;
  /** Simulated time per real time; 1 by default. */
  readonly speed?: number;
  /** Performed in order, each when its condition is met. */
  readonly actions?: readonly StepAction[];
  /** Ends the step, once all actions are done. */
  readonly until: LessonCondition;
  readonly prediction?: Prediction;
  /** The id of an earlier step to continue from, in order to show another outcome. */
  readonly continuesFrom?: string;
}

export interface StepAction {
  /** When to perform the action. Without a condition, it follows the previous action at once. */
  readonly when: LessonCondition | undefined;
  readonly action: Action;
}

/** What the lesson shows: the servers with their messages, their logs, or both. */
export type LessonView = "picture" | "logs" | "both";

/**
 * What else the logs show: who voted, how far the leader knows each follower's log, or how far each
 * server knows that entries are committed.
 */
type LogMarks = "votes" | "progress" | "commit-index";

interface TimedText {
  readonly when: LessonCondition;
  readonly text: string;
}

/** A question in the middle of a step: the picture pauses, and plays on after the answer. */
export interface Prediction extends Question {
  /** When to ask, after the last paragraph. By default the question appears with that paragraph. */
  readonly asked?: LessonCondition;
  /** Until the question is answered, the logs hide whether these entries are committed. */
  readonly about?: readonly LessonEntry[];
  /** A candidate's ring has no notch, which would give the answer away. */
  readonly hidesMajority?: boolean;
}

export interface LessonEntry {
  readonly index: LogIndex;
  readonly term: Term;
}

/** Names of the servers, as in the Raft paper. */
export const SERVERS = ["S1", "S2", "S3", "S4", "S5"];

export function act(action: Action, when?: LessonCondition): StepAction {
  return { when, action };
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

/** A paragraph that appears as soon as the condition is met. */
export function once(when: LessonCondition, text: string): TimedText {
  return { when, text };
}

/** The usual first step: S1 is elected and, with `x`, commits that value on all five servers. */
export function firstLeader(x: string | undefined, ...text: readonly TimedText[]): LessonStep {
  return {
    id: "leader",
    title: "S1 leads five servers",
    text: ["The servers started without a leader.", ...text],
    speed: 3,
    actions: [host("time-out-now", 1), ...(x === undefined ? [] : [write(1, "x", x, leads(1))])],
    until: committed(x === undefined ? 1 : 2, 1, 2, 3, 4, 5),
  };
}
