/** The parts of the paper's figure that a lesson has shown so far; those to come are empty. */
import type { LessonPlan, PlannedStep } from "../../../../core/teach/lessons/index.ts";
import type { SimulatedNode, SimulationState } from "../../simulation-view.ts";
import { lessonText } from "../../lessons.text.ts";
import { useActions } from "../../../parts/page/index.ts";
import { Button } from "../../../parts/controls/index.ts";
import { partOf } from "../lesson-plans.ts";
import { termClass } from "./server-status.ts";

export function FigureParts(props: { plan: LessonPlan; index: number; state: SimulationState }) {
  const { plan, index, state } = props;
  const actions = useActions();
  const parts = plan.steps.flatMap((planned, position) => {
    const name = partOf(planned);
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
              <SmallLogs logs={logsAfter(planned)} />
            </Button>
          ) : (
            <span className="figure-part">
              {name}
              {position === index && (
                <>
                  {` ${lessonText.now}`}
                  <SmallLogs logs={state.nodes.map(smallLogOf)} />
                </>
              )}
            </span>
          )}
        </li>
      ))}
    </ol>
  );
}

interface SmallLog {
  readonly name: string;
  readonly isLeader: boolean;
  readonly entries: readonly { readonly index: number; readonly term: number }[];
}

function logsAfter({ world }: PlannedStep): readonly SmallLog[] {
  return world.hosts.map(({ name, status, raft, disk }) => ({
    name,
    isLeader: status === "running" && raft.role === "leader",
    entries: disk.entries,
  }));
}

function smallLogOf({ name, status, role, log }: SimulatedNode): SmallLog {
  return { name, isLeader: status === "running" && role === "leader", entries: log };
}

function SmallLogs({ logs }: { logs: readonly SmallLog[] }) {
  return logs.map(({ name, isLeader, entries }) => (
    <span key={name} className="small-log">
      <span>{isLeader ? <b>{name}</b> : name}</span>
      {entries.map(({ index, term }) => (
        <i key={index} className={termClass(term)}>
          {term}
        </i>
      ))}
    </span>
  ));
}
