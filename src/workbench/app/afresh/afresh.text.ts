/** Texts of the “Start afresh” button. */
export const afreshText = {
  name: "Start afresh",
  hint: "Clears past incidents, markers and the timeline in this tab",
  done: "Past cleared in this tab. Problems that last, and recordings, stay.",
};
