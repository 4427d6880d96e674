/** Formats a simulated time, given in milliseconds, as "12.3 s". It rounds down, like a clock. */
export function secondsText(at: number, decimals = 1): string {
  return `${(Math.floor(at / 10 ** (3 - decimals)) / 10 ** decimals).toFixed(decimals)} s`;
}
