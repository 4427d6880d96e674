/** The worker's script: runs the engine, or a single job. */
import { Engine } from "./engine.ts";
import type { Job, NumberedRequest } from "../engine-protocol.ts";
import { runJob } from "./jobs.ts";

const engine = new Engine();

self.addEventListener("message", ({ data }: MessageEvent<NumberedRequest | Job>) => {
  if ("request" in data) {
    self.postMessage(engine.handle(data), {});
  } else {
    runJob(data, (event) => self.postMessage(event, {}));
  }
});
