/** Writes a number with thousands separators: “262,144”. */

/** A whole number does without `Intl`, whose first use would delay the page's start. */
export function groupDigits(value: number): string {
  if (!Number.isSafeInteger(value)) return value.toLocaleString("en");
  return String(value).replaceAll(/\B(?=(?:\d{3})+$)/g, ",");
}
