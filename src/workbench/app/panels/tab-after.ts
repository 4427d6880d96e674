/** The tab that a key selects, by the ARIA pattern for tabs; undefined for any other key. */
export function tabAfter<T>(tabs: readonly T[], tab: T, key: string): T | undefined {
  const index = tabs.indexOf(tab);
  if (key === "ArrowRight") return tabs[(index + 1) % tabs.length];
  if (key === "ArrowLeft") return tabs.at(index - 1);
  if (key === "Home") return tabs[0];
  if (key === "End") return tabs.at(-1);
  return undefined;
}
