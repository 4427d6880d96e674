/** Frames to break: the capture's, and encoded random messages in both dialects. */
import * as fc from "fast-check";
import { encode } from "#viewer/core/protocol/index.ts";
import { captureFrames } from "./capture.ts";
import { anyMessage } from "./messages.ts";

export async function wireTexts(seed: number): Promise<readonly string[]> {
  const messages = await fc.sample(anyMessage, { numRuns: 2_000, seed });
  const written = messages.map((message, index) =>
    encode(message, index % 2 === 0 ? "spec" : "go"),
  );
  return [...captureFrames().map((frame) => frame.wire), ...written];
}
