/**
 * Copies a text into memory of its own. Engines store a slice as a view of the whole text: fifty
 * excerpts would keep fifty frames of up to 16 million characters in memory.
 */
export function copyString(text: string): string {
  return String(JSON.parse(JSON.stringify(text)));
}
