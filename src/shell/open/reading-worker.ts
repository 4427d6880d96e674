/**
 * The script of the worker that reads files. The side workers that it starts run this script too.
 */
import { FilesReader, type ReadingRequest } from "./file-reader.ts";
import { type SideRequest, readAside, sideWorkers } from "#diagnosis/app/reading/side-workers.ts";

const reader = new FilesReader((event) => {
  const transfer = event.type === "batch" ? [event.at.buffer, event.text.buffer] : [];
  self.postMessage(event, { transfer });
}, sideWorkers(self.location.href));

self.addEventListener("message", ({ data }: MessageEvent<ReadingRequest | SideRequest>) => {
  const answer =
    data.type === "aside"
      ? readAside(data, (event) => self.postMessage(event, { transfer: [] }))
      : reader.answer(data);
  // Report an unexpected error, so that the page hears of it through the worker's `error` event.
  answer.catch(reportError);
});
