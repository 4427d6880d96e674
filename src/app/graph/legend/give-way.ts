/** Decides which entries of a full legend row go to its end, where they are out of sight. */

/** A mark gives way once it has not been drawn for this long. */
export const IDLE_MS = 3_000;

export interface RowPlace {
  readonly key: string;
  /** The entry is within the visible lines of the row. */
  readonly fits: boolean;
  readonly isDrawn: boolean;
  /** The time since its mark was last drawn; Infinity if it never was. */
  readonly idleMs: number;
}

/**
 * Takes one step towards a row that explains all that is drawn. `behind` has the keys of the entries
 * that have given way. Returns the same list if nothing needs to move, or nothing can.
 */
export function giveWay(row: readonly RowPlace[], behind: readonly string[]): readonly string[] {
  const missing = row.filter(({ fits, isDrawn }) => isDrawn && !fits);
  const last = missing.at(-1);
  if (last === undefined) return behind;

  const returning = missing.find(({ key }) => behind.includes(key));
  if (returning !== undefined) return behind.filter((key) => key !== returning.key);

  const idle = row.slice(0, row.indexOf(last)).filter(({ idleMs }) => idleMs >= IDLE_MS);
  const longestMs = Math.max(...idle.map(({ idleMs }) => idleMs));
  // Nobody misses an entry that is out of sight already. Among equals, the last moves the fewest.
  const leaving =
    idle.find(({ fits }) => !fits) ?? idle.findLast(({ idleMs }) => idleMs === longestMs);
  return leaving === undefined ? behind : [...behind, leaving.key];
}
