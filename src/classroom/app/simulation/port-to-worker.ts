/// <reference types="vite/client" />
/** Opens the simulation's worker, for the engine or for a job. */
import { workerOpener } from "#workbench/app/ui/open-worker.ts";
import type { EngineResponse, OpenJob, OpenPort } from "./engine-protocol.ts";
import { default as workerUrl } from "./engine/worker.ts?worker&url";

const openWorker = workerOpener("raftglass-worker", workerUrl);

export const portToWorker: OpenPort = ({ onResponse, onFailure }) => {
  const worker = openWorker((reason) => {
    onFailure(`The simulation stopped because of an internal error: ${reason}.`);
  });
  worker.addEventListener("message", ({ data }: MessageEvent<EngineResponse>) => onResponse(data));
  return {
    send: (request) => worker.postMessage(request, []),
    close: () => worker.terminate(),
  };
};

export const jobInWorker: OpenJob = (job, onEvent) => {
  const close = (): void => worker.terminate();
  const onMessage: typeof onEvent = (event) => {
    if (event.type !== "progress") close();
    onEvent(event);
  };

  const worker = openWorker((reason) => {
    onMessage({
      type: "failed",
      sentence: `This stopped because of an internal error: ${reason}.`,
    });
  });

  worker.addEventListener("message", ({ data }: MessageEvent<Parameters<typeof onEvent>[0]>) =>
    onMessage(data),
  );
  worker.postMessage(job, []);

  return close;
};
