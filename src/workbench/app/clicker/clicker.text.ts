/** Texts of the projector's switch, and of the stops that wait. */
export const clickerText = {
  section: "Clicker",
  name: "Wait for clicker",
  hint: "Open each election, write and return in slow motion. Page Down or → goes on.",
  next: (stop: string, more: number) => `Next: ${stop}${more > 0 ? ` (+${more})` : ""}`,
  election: "an election",
  write: (index: number) => `a write, entry ${index}`,
  request: "a write",
  return: (member: string) => `${member} returns`,
  burst: (count: number, first: number, last: number) =>
    `${count} writes, entries ${first} to ${last}`,
  burstOfEntries: (first: number, last: number) =>
    `${last - first + 1} entries, ${first} to ${last}`,
  burstOutcome: "They were committed in one burst.",
  noNext: "There is no next step yet.",
  onlyButton: "Only the button opens what has waited.",
  noPrevious: "There is no earlier step.",
  ignoresF5: "F5 is off, since clickers send it.",
  ignoresEscape: "After F5, press Esc twice.",
  loadingLecture: "Loading the lecture…",
  blank: "Blank screen",
  show: "Show the picture again",
};
