/** The frame that marks a stream as made of the lines that a Raft program printed. */
import { encode } from "./encode.ts";
import { PRINTED_LINES } from "./origin.ts";

/** A `state` that only sets the origin. Its empty list of nodes leaves the cluster unchanged. */
export const ORIGIN_FRAME = encode({ type: "state", nodes: [], origin: { kind: PRINTED_LINES } });
