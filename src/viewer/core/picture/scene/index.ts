export {
  type LabelTexts,
  detailLines,
  detailSizeOf,
  lineHeightOf,
  overlap,
  termChip,
  textWidth,
  type SceneLabel,
  fullName,
  nodeStatusText,
} from "../labels/index.ts";
export {
  type Camera,
  INITIAL_CAMERA,
  confineCamera,
  interpolateCamera,
  fitCamera,
  panCamera,
  isSameCamera,
  toWorld,
  zoomOnNodes,
} from "./camera.ts";
export {
  type ComposedScene,
  type PictureInput,
  type StaticInput,
  type PicturedProblems,
  createSceneComposer,
} from "./compose-scene.ts";
export {
  DEFAULT_FLIGHT_MS,
  arrowColor,
  boxAround,
  longestFlightMs,
  arrowPolygons,
  pointOn,
  touches,
} from "../arrows/index.ts";
export { restingLinks, springsOf } from "./compose-links.ts";
export { flightProgress } from "./packets-in-flight.ts";
export type { Flight } from "./flights.ts";
export { networkCut } from "./network-cut.ts";
export { nodeTowards, nodeUnder } from "./node-hit.ts";
export { MANY_PACKETS, packetSize } from "./compose-packets.ts";
export { loopOf, wireBetween } from "./packet-paths.ts";
export { hasLearnerRing, shortNamesOf } from "./compose-nodes.ts";
export {
  DIRECTIONS,
  EDGE_LEVEL,
  type FailingLinks,
  type LinkTag,
  NODE_FLAG,
  type Scene,
  type SceneLink,
  type SceneNodes,
  type SceneRing,
  type SceneStamp,
} from "./scene.ts";
export { replyDelayMs, replyWaitMs } from "./replies.ts";
export { SWEEP_MS, sweepLook } from "./transient-effects.ts";
export { areApart } from "./past-losses.ts";
export { linkUnder } from "./cut-links.ts";
export { EMPTY } from "./compose-values.ts";
export { type ClientBox, clientBoxes } from "./client-box.ts";
export { type ClientPlace, findClientPlace } from "./client-place.ts";
export { BADGE_RADIUS } from "./scene.ts";
export { type Shown, layOut } from "./shown.ts";
