/** Decides which entries of a full legend row go to its end, where they are out of sight. */

/** A mark gives way once it has not been drawn for this long. One that recurs keeps its place. */
export const IDLE_MS = 15_000;
/** A guest keeps a borrowed place for this long, which bridges the rounds of an election. */
export const LOAN_MS = 5_000;
/** A vote may borrow these places even while their marks are drawn, the first one first. */
const SPARE = ["timer", "reply"];

export interface RowPlace {
  readonly key: string;
  /** The entry is within the visible lines of the row. */
  readonly fits: boolean;
  /** Its mark is being drawn, and only the row can explain it. */
  readonly needsRoom: boolean;
  /** It only borrows a place, as a vote does. */
  readonly isGuest: boolean;
  readonly isVote: boolean;
  /** The time since its mark was last drawn, or since a guest last needed room; Infinity if never. */
  readonly idleMs: number;
}

/** The keys of the entries that have given way. */
export interface GivenWay {
  /** These stay behind until they need room. */
  readonly behind: readonly string[];
  /** These also return when the guests have gone. */
  readonly lent: readonly string[];
}

export const NONE_GIVEN: GivenWay = { behind: [], lent: [] };

export function hasGivenWay({ behind, lent }: GivenWay, key: string): boolean {
  return behind.includes(key) || lent.includes(key);
}

/**
 * Takes one step towards a row that explains all that is drawn. Returns `given` itself if nothing
 * needs to move, or nothing can.
 */
export function giveWay(row: readonly RowPlace[], given: GivenWay): GivenWay {
  const { behind, lent } = given;
  const hasGuests = row.some(({ isGuest, idleMs }) => isGuest && idleMs < LOAN_MS);
  if (lent.length > 0 && !hasGuests) return { behind, lent: [] };

  const isSpared = (key: string): boolean => SPARE.includes(key) && lent.includes(key);
  const missing = row.filter(({ key, fits, needsRoom }) => needsRoom && !fits && !isSpared(key));
  const returning = missing.find(({ key }) => hasGivenWay(given, key));
  if (returning !== undefined) {
    const isOther = (key: string): boolean => key !== returning.key;
    return { behind: behind.filter(isOther), lent: lent.filter(isOther) };
  }

  const wanting = missing.findLast(({ isVote }) => isVote) ?? missing.at(-1);
  if (wanting === undefined) return given;

  const ahead = row.slice(0, row.indexOf(wanting));
  const leaving = wanting.isVote ? lenderToVote(ahead) : longIdle(ahead);
  if (leaving === undefined) return given;

  return wanting.isGuest
    ? { behind, lent: [...lent, leaving.key] }
    : { behind: [...behind, leaving.key], lent };
}

/** A vote without its word can't wait for a mark to become idle. */
function lenderToVote(ahead: readonly RowPlace[]): RowPlace | undefined {
  const unneeded = ahead.filter(({ needsRoom }) => !needsRoom);
  const formerGuest = ahead.find(({ isGuest, idleMs }) => isGuest && idleMs >= LOAN_MS);
  const spare = SPARE.flatMap((key) => ahead.filter((place) => place.key === key));

  return longIdle(ahead) ?? formerGuest ?? spare[0] ?? idlest(unneeded);
}

function longIdle(places: readonly RowPlace[]): RowPlace | undefined {
  return idlest(places.filter(({ idleMs }) => idleMs >= IDLE_MS));
}

function idlest(places: readonly RowPlace[]): RowPlace | undefined {
  const longestMs = Math.max(...places.map(({ idleMs }) => idleMs));
  // Nobody misses an entry that is out of sight already. Among equals, the last moves the fewest.
  return places.find(({ fits }) => !fits) ?? places.findLast(({ idleMs }) => idleMs === longestMs);
}

/** The time until `giveWay` may decide otherwise just because time passes; Infinity if never. */
export function nextStepInMs(row: readonly RowPlace[], { lent }: GivenWay): number {
  const isWanting = row.some(({ fits, needsRoom }) => needsRoom && !fits);
  const limits = [...(isWanting ? [IDLE_MS] : []), ...(lent.length > 0 ? [LOAN_MS] : [])];
  const waits = row
    .filter(({ needsRoom }) => !needsRoom)
    .flatMap(({ idleMs }) => limits.map((limit) => limit - idleMs));

  return Math.min(...waits.filter((ms) => ms > 0));
}
