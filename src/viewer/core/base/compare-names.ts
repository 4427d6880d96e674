/** Sorts names as people do: node-2 before node-10. */

/** A name like node-2, with its stem and its number. */
const NUMBERED = /^([a-z_-]*)(\d{1,15})$/i;

/** Made when it is first needed, because that delays a phone's first picture. */
let collator: Intl.Collator | undefined;

export function compareNames(a: string, b: string): number {
  // Most clusters number their members, and so need no collator.
  const first = NUMBERED.exec(a);
  const second = first && NUMBERED.exec(b);
  if (first && second && first[1] === second[1]) {
    return Math.sign(Number(first[2]) - Number(second[2]));
  }

  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(a, b);
}
