/**
 * Thumbnails for the parts of a figure in the Raft paper. Parts that the lesson hasn't reached are
 * empty.
 */
import type { LessonEntry, LessonPlan } from "#classroom/core/lessons/index.ts";
import type { SimulationState } from "../../simulation-view.ts";
import { simulationState } from "../../simulation/index.ts";
import { lessonText } from "../lessons.text.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { figurePartOf } from "../lesson-plans.ts";
import { termClass } from "#workbench/app/ui/term-class.ts";
import { logRows, statusOfServer } from "../../picture/index.ts";

export function FigureParts(props: {
  plan: LessonPlan;
  index: number;
  state: SimulationState;
  /** The entries that an open question asks about. */
  about: readonly LessonEntry[];
}) {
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
              <SmallLogs state={simulationState(planned.world)} about={[]} />
            </Button>
          ) : (
            <span className="figure-part">
              {name} {position === index && lessonText.now}
              {position === index && <SmallLogs state={state} about={props.about} />}
            </span>
          )}
        </li>
      ))}
    </ol>
  );
}

function SmallLogs({ state, about }: { state: SimulationState; about: readonly LessonEntry[] }) {
  return logRows(state, undefined, about).map(({ node, cells }) => (
    <span key={node.id} className="small-log">
      <span translate="no">
        {statusOfServer(node) === "leader" ? <b>{node.name}</b> : node.name}
      </span>
      {cells.map((cell) => (
        <i key={cell.index} className={`entry-cell ${cell.state} ${termClass(cell.term)}`}>
          {cell.term}
        </i>
      ))}
    </span>
  ));
}
