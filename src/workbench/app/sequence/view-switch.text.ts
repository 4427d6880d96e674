/** Texts of the switch between the graph and the sequence diagram. */
export const viewSwitchText = {
  view: "View",
  viewModes: { graph: "Graph", diagram: "Sequence", both: "Both" },
};
