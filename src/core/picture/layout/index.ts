export { textScaleOf } from "./fit.ts";
export { type Layout, createLayout } from "./layout.ts";
export type { Link } from "./plan.ts";
export type { Box, NameSide, Orbit, Bounds } from "./bounds.ts";
export { CIRCLE_LIMIT } from "./shape.ts";
