/** The order of the live picture: cause before effect. Begin at live-order.ts. */
export { LiveOrder } from "./live-order.ts";
export type { DrawnMoment } from "./schedule.ts";
