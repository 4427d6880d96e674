/**
 * Finds the visible rows of a long list, so that only those are rendered. All rows have the same
 * height, so none needs measuring: a list of 262,144 rows costs as much as one of 30.
 */
import { type RefObject, useCallback, useLayoutEffect, useState } from "react";

/** The rows to render before the list is first measured: more than most screens show. */
const INITIAL = { from: 0, to: 40, rowPx: 24 };

/**
 * Returns the range of rows to render, and `rowPx`, a row's height in CSS pixels. `rowHeight` names
 * the CSS custom property, in rem, that sets this height. Call `measure` when the list scrolls.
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
    // A ResizeObserver also calls back once at the start, which gives the first measurement.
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
  // Use a default height if the style sheet is missing; otherwise the range would be infinite.
  return pixels > 0 ? pixels : INITIAL.rowPx;
}

interface RowRange {
  readonly from: number;
  /** The first row after the range. */
  readonly to: number;
}

/** Extra rows to render above and below the visible ones, so that fast scrolling shows no gap. */
const MARGIN = 8;
/** Ranges begin at multiples of this number, so that scrolling by a pixel causes no render. */
const STRIDE = 4;

/** Computes which rows of a list are in view, when all have the same height. */
export function visibleRows(scrollTop: number, height: number, rowPx: number): RowRange {
  const first = Math.floor(Math.max(0, scrollTop) / rowPx);
  const from = Math.max(0, Math.floor((first - MARGIN) / STRIDE) * STRIDE);
  const rows = Math.ceil(height / rowPx) + 2 * MARGIN + STRIDE;
  return { from, to: from + rows };
}
