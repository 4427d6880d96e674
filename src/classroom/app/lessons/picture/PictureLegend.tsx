/** The legend of a lesson's pictures, on the screen and on paper. */
import type { ReactNode } from "react";
import type { PlannedStep } from "../../../core/lessons/index.ts";
import { VOTE_MARKS } from "../../../../core/picture/theme/index.ts";
import { VoteMark } from "../../../../app/ui/controls/index.ts";
import { lessonText } from "../lessons.text.ts";
import { MessageSign } from "./MovingParts.tsx";

const { signs } = lessonText;

export type LegendItem = readonly [text: string, symbol?: ReactNode];

export function PictureLegend(props: { className?: string; items: readonly LegendItem[] }) {
  return (
    <p className={`picture-key row ${props.className ?? ""}`}>
      {props.items.map(([text, symbol]) => (
        <span key={text}>
          {symbol} {text}
        </span>
      ))}
    </p>
  );
}

export const ENTRY_LEGEND: readonly LegendItem[] = [
  [signs.number],
  [signs.committed, <i key="committed" className="entry-cell committed t1" />],
  [signs.open, <i key="open" className="entry-cell open t1" />],
];

export const VOTE_LEGEND = (["granted", "refused"] as const).map((vote): LegendItem => [
  VOTE_MARKS[vote].text,
  <VoteMark key={vote} vote={vote} />,
]);

export const TIMER = (
  <svg viewBox="-12 -12 24 24" fill="none" strokeWidth={5} aria-hidden="true">
    <circle r="9" stroke="var(--timer-track)" />
    <path d="M0-9a9 9 0 0 1 0 18" stroke="var(--timer-left)" />
  </svg>
);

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
