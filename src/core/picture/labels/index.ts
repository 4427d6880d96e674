export { detailOf, fullName, nextDetailIn, nodeStatusText } from "./label-text.ts";
export {
  DETAIL_SIZE,
  LINE_HEIGHT,
  type LabelRequest,
  type SceneLabel,
  placeLabels,
} from "./place-labels.ts";
