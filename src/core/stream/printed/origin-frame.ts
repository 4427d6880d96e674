/** The frame that comes before printed lines, and says what they are. */
import { PRINTED_LINES, encode } from "../protocol/index.ts";

/** A `state` without nodes says nothing of the cluster. */
export const ORIGIN_FRAME = encode({ type: "state", nodes: [], origin: { kind: PRINTED_LINES } });
