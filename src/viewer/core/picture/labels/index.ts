export {
  DETAIL_SIZE,
  type LabelTexts,
  detailLines,
  detailSizeOf,
  lineHeightOf,
  nameSizeFor,
  termChip,
} from "./label-size.ts";
export { detailOf, inactiveWord, fullName, nextDetailIn, nodeStatusText } from "./label-text.ts";
export {
  type LabelRequest,
  type SceneLabel,
  isFree,
  overlap,
  placeLabels,
} from "./place-labels.ts";
export { textWidth } from "./text-width.ts";
