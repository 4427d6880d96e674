export {
  CAPTION_SIZE,
  CAPTION_WIDTH,
  type Caption,
  type CaptionLayout,
  captionLayout,
  kindsIn,
  rolesIn,
} from "./caption.ts";
export { withCaption } from "./caption-svg.ts";
export { pictureSvg } from "./picture-svg.ts";
