export { textScaleOf } from "./fit.ts";
export { type Layout, createLayout } from "./layout.ts";
export { memberLinks } from "./member-links.ts";
export type { NodePair } from "./plan.ts";
export type { Box, NameSide, Orbit, LayoutBounds } from "./bounds.ts";
export { CIRCLE_LIMIT } from "./shape.ts";
export { type CutLine, offsetAlong } from "./ring-cut.ts";
