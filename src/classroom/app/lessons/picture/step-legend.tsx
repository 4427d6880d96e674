/** Chooses the legend of a lesson's step. */
import type { PlannedStep } from "#classroom/core/lessons/index.ts";
import {
  ENTRY_LEGEND,
  type LegendItem,
  MessageSign,
  RING_LEGEND,
  TIMER,
} from "../../picture/index.ts";
import { lessonText } from "../lessons.text.ts";

const { signs } = lessonText;

/** The symbols that appear in a step. */
export function stepLegend(
  { kinds, step }: PlannedStep,
  shows: { hasPicture: boolean; hasTimers: boolean; hasLogs: boolean },
): readonly LegendItem[] {
  const items: LegendItem[] = [];
  if (shows.hasPicture) {
    for (const [kind, text] of Object.entries(lessonText.kinds)) {
      const isLeftOut = kind === "heartbeat" && step.prediction?.about !== undefined;
      if (kinds.has(kind) && !isLeftOut) items.push([text, <MessageSign key={kind} kind={kind} />]);
    }
    if ([...kinds].some((kind) => kind.endsWith("-reply"))) items.push([signs.hollow]);
    if (kinds.has("request-vote") && step.prediction?.hidesMajority !== true) {
      items.push(RING_LEGEND);
    }
    if (shows.hasTimers) items.push([signs.timer, TIMER]);
  }

  if (shows.hasLogs) {
    items.push(...ENTRY_LEGEND);
    if (!shows.hasPicture && kinds.has("append-entries")) {
      items.push([lessonText.onItsWay, <MessageSign key="sent" kind="append-entries" />]);
    }
    if (step.marks !== undefined) items.push([signs.marks[step.marks]]);
  }

  return items;
}
