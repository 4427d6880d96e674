/** The parts of a lesson's sheet: each step with a question, as it stands when that is asked. */
import {
  type LessonPlan,
  type LessonView,
  type PlannedStep,
  type Prediction,
} from "../../../../core/teach/lessons/index.ts";
import { replay } from "../../../../core/teach/simulation/index.ts";
import { simulationState } from "../../simulation/index.ts";
import type { SimulationState } from "../../simulation-view.ts";

export interface SheetPart {
  readonly planned: PlannedStep;
  readonly prediction: Prediction;
  readonly state: SimulationState;
  /** On paper there is room for one of the two. */
  readonly view: Exclude<LessonView, "both">;
}

export function sheetParts({ lesson, steps }: LessonPlan): readonly SheetPart[] {
  return steps.flatMap((planned) => {
    const { step, run, pausesAt } = planned;
    if (step.prediction === undefined) return [];
    const actions = run.actions.filter(({ at }) => at <= pausesAt);
    const { world } = replay({ ...run, actions, until: pausesAt });
    const view = lesson.view === "both" ? (step.isAboutLogs ? "logs" : "picture") : lesson.view;
    return [{ planned, prediction: step.prediction, state: simulationState(world), view }];
  });
}
