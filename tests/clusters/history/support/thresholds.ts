/** The thresholds that all faults together must reach. */
import type { Row } from "./judge.ts";

const FAULTS = 50;
const AGREE_PERCENT = 95;
const RIGHT_PERCENT = 90;

/** A sentence for each threshold that is missed. */
export function missedThresholds(
  rows: readonly Pick<Row, "differences" | "verdict">[],
): readonly string[] {
  const all = rows.length;
  const agree = rows.filter(({ differences }) => differences.length === 0).length;
  const right = rows.filter(({ verdict }) => verdict === "right" || verdict === "probably").length;
  const wrong = rows.filter(({ verdict }) => verdict === "WRONG").length;

  return [
    all < FAULTS && `${all} faults, fewer than ${FAULTS}`,
    agree * 100 < all * AGREE_PERCENT && `${agree} of ${all} agree, less than ${AGREE_PERCENT} %`,
    right * 100 < all * RIGHT_PERCENT && `${right} of ${all} right, less than ${RIGHT_PERCENT} %`,
    wrong > 0 && `${wrong} wrong without "probably"`,
  ].filter((missed) => missed !== false);
}
