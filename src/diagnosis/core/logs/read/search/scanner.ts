/**
 * Runs the word search's automaton over bytes. Every byte of a log passes here, so it must be fast.
 */

export const LINE_END = 10;
/**
 * The length of a state's row in the transition table, which has an entry for each byte value. It
 * is padded beyond 256 so that rows don't collide in the CPU cache.
 */
export const ROW = 272;
/** The number of bytes scanned at a time, chosen to fit into the CPU cache with the automaton. */
const WINDOW = 262_144;
const LANES = 4;

/** Called for each match in order, with the offset of its last byte and the state reached. */
type OnHit = (at: number, state: number) => void;

interface Automaton {
  /** The transition table: `next[row + byte]` is the next row. A newline resets the search. */
  readonly next: Int32Array;
  /**
   * Marks a match: where a word ends, `next` holds `trap` plus the state's number. Every step from
   * there leads to `trap` again, so one check after four steps is enough.
   */
  readonly trap: number;
}

export function emptyAutomaton(states: number): Automaton {
  const trap = states * ROW;
  return { next: new Int32Array(trap + states + ROW).fill(trap, trap), trap };
}

/**
 * Creates a scanner that searches four parts of its input, called lanes, side by side. Each table
 * lookup must wait for the previous one, so four lanes take little longer than one. The input is
 * copied into a fixed array, which makes the loops twice as fast.
 */
export function createScanner(automaton: Automaton): (bytes: Uint8Array, onHit: OnHit) => void {
  const { next, trap } = automaton;
  const window = new Uint8Array(WINDOW);

  /**
   * The matches, as pairs of offset and state. A lane's pairs begin at twice its start offset, and
   * end at `ends[lane]`.
   */
  const hits = new Int32Array(2 * WINDOW);
  const ends = new Int32Array(LANES);
  const rows = new Int32Array(LANES);

  const byByte = (lane: number, first: number, from: number, to: number): number => {
    let row = first;
    for (let at = from; at < to; at += 1) {
      row = next[row + (window[at] as number)] as number;
      if (row < trap) continue;
      const end = ends[lane] as number;
      hits[end] = at;
      hits[end + 1] = row - trap;
      row = (row - trap) * ROW;
      ends[lane] = end + 2;
    }

    return row;
  };

  const together = createLanes(new DataView(window.buffer), automaton, rows, byByte);

  return (bytes, onHit) => {
    let row = 0;
    for (let base = 0; base < bytes.length; base += WINDOW) {
      const part = bytes.subarray(base, base + WINDOW);
      const startOf = (lane: number): number =>
        part.indexOf(LINE_END, (lane * part.length) / LANES) + 1 || part.length;
      const starts = [0, startOf(1), startOf(2), startOf(3)] as const;
      const lanes = starts.map((from, lane) => ({ from, to: starts[lane + 1] ?? part.length }));
      const shortest = Math.min(...lanes.map(({ from, to }) => to - from)) & ~3;
      window.set(part);
      ends.set(starts.map((from) => 2 * from));
      rows[0] = row;
      together(shortest, starts[1], starts[2], starts[3]);

      for (const [lane, { from, to }] of lanes.entries()) {
        if (from < to) row = byByte(lane, rows[lane] as number, from + shortest, to);
        tell(hits.subarray(2 * from, ends[lane]), base, onHit);
      }
    }
  };
}

/**
 * Returns a function that advances all four lanes by `length` bytes. The steps are unrolled by
 * hand, because engines limit inlining, and calls would take 50% longer.
 */
function createLanes(
  view: DataView,
  automaton: Automaton,
  rows: Int32Array,
  byByte: (lane: number, first: number, from: number, to: number) => number,
): (length: number, second: number, third: number, fourth: number) => void {
  const { next, trap } = automaton;
  return (length, second, third, fourth) => {
    let a = rows[0] as number;
    let b = 0;
    let c = 0;
    let d = 0;
    for (let at = 0; at < length; at += 4) {
      const inA = view.getInt32(at, true);
      const inB = view.getInt32((at + second) | 0, true);
      const inC = view.getInt32((at + third) | 0, true);
      const inD = view.getInt32((at + fourth) | 0, true);
      let nextA = next[(a + (inA & 255)) | 0] as number;
      let nextB = next[(b + (inB & 255)) | 0] as number;
      let nextC = next[(c + (inC & 255)) | 0] as number;
      let nextD = next[(d + (inD & 255)) | 0] as number;
      nextA = next[(nextA + ((inA >> 8) & 255)) | 0] as number;
      nextB = next[(nextB + ((inB >> 8) & 255)) | 0] as number;
      nextC = next[(nextC + ((inC >> 8) & 255)) | 0] as number;
      nextD = next[(nextD + ((inD >> 8) & 255)) | 0] as number;
      nextA = next[(nextA + ((inA >> 16) & 255)) | 0] as number;
      nextB = next[(nextB + ((inB >> 16) & 255)) | 0] as number;
      nextC = next[(nextC + ((inC >> 16) & 255)) | 0] as number;
      nextD = next[(nextD + ((inD >> 16) & 255)) | 0] as number;
      nextA = next[(nextA + (inA >>> 24)) | 0] as number;
      nextB = next[(nextB + (inB >>> 24)) | 0] as number;
      nextC = next[(nextC + (inC >>> 24)) | 0] as number;
      nextD = next[(nextD + (inD >>> 24)) | 0] as number;
      a = nextA >= trap ? byByte(0, a, at, at + 4) | 0 : nextA;
      b = nextB >= trap ? byByte(1, b, at + second, at + second + 4) | 0 : nextB;
      c = nextC >= trap ? byByte(2, c, at + third, at + third + 4) | 0 : nextC;
      d = nextD >= trap ? byByte(3, d, at + fourth, at + fourth + 4) | 0 : nextD;
    }

    rows.set([a, b, c, d]);
  };
}

function tell(hits: Int32Array, base: number, onHit: OnHit): void {
  for (let at = 0; at < hits.length; at += 2) {
    onHit(base + (hits[at] as number), hits[at + 1] as number);
  }
}
