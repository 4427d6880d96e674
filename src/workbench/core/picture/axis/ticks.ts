/** Chooses round instants along a time axis and formats them. */
export interface Tick {
  /** The tick's instant, in milliseconds. */
  readonly at: number;
  readonly label: string;
}

/**
 * The milliseconds to add to an instant to get the time of day. Undefined if times are shown as the
 * time since the source began.
 */
export type DayShift = number | undefined;

/** Units for the steps between ticks, in milliseconds. */
const SECOND = 1_000;
const MINUTE = 60_000;
const HOUR = 3_600_000;
const DAY = 86_400_000;
const MILLISECONDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500];
const SIXTIETHS = [1, 2, 5, 10, 15, 30];
const STEPS: readonly number[] = MILLISECONDS.concat(
  SIXTIETHS.map((seconds) => seconds * SECOND),
  SIXTIETHS.map((minutes) => minutes * MINUTE),
  [1, 2, 4, 6, 12, 24, 48, 96, 168].map((hours) => hours * HOUR),
);
const MOST = 200;

/**
 * Returns round instants between `from` and `to`, at least `apart` milliseconds from each other.
 * There are none before 0.
 */
export function ticksOf(
  from: number,
  to: number,
  apart: number,
  dayShift?: DayShift,
): readonly Tick[] {
  const step = STEPS.find((one) => one >= apart) ?? Math.ceil(apart / DAY) * DAY;
  const shift = dayShift ?? 0;
  const ticks: Tick[] = [];
  const first = Math.ceil((Math.max(0, from) + shift) / step);
  for (let n = first; n * step - shift <= to && ticks.length < MOST; n++) {
    const at = n * step - shift;
    ticks.push({ at, label: tickLabel(at, step, dayShift) });
  }
  return ticks;
}

/**
 * Formats an instant with as many decimals as ticks `step` apart need. With `dayShift` it gives the
 * time of day. Otherwise it gives minutes and seconds since the source began, with hours if there
 * are any.
 */
export function tickLabel(at: number, step: number, dayShift?: DayShift): string {
  const digits = step >= 1_000 ? 0 : step >= 100 ? 1 : step >= 10 ? 2 : step >= 1 ? 3 : 4;
  // Round before splitting into units, so that 59.9996 s doesn't become “00:60.000”.
  const whole = Math.round((Math.max(0, at + (dayShift ?? 0)) / 1_000) * 10 ** digits);
  const seconds = Math.floor(whole / 10 ** digits);
  const two = (value: number): string => String(value).padStart(2, "0");
  const hours = Math.floor(seconds / 3_600);
  const clock = `${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
  const fraction = digits === 0 ? "" : `.${String(whole % 10 ** digits).padStart(digits, "0")}`;
  if (dayShift !== undefined) return `${two(hours % 24)}:${clock}${fraction}`;

  return `${hours > 0 ? `${hours}:` : ""}${clock}${fraction}`;
}

/** An instant as the page writes it everywhere: to the millisecond, rounded down. */
export function clockText(at: number, dayShift?: DayShift): string {
  if (dayShift !== undefined) return tickLabel(Math.floor(at + dayShift + DAY), 1, 0);
  return `${at < 0 ? "−" : ""}${tickLabel(Math.abs(Math.floor(at)), 1)}`;
}
