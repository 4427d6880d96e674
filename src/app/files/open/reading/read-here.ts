/** Reads files in the page itself, where no worker can be started. */
import { type FileReading, readAhead } from "./read-ahead.ts";
import type { OpenReadingPort } from "./reading-port.ts";

export const openHere: OpenReadingPort = ({ onEvent }) => {
  let reading: FileReading | undefined;
  let isClosed = false;
  return {
    send(request) {
      if (request.type !== "read") {
        reading?.onRequest(request);
        return;
      }
      reading = readAhead(request.files, (event) => {
        // The error ends the reading.
        if (isClosed) throw new Error("closed");
        onEvent(event);
      });
      reading.finished.catch(() => undefined);
    },
    close: () => (isClosed = true),
  };
};
