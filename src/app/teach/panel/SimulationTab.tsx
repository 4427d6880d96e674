/** The simulation's panel, one section at a time. */
import { simulationText } from "../simulation.text.ts";
import { type KeyboardEvent, useId, useRef } from "react";
import { LECTURE_RUN } from "../../browser/index.ts";
import { lazyPart } from "../../parts/lazy/lazy-part.tsx";
import { useView } from "../../parts/page/index.ts";
import { tabAfter } from "../../panels/tab-after.ts";
import { ActionsSection } from "./actions/ActionsSection.tsx";
import { BreakRule } from "./break-a-rule/BreakRule.tsx";
import { ChosenMessage } from "./messages/ChosenMessage.tsx";
import { LogsSection } from "./inspect/LogsSection.tsx";
import { RunSection } from "./run/RunSection.tsx";
import { type Section, classroom, useClassroom } from "./classroom.ts";
import { useSimulation } from "./use-simulation.ts";
import { ExplanationsSection } from "./inspect/ExplanationsSection.tsx";
import { Button } from "../../parts/controls/index.ts";
import { addStyles } from "../../parts/lazy/lazy-styles.ts";
import css from "./simulation.css?inline";

// Also for the stage tools and the header's mark, which are loaded together with this panel.
addStyles(css);

const ExerciseBox = lazyPart(async () => (await import("../exercises/index.ts")).ExerciseBox);
const LectureRun = lazyPart(async () => (await import("../lessons/index.ts")).LectureRun);
const SECTIONS: readonly Section[] = ["act", "logs", "why", "rules", "run"];

export function SimulationTab() {
  const open = useSimulation();
  const section = useClassroom((state) => state.section);
  const isPast = useView((view) => view.time !== undefined);
  const hasTask = useView((view) => view.exercise !== undefined);
  const isInLecture = useView((view) => view.lesson?.id === LECTURE_RUN);
  const prefix = useId();
  if (open === undefined) {
    return (
      <div className="blank muted">
        <p className="blank-title">{simulationText.starting}</p>
      </div>
    );
  }
  const { violation, refusal, state } = open.simulation;
  return (
    <div className="classroom">
      {isInLecture && <LectureRun />}
      {hasTask && <ExerciseBox />}
      <SectionTabs section={section} prefix={prefix} />
      <div
        className="pane"
        role="tabpanel"
        id={`${prefix}-section`}
        aria-labelledby={`${prefix}-${section}`}
        tabIndex={0}
      >
        {isPast && <p className="note-box small">{simulationText.past(state.at)}</p>}
        {violation !== undefined && <p className="fallen">{simulationText.violation(violation)}</p>}
        {refusal !== undefined && section !== "logs" && <p className="refused">{refusal}</p>}
        <ChosenMessage {...open} />
        {section === "act" && <ActionsSection {...open} />}
        {section === "logs" && <LogsSection {...open} />}
        {section === "why" && <ExplanationsSection simulation={open.simulation} />}
        {section === "rules" && <BreakRule {...open} />}
        {section === "run" && <RunSection {...open} />}
      </div>
    </div>
  );
}

function SectionTabs({ section, prefix }: { section: Section; prefix: string }) {
  const tabs = useRef<HTMLDivElement>(null);
  const selectByKey = (event: KeyboardEvent): void => {
    const next = tabAfter(SECTIONS, section, event.key);
    if (next === undefined) return;
    event.preventDefault();
    classroom.setState({ section: next });
    tabs.current?.querySelector<HTMLElement>(`[data-section="${next}"]`)?.focus();
  };
  return (
    <div ref={tabs} className="sections" role="tablist" aria-label={simulationText.label}>
      {SECTIONS.map((name) => (
        <Button
          key={name}
          role="tab"
          data-section={name}
          id={`${prefix}-${name}`}
          className="section-tab muted small"
          aria-selected={name === section}
          aria-controls={`${prefix}-section`}
          tabIndex={name === section ? 0 : -1}
          onClick={() => classroom.setState({ section: name })}
          onKeyDown={selectByKey}
        >
          {simulationText.sections[name]}
        </Button>
      ))}
    </div>
  );
}
