/** Sorts names as people do: node-2 before node-10. */

/** Made when it is first needed, because that takes some milliseconds. */
let collator: Intl.Collator | undefined;

export function compareNames(a: string, b: string): number {
  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(a, b);
}
