/** All exercises, from easy to hard, with those that the user has solved. These open at their solution. */
import { EXERCISES } from "#classroom/core/exercises/index.ts";
import { forgetOperatorView } from "#workbench/app/browser/index.ts";
import { exerciseText } from "./exercises.text.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useSolutions, useSolvedExercises } from "./solved-exercises.ts";
import "./exercises.css";

/** `onChosen` is called before the exercise opens, so that a surrounding dialog can close. */
export function ExerciseList({ onChosen }: { onChosen?: () => void }) {
  const actions = useActions();
  const solved = useSolvedExercises();
  const solutions = useSolutions();

  return (
    <section className="exercise-list" aria-label={exerciseText.list}>
      <h2>{exerciseText.list}</h2>
      <p className="muted">{exerciseText.listHint}</p>
      <ul>
        {EXERCISES.map(({ id, title, task, level }) => (
          <li key={id}>
            <Button
              className="exercise-card lesson-box"
              onClick={() => {
                onChosen?.();
                forgetOperatorView();
                void actions.openExercise(id, solutions[id]);
              }}
            >
              <b>{title}</b>{" "}
              <small className={solved.includes(id) ? "exercise-solved" : "muted"}>
                {solved.includes(id) ? exerciseText.solved : level}
              </small>{" "}
              <span className="muted">{task}</span>
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
