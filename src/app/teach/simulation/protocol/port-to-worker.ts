/// <reference types="vite/client" />
/** Opens the simulation's worker, for the engine or for a job. */
import { workerOpener } from "../../../parts/open-worker.ts";
import type { EngineResponse, Job, JobEventOf, OpenJob, OpenPort } from "./engine-protocol.ts";
import { default as workerUrl } from "../engine/worker.ts?worker&url";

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

export const jobInWorker: OpenJob = <J extends Job>(
  job: J,
  onEvent: (event: JobEventOf<J>) => void,
) => {
  const close = (): void => worker.terminate();
  const worker = openWorker((reason) => {
    close();
    const sentence = `This stopped because of an internal error: ${reason}.`;
    // Every type of job has this event.
    onEvent({ type: "failed", sentence } as JobEventOf<J>);
  });
  worker.addEventListener("message", ({ data }: MessageEvent<JobEventOf<J>>) => {
    if (data.type !== "progress") close();
    onEvent(data);
  });
  worker.postMessage(job, []);
  return close;
};
