/**
 * The classroom's timeline: bars that show who led when, marks for what was done, and the playhead.
 * The caller adds the way to seek, because dragging moves the playhead in the playground, but
 * scrolls the strip of a student's test.
 */
import type { ComponentProps } from "react";
import type { StripScale, StripStop } from "./strip-scale.ts";

/** The lane for marks of single instants. All other lanes hold bars. */
export const MARK_LANE = 0;

// In layout units: the estimated width of a letter, a label's padding, and the gap between labels.
const LETTER = 9.2;
const PADDING = 22;
const GAP = 4;

export interface StripItem extends StripStop {
  /** The time at which a bar ends, or beyond which a mark's label must not reach. */
  readonly until?: number;
  /** Alternative labels, longest first. The first one that fits is shown. */
  readonly labels: readonly string[];
  readonly className: string;
  readonly title?: string;
}

/** The room that a label needs, including the gap after it. */
export function labelWidth(label: string): number {
  return label.length * LETTER + PADDING + GAP;
}

interface LeaderStripProps extends ComponentProps<"div"> {
  /** The items that `scale` was made for. Within a lane they must be sorted by time. */
  readonly items: readonly StripItem[];
  readonly scale: StripScale;
  /** The time of the playhead. */
  readonly at: number;
  readonly isPast?: boolean;
  /** Items outside these two positions are not rendered. By default all items are. */
  readonly rendered?: readonly [from: number, to: number];
}

export function LeaderStrip(props: LeaderStripProps) {
  const { items, scale, at, isPast, rendered, className = "", children, ...attributes } = props;
  const [from, to] = rendered ?? [-Infinity, Infinity];

  const spans = Array.from(items, (item, index) => {
    const left = scale.lefts[index] ?? 0;
    const length = item.until === undefined ? 0 : scale.xOf(item.until) - left;
    const width = Math.max((item.width ?? 0) - GAP, length);
    if (left + width < from || left > to) return null;

    // The label must end before the next item in the lane, which may overlap this one.
    const room = Math.min(width, (scale.lefts[nextInLane(items, index)] ?? Infinity) - left);
    const label = item.labels.find((each) => labelWidth(each) - GAP <= room + 0.01);
    const isMark = item.lane === MARK_LANE;

    return (
      <span
        key={index}
        className={item.className}
        style={{ left: scale.toCss(left), [isMark ? "maxWidth" : "width"]: scale.toCss(width) }}
        title={item.title}
        data-at={isMark ? item.at : undefined}
      >
        {label !== undefined && <span data-at={item.at}>{label}</span>}
      </span>
    );
  });

  return (
    <div className={`play-strip ${className}`} {...attributes}>
      {spans}
      <span
        className={isPast ? "head is-past" : "head"}
        style={{ left: scale.toCss(scale.xOf(at)) }}
      />
      {children}
    </div>
  );
}

/** The start time of the mark or label that was clicked; undefined for a click anywhere else. */
export function clickedItemTime(target: EventTarget): number | undefined {
  const at = target instanceof HTMLElement ? target.dataset["at"] : undefined;
  return at === undefined ? undefined : Number(at);
}

/** The index of the next item in the same lane, or `items.length` if there is none. */
function nextInLane(items: readonly StripItem[], index: number): number {
  let next = index + 1;
  while (next < items.length && items[next]?.lane !== items[index]?.lane) next += 1;
  return next;
}
