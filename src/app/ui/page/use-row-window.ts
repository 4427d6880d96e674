/**
 * The rows of a long list that are in view. All have one height, so that they are computed and
 * not measured: a list of 262,144 rows costs as much as one of 30.
 */
import { type RefObject, useCallback, useLayoutEffect, useState } from "react";

/** Before the first measurement: more rows than most screens show. */
const INITIAL = { from: 0, to: 40, rowPx: 24 };

/**
 * `rowHeight` names the custom property, in rem, by which the style sheet sizes the rows. Call
 * `measure` when the list scrolls; `rowPx` is a row's height in CSS pixels.
 */
export function useRowWindow(
  scroller: RefObject<HTMLElement | null>,
  count: number,
  rowHeight: `--${string}`,
) {
  const [rows, setRows] = useState(INITIAL);
  const measure = useCallback(() => {
    const element = scroller.current;
    if (element === null) return;
    const rowPx = rowPixels(element, rowHeight);
    const { from, to } = visibleRows(element.scrollTop, element.clientHeight, rowPx);
    setRows((old) =>
      old.from === from && old.to === to && old.rowPx === rowPx ? old : { from, to, rowPx },
    );
  }, [scroller, rowHeight]);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    // An observer calls back once at the start, too.
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [scroller, measure]);
  return {
    from: Math.min(rows.from, count),
    to: Math.min(rows.to, count),
    rowPx: rows.rowPx,
    measure,
  };
}

function rowPixels(element: Element, rowHeight: string): number {
  const rems = Number.parseFloat(getComputedStyle(element).getPropertyValue(rowHeight));
  const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const pixels = rems * rem;
  // Without the style sheet there is no height, and the list would be endless.
  return pixels > 0 ? pixels : INITIAL.rowPx;
}

interface RowRange {
  readonly from: number;
  /** The first row after the range. */
  readonly to: number;
}

/** More rows at each end, so that a flick of the wheel shows no gap. */
const MARGIN = 8;
/** Ranges begin at multiples of this, so that scrolling by a pixel renders nothing. */
const STRIDE = 4;

/** Computes which rows of a list are in view, when all have the same height. */
export function visibleRows(scrollTop: number, height: number, rowPx: number): RowRange {
  const first = Math.floor(Math.max(0, scrollTop) / rowPx);
  const from = Math.max(0, Math.floor((first - MARGIN) / STRIDE) * STRIDE);
  const rows = Math.ceil(height / rowPx) + 2 * MARGIN + STRIDE;
  return { from, to: from + rows };
}
