/** The speeds that keys go through: 1, 2 and 5 of each power of ten, from 1/1000 to 100 times. */
const POWERS = [0.001, 0.01, 0.1, 1, 10] as const;

/** Simulated per real time, the slowest first. */
export const SPEEDS: readonly number[] = [
  ...POWERS.flatMap((power) => [1, 2, 5].map((digit) => Number((power * digit).toPrecision(1)))),
  100,
];

/** The speed some steps faster or slower, within the scale. */
export function speedAfter(speed: number, steps: number): number {
  let nearest = 0;
  SPEEDS.forEach((each, place) => {
    const best = SPEEDS[nearest] ?? each;
    if (Math.abs(Math.log(each / speed)) < Math.abs(Math.log(best / speed))) nearest = place;
  });
  return SPEEDS[Math.max(0, Math.min(SPEEDS.length - 1, nearest + steps))] ?? speed;
}
