/** Texts of the Record button, and of the offer to reopen the last session. */
import { type Duration, formatDuration } from "../../core/base/index.ts";
import { formatBytes, formatCount } from "../store/format.text.ts";

export const captureText = {
  record: "Record",
  recordHint: "Record to a file from now on",
  mayAsk: "Your browser may ask whether to keep the file.",
  stop: (time: string) => `Stop · ${time}`,
  stopHint: "Stop recording and save the file",
  saved: (frames: number, bytes: number, name: string) =>
    `Saved ${formatCount(frames, "frame")}, ${formatBytes(bytes)}: ${name}`,
  lastSession: {
    title: "Your last session: ",
    until: (lasted: Duration) => `, ${formatDuration(lasted)}, until `,
    open: "Open",
    forget: "Delete",
    save: "Keep the last live session in this browser, so that I can reopen it",
  },
};
