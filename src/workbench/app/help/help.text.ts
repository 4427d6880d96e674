/** Texts of the help dialog. The description of each key is in the tables in `app/keys`. */
export const helpText = {
  title: "Help",
  keys: {
    graph: "When the graph has the focus",
    log: "In the replicated log",
    sequence: "When the sequence has the focus",
    time: "When the graph, the sequence, the timeline or its buttons have the focus",
    seek: "When a button above the timeline has the focus",
    demo: "In the demo",
    slowMotion: "In slow motion",
    projector: "In the projector view of a cluster",
    playground: "In the playground",
    ownRaft: "In the picture of a test",
    simulation: "In a simulation, when the graph, the timeline or its buttons have the focus",
    timeline: "When the timeline has the focus",
    lesson: "In a lesson",
    page: "Anywhere on the page",
    comparison: "Two recordings side by side",
    comparisonSeek: "Unless a picture has the focus",
    comparisonGraph: "When a picture has the focus",
  },
  pointer: {
    title: "With the pointer",
    text:
      "Drag a node to pin it, double-click to unpin it. Drag the background to move the picture; " +
      "the wheel or two fingers zoom.",
    playground:
      "Click a message to see its fields. Click a link to select it, or near a server only " +
      "the direction towards it; X then cuts or mends it. Drag a line across the ring to split the cluster.",
  },
  observed: {
    title: "Reported and observed",
    text:
      "Raftglass shows what the exporter reports. Whatever it infers from the messages it saw " +
      "is marked ",
    mark: "observed",
  },
};
