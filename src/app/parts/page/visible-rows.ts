/** Computes which rows of a list are in view, when all have the same height. */
interface RowRange {
  readonly from: number;
  /** The first row after the range. */
  readonly to: number;
}

/** More rows at each end, so that a flick of the wheel shows no gap. */
const MARGIN = 8;
/** Ranges begin at multiples of this, so that scrolling by a pixel renders nothing. */
const STRIDE = 4;

export function visibleRows(scrollTop: number, height: number, rowPx: number): RowRange {
  const first = Math.floor(Math.max(0, scrollTop) / rowPx);
  const from = Math.max(0, Math.floor((first - MARGIN) / STRIDE) * STRIDE);
  const rows = Math.ceil(height / rowPx) + 2 * MARGIN + STRIDE;
  return { from, to: from + rows };
}
