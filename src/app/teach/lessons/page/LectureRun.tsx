/** The way on from a run in a lecture, at the top of the simulation's panel. */
import { updateAddress } from "../../../browser/index.ts";
import { lessonText } from "../../lessons.text.ts";
import { useActions, useView } from "../../../parts/page/index.ts";
import { Button, IconButton } from "../../../parts/controls/index.ts";
import { placeInLecture } from "./lecture-run.ts";

export function LectureRun() {
  const actions = useActions();
  const { number, count, before, next } = placeInLecture(useView((view) => view.lesson));
  const leave = (): void => {
    actions.setLesson(undefined);
    updateAddress({ lecture: undefined, run: undefined });
  };
  return (
    <section className="lecture-run line" aria-label={lessonText.lecture.label}>
      <strong>{lessonText.lecture.label}</strong>
      <span className="muted">{lessonText.stepOf(number, count)}</span>
      {before !== undefined && (
        <Button className="button" onClick={() => actions.setLesson(before)}>
          {lessonText.back}
        </Button>
      )}
      {next !== undefined && (
        <Button className="button primary" onClick={() => actions.setLesson(next)}>
          {lessonText.onward.next}
        </Button>
      )}
      <IconButton icon="close" label={lessonText.lecture.leave} onClick={leave} />
    </section>
  );
}
