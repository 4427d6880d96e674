/** Texts of the projector's switch, and of the stops that wait. */
export const clickerText = {
  section: "Clicker",
  name: "Wait for clicker",
  hint: "Open each election and write in slow motion. Page Down or → goes on.",
  next: (stop: string, more: number) => `Next: ${stop}${more > 0 ? ` (+${more})` : ""}`,
  election: (winner: string) => `${winner}’s election`,
  write: (index: number) => `a write, entry ${index}`,
  request: "a write",
  "lost write": (index: number) => `a lost write, entry ${index}`,
  blank: "Blank screen",
  show: "Show the picture again",
};
