/// <reference types="vite/client" />
/** Starts the worker that reads files. */
import { workerOpener } from "#workbench/app/ui/open-worker.ts";
import type { OpenReadingPort, ReadingEvent } from "./file-reader.ts";
import { default as workerUrl } from "./reading-worker.ts?worker&url";

const openWorker = workerOpener("raftglass-reading", workerUrl);

export const openReadingWorker: OpenReadingPort = (onEvent, onFailure) => {
  const worker = openWorker(onFailure);
  worker.addEventListener("message", ({ data }: MessageEvent<ReadingEvent>) => onEvent(data));
  return {
    send: (request) => worker.postMessage(request, []),
    close: () => worker.terminate(),
  };
};
