export {
  LeaderStrip,
  MARK_LANE,
  type StripItem,
  clickedItemTime,
  labelWidth,
} from "./LeaderStrip.tsx";
export { CROSS, Cross, LostMessage, arrowPath, pathOf, wayToCrashed } from "./Lines.tsx";
export { CONFLICT, LogRows, ProgressMarks, ServerLogs, keepInView } from "./LogRows.tsx";
export { MessagePaths, MessageSign, MovingParts, kindColor } from "./MovingParts.tsx";
export {
  ENTRY_LEGEND,
  type LegendItem,
  PictureLegend,
  RING_LEGEND,
  TIMER,
  VOTE_LEGEND,
} from "./PictureLegend.tsx";
export { Ring, useRingLayout } from "./Ring.tsx";
export { ServerName, cutName } from "./ServerName.tsx";
export { RingClients } from "./RingClients.tsx";
export { MOST_WIRED, type RingProps, cutOf } from "./RingDrawing.tsx";
export { ServerLabel } from "./ServerLabel.tsx";
export { shownValueOf } from "./StoredValue.tsx";
export { setPictureColors } from "./colors.ts";
export {
  type AskedFrame,
  askedFrames,
  columnCount,
  focusedOn,
  logRows,
  marksBefore,
} from "./log-cells.ts";
export {
  type RingLayout,
  type Segment,
  firstCrossing,
  pointBetween,
  sideOf,
} from "./ring-layout.ts";
export {
  type DrawnCluster,
  type DrawnServer,
  serverRoleText,
  shownState,
  statusOfServer,
} from "./server-status.ts";
export { evenScale, stretchedScale } from "./strip-scale.ts";
export { useSize } from "./use-size.ts";
export { TermChip } from "./TermChip.tsx";
