/** The state of a simulation's panel and stage: open section, node menu, found violation. */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import type { Fault } from "../../../core/teach/raft/index.ts";
import type { Run } from "../../../core/teach/simulation/index.ts";
import type { Violation } from "../../../core/teach/invariants/index.ts";

export type Section = "act" | "logs" | "why" | "rules" | "run";

export interface RuleViolation {
  readonly fault: Fault;
  readonly violation: Violation;
  /** Another property that the run violates first. */
  readonly earlierViolation: Violation | undefined;
  readonly run: Run;
  /** In milliseconds of the run. */
  readonly at: number;
}

export interface Classroom {
  readonly section: Section;
  /** The viewer draws a line to partition the network. */
  readonly isDrawing: boolean;
  /** The node whose menu is open, and the menu's position in the window. */
  readonly menu: { readonly uuid: string; readonly x: number; readonly y: number } | undefined;
  /** The result of the search; shown while its run is open. */
  readonly ruleViolation: RuleViolation | undefined;
}

export const classroom = createStore<Classroom>()(() => ({
  section: "act",
  isDrawing: false,
  menu: undefined,
  ruleViolation: undefined,
}));

export function useClassroom<T>(selector: (state: Classroom) => T): T {
  return useStore(classroom, selector);
}
