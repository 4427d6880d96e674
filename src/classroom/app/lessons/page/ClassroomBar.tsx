/** The top bar of lessons and the playground, with the controls for moving between steps. */
import type { ReactNode } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { updateAddress } from "#workbench/app/browser/index.ts";
import { StopButton } from "#workbench/app/capture/RecordButton.tsx";
import { headerText } from "#workbench/app/header/header.text.ts";
import { projectorItem, themeGroup } from "#workbench/app/header/look-items.ts";
import { MenuButton } from "#workbench/app/ui/MenuButton.tsx";
import {
  Button,
  Icon,
  IconButton,
  Logo,
  Select,
  StepDots,
} from "#workbench/app/ui/controls/index.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import type { LessonPlace } from "#workbench/app/store/index.ts";
import { lessonListText, lessonSheetText, lessonText } from "../lessons.text.ts";
import {
  type StepInLesson,
  lessonNumber,
  placeInLecture,
  sheetPlaceOf,
  titleOf,
  navigationOf,
} from "../lesson-plans.ts";
import { useLessonProgress } from "../lesson-progress.ts";

export function ClassroomBar(props: {
  /** The screen's title, and any buttons that only this screen has. */
  children: ReactNode;
  leaveLabel: string;
  onProject: () => void;
}) {
  const actions = useActions();
  const isSharing = useAppStore((state) => state.isSharing);
  const theme = useAppStore((state) => state.theme);
  const list = (): void => actions.setListingLessons(true);

  return (
    <header className="lesson-bar">
      <Button
        className="lesson-brand line"
        aria-label={`${pageText.name}: ${lessonListText.title}`}
        onClick={list}
      >
        <Logo />
        <b translate="no">{pageText.name}</b>
      </Button>
      {props.children}
      <StopButton className="button quiet brief-stop" />
      <Button className="button quiet wide-only" onClick={list}>
        {lessonListText.title}
      </Button>
      <Button
        className="button quiet"
        aria-expanded={isSharing}
        onClick={() => actions.setSharing(!isSharing)}
      >
        {headerText.share}
      </Button>
      <MenuButton
        name={headerText.more.name}
        title={headerText.more.name}
        className="icon-button wide-only"
        isDetached
        groups={() => [{ items: [projectorItem(props.onProject)] }, themeGroup(theme, actions)]}
      >
        <Icon name="more" />
      </MenuButton>
      <IconButton icon="close" label={props.leaveLabel} onClick={() => actions.leaveClassroom()} />
    </header>
  );
}

export function LessonBar(props: { found: StepInLesson | undefined; onProject: () => void }) {
  const { found, onProject } = props;
  const actions = useActions();
  const lesson = found?.plan.lesson;

  return (
    <ClassroomBar leaveLabel={lessonText.leave} onProject={onProject}>
      <h1 key={lesson?.id} ref={focusTitle} tabIndex={-1}>
        {lesson === undefined ? (
          lessonText.introduction.bar
        ) : (
          <>
            <span className="muted">{lessonText.number(lessonNumber(lesson.id))}</span>{" "}
            <b>{lesson.title}</b>
          </>
        )}
      </h1>
      {found !== undefined && <StepChoice found={found} />}
      <span className="lesson-space" />
      {lesson !== undefined && (
        <Button
          className="button quiet wide-only"
          onClick={() => actions.setLesson(sheetPlaceOf(lesson.id))}
        >
          {lessonSheetText.print}
        </Button>
      )}
    </ClassroomBar>
  );
}

/** Called when a lesson opens, so that screen readers announce its title. */
function focusTitle(title: HTMLHeadingElement | null): void {
  moveFocus(title, { preventScroll: true });
}

/** The steps as a row of marks, with an invisible `select` on top. */
function StepChoice({ found }: { found: StepInLesson }) {
  const { steps, number } = navigationOf(found);
  const actions = useActions();
  const { finished } = useLessonProgress();
  const isFinished = ({ id, step }: LessonPlace): boolean => finished.includes(`${id}/${step}`);

  return (
    <label className="lesson-steps line">
      <StepDots
        count={steps.length}
        current={number - 1}
        isDone={(step) => steps[step] !== undefined && isFinished(steps[step])}
      />
      <span aria-hidden="true">{lessonText.stepOf(number, steps.length)}</span>
      <Select
        className=""
        aria-label={lessonText.step}
        value={number - 1}
        onChoice={(position) => actions.setLesson(steps[Number(position)])}
        options={steps.map((place, position) => [
          position,
          `${position + 1}. ${titleOf(place)}${isFinished(place) ? " ✓" : ""}`,
        ])}
      />
    </label>
  );
}

/** A lecture's Back, Next and Leave buttons, shown in the bar while one of its runs is open. */
export function LectureRun() {
  const actions = useActions();
  const { number, count, before, next } = placeInLecture(useAppStore((state) => state.lesson));

  const leave = (): void => {
    actions.setLesson(undefined);
    updateAddress({ lecture: undefined, run: undefined });
  };

  return (
    <section className="lecture-run line" aria-label={lessonText.lecture.label}>
      <span className="muted">{lessonText.stepOf(number, count)}</span>
      {before !== undefined && (
        <Button className="button quiet" onClick={() => actions.setLesson(before)}>
          {lessonText.back}
        </Button>
      )}
      {next !== undefined && (
        <Button className="button quiet" onClick={() => actions.setLesson(next)}>
          {lessonText.onward.next}
        </Button>
      )}
      <Button className="button quiet wide-only" title={lessonText.lecture.leave} onClick={leave}>
        {lessonText.lecture.leaveShort}
      </Button>
    </section>
  );
}
