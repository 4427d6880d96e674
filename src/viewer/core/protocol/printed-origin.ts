/** The frame that marks a stream as made of the lines that a Raft program printed. */
import { encode } from "./encode.ts";
import type { Origin } from "./origin.ts";

export const PRINTED_ORIGIN: Origin = { madeBy: "printed lines", kind: "printed lines" };

/** A `state` that only sets the origin. Its empty list of nodes leaves the cluster unchanged. */
export const ORIGIN_FRAME = encode({ type: "state", nodes: [], origin: PRINTED_ORIGIN });
