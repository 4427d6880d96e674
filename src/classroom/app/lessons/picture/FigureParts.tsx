/**
 * Thumbnails for the parts of a figure in the Raft paper. Parts that the lesson hasn't reached are
 * empty.
 */
import type { LessonPlan } from "../../../core/lessons/index.ts";
import type { SimulationState } from "../../simulation-view.ts";
import { simulationState } from "../../simulation/index.ts";
import { lessonText } from "../lessons.text.ts";
import { useActions } from "../../../../app/ui/page/index.ts";
import { Button } from "../../../../app/ui/controls/index.ts";
import { figurePartOf } from "../lesson-plans.ts";
import { termClass } from "../../../../app/ui/term-class.ts";
import { statusOfServer } from "../../picture/index.ts";

export function FigureParts(props: { plan: LessonPlan; index: number; state: SimulationState }) {
  const { plan, index, state } = props;
  const actions = useActions();
  const parts = plan.steps.flatMap((planned, position) => {
    const name = figurePartOf(planned);
    return name === undefined ? [] : [{ planned, position, name }];
  });
  if (parts.length === 0) return null;
  return (
    <ol className="figure-parts" aria-label={lessonText.figureParts}>
      {parts.map(({ planned, position, name }) => (
        <li key={name} aria-current={position === index ? "step" : undefined}>
          {position < index ? (
            <Button
              className="figure-part"
              onClick={() =>
                actions.setLesson({ id: plan.lesson.id, step: planned.step.id, part: "end" })
              }
            >
              {name}
              <SmallLogs state={simulationState(planned.world)} />
            </Button>
          ) : (
            <span className="figure-part">
              {name} {position === index && lessonText.now}
              {position === index && <SmallLogs state={state} />}
            </span>
          )}
        </li>
      ))}
    </ol>
  );
}

function SmallLogs({ state }: { state: SimulationState }) {
  return state.nodes.map((node) => (
    <span key={node.id} className="small-log">
      <span translate="no">
        {statusOfServer(node) === "leader" ? <b>{node.name}</b> : node.name}
      </span>
      {node.log.map(({ index, term }) => (
        <i key={index} className={termClass(term)}>
          {term}
        </i>
      ))}
    </span>
  ));
}
