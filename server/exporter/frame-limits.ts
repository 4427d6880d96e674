/** The limits on a frame from an exporter, and how to name the one that a frame has exceeded. */
import type { ConnectionProblem } from "./connection-problem.ts";

export const FRAME_BYTES_LIMIT = 67_108_864;
/** Enough for the largest frame in fragments of 1,000 bytes. Each takes memory, however small. */
export const FRAGMENTS_LIMIT = 70_000;

/** The limit that made `ws` give up, such as “1000 bytes”. Undefined for any other error. */
export function exceededLimit(error: Error, bytes = FRAME_BYTES_LIMIT): string | undefined {
  const code = "code" in error ? error.code : undefined;
  if (code === "WS_ERR_UNSUPPORTED_MESSAGE_LENGTH") return `${bytes} bytes`;

  // The same code also stands for too many TCP chunks.
  const isFragmented = code === "WS_ERR_TOO_MANY_BUFFERED_PARTS" && /fragments/.test(error.message);
  return isFragmented ? `${FRAGMENTS_LIMIT} fragments` : undefined;
}

export function tooLongProblem(limit: string, where: string): ConnectionProblem {
  return {
    found: `${where} sent a frame of more than ${limit}.`,
    advice: "Have it send smaller frames, in fragments of at least 1 kB.",
  };
}
