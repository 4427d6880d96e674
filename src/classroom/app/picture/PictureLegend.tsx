/** The legend below the ring and the logs, and the items that several screens put in it. */
import type { ReactNode } from "react";
import { VOTE_MARKS } from "#viewer/core/picture/theme/index.ts";
import { RingSign, VoteMark } from "#workbench/app/ui/controls/index.ts";
import { pictureText } from "./picture.text.ts";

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
  [pictureText.entries.number],
  [pictureText.entries.committed, <i key="committed" className="entry-cell committed t1" />],
  [pictureText.entries.open, <i key="open" className="entry-cell open t1" />],
];

export const RING_LEGEND: LegendItem = [pictureText.ring, <RingSign key="ring" />];

export const VOTE_LEGEND: readonly LegendItem[] = [
  RING_LEGEND,
  ...(["granted", "refused"] as const).map((vote): LegendItem => [
    VOTE_MARKS[vote].text,
    <VoteMark key={vote} vote={vote} />,
  ]),
];

export const TIMER = (
  <svg viewBox="-12 -12 24 24" fill="none" strokeWidth={5} aria-hidden="true">
    <circle r="9" stroke="var(--timer-track)" />
    <path d="M0-9a9 9 0 0 1 0 18" stroke="var(--timer-left)" />
  </svg>
);
