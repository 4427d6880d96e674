/** The speeds that the faster and slower keys step through: 0.001, 0.002, 0.005, 0.01 … 100. */
const POWERS = [0.001, 0.01, 0.1, 1, 10] as const;

/** The speeds as multiples of real time, the slowest first. */
export const SPEEDS: readonly number[] = [
  ...POWERS.flatMap((power) => [1, 2, 5].map((digit) => Number((power * digit).toPrecision(1)))),
  100,
];

/** The speed that is `steps` places faster on the scale (slower, if negative), up to its ends. */
export function speedAfter(speed: number, steps: number): number {
  let nearest = 0;
  SPEEDS.forEach((each, place) => {
    const best = SPEEDS[nearest] ?? each;
    if (Math.abs(Math.log(each / speed)) < Math.abs(Math.log(best / speed))) nearest = place;
  });
  return SPEEDS[Math.max(0, Math.min(SPEEDS.length - 1, nearest + steps))] ?? speed;
}
