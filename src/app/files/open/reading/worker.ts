/** The script of the worker that reads files. */
import {
  type ReadingRequest,
  type ReadingEvent,
  type FileReading,
  readAhead,
} from "./read-ahead.ts";

let reading: FileReading | undefined;

self.addEventListener("message", ({ data }: MessageEvent<ReadingRequest>) => {
  if (data.type !== "read") reading?.onRequest(data);
  else if (reading === undefined) {
    reading = readAhead(data.files, send);
    // An unexpected error reaches the page.
    reading.finished.catch(reportError);
  }
});

function send(event: ReadingEvent): void {
  const transfer = event.type === "batch" ? [event.batch.at.buffer, event.batch.text.buffer] : [];
  self.postMessage(event, { transfer });
}
