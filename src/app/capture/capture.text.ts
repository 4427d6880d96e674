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
  notSaved:
    "The browser's storage is full or blocked, so new messages may be lost when you reload the " +
    "page. Use “Record” to save them to a file.",
  past: {
    title: "the saved session",
    damaged: "A part of the saved session is damaged or was not saved. The rest is shown.",
    slow: "The saved session took too long to load, so some of the past is missing.",
    tooLong: "The saved session is long, so of its older part only the last elections are shown.",
  },
  lastSession: {
    recording: (host: string) => `last session of ${host}`,
    unreadable: "The saved session can't be read: it is damaged, or has been deleted.",
    older: (count: number) => formatCount(count, "earlier session"),
    title: "Your last session: ",
    until: (lasted: Duration) => `, ${formatDuration(lasted)}, until `,
    open: "Open",
    forget: "Delete",
    forgetAll: "Delete all",
    save: "Keep recent live sessions in this browser, so that I can reopen them",
    room: (bytes: number) =>
      `Beyond ${bytes / 1e6} MB, the oldest are deleted. Turning this off deletes all of them.`,
    blocked: "The browser's storage is blocked, so no session can be kept.",
  },
};
