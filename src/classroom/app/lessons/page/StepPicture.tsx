/** The picture of a step: the servers in a ring, their logs, or both, with a legend. */
import type { LessonView } from "#classroom/core/lessons/index.ts";
import type { StepInLesson } from "../lesson-plans.ts";
import { ClientLine, requestsAt } from "../picture/Clients.tsx";
import { FigureParts } from "../picture/FigureParts.tsx";
import { LogGrid } from "../picture/LogGrid.tsx";
import { PictureLegend, columnCount, focusedOn } from "../../picture/index.ts";
import { MemberLists } from "../picture/MemberLists.tsx";
import { LessonRing } from "../picture/LessonRing.tsx";
import { PlayButton, TryButton } from "./StepButtons.tsx";
import type { OpenStep } from "./use-step.ts";
import { stepLegend } from "../picture/step-legend.tsx";

/**
 * The id of the popover that holds the legend on a phone, where it doesn't fit below the picture.
 */
export const KEY_POPOVER = "lesson-key";

export function StepPicture(props: {
  found: StepInLesson;
  open: OpenStep;
  view: LessonView;
  isProjected: boolean;
}) {
  const { found, open, view } = props;
  const { plan, planned, index } = found;
  const { simulation } = open;
  if (simulation === undefined) return <div className="ring-picture" />;

  const hasPicture = view !== "logs";
  const hasLogs = view !== "picture";
  const { view: lessonView, hasCommands = false } = plan.lesson;
  const requests = requestsAt(planned, open.at);
  const hasTimers = lessonView === "picture";
  const key = <PictureLegend items={stepLegend(planned, { hasPicture, hasLogs, hasTimers })} />;
  const about = planned.step.prediction?.about ?? [];
  const asked = open.state === "answered" || open.state === "finished" ? [] : about;

  // Reserve columns for the whole lesson, except on a projector, where space is short.
  const columns = columnCount(props.isProjected ? plan.steps.slice(0, index + 1) : plan.steps);
  return (
    <>
      {hasPicture && (
        <LessonRing
          state={focusedOn(about, simulation)}
          requests={requests}
          hasTimers={hasTimers}
          hidesMajority={planned.step.prediction?.hidesMajority}
          hasValues={hasCommands}
        />
      )}
      {hasPicture && planned.step.hasMembers === true && <MemberLists state={simulation} />}
      {hasLogs && (
        <LogGrid
          state={simulation}
          planned={planned}
          columns={columns}
          hasCommands={hasCommands}
          about={asked}
        />
      )}
      {view === "logs" && lessonView === "both" && (
        <ClientLine state={simulation} request={requests.at(-1)} />
      )}
      <div className="lesson-under line">
        <PlayButton open={open} />
        {key}
        <TryButton found={found} open={open} />
      </div>
      {hasLogs && !hasPicture && (
        <FigureParts plan={plan} index={index} state={simulation} about={asked} />
      )}
      <div id={KEY_POPOVER} popover="auto">
        {key}
      </div>
    </>
  );
}
