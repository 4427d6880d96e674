/** The script of the worker that reads files, and of those that it starts to read some of them. */
import { FilesReader, type ReadingRequest } from "./file-reader.ts";
import {
  type SideRequest,
  readAside,
  sideWorkers,
} from "../../diagnosis/app/reading/side-workers.ts";

const reader = new FilesReader((event) => {
  const transfer = event.type === "batch" ? [event.at.buffer, event.text.buffer] : [];
  self.postMessage(event, { transfer });
}, sideWorkers(self.location.href));

self.addEventListener("message", ({ data }: MessageEvent<ReadingRequest | SideRequest>) => {
  const answer =
    data.type === "aside"
      ? readAside(data, (event) => self.postMessage(event, { transfer: [] }))
      : reader.answer(data);
  // An unexpected error reaches the page.
  answer.catch(reportError);
});
