/** Texts of the Record button, and of the offer to reopen the last session. */
import { type Duration, displayText, formatDuration } from "#viewer/core/base/index.ts";
import { formatBytes, formatCount } from "../store/format.text.ts";

const fileName = (name: string): string => displayText(name, 80);

export const captureText = {
  record: "Record",
  recordHint: "Record to a file from now on",
  mayAsk: "Your browser may ask whether to keep the file.",
  stop: (time: string) => `Stop · ${time}`,
  stopHint: "Stop recording and save the file",
  saved: (frames: number, bytes: number, name: string) =>
    `Saved ${formatCount(frames, "frame")}, ${formatBytes(bytes)}: ${fileName(name)}`,
  held: "Recording…",
  heldHint: "The page still has your last recording",
  end: {
    title: "The recording has ended",
    sourceClosed: "You disconnected, or opened another source.",
    streamEnded: "The exporter ended its stream.",
    pageLeft: "The page was reloaded or closed while it was recording.",
    onDisk: (name: string) => `What was recorded is in ${fileName(name)}.`,
    mostOnDisk: (name: string) => `All but its last seconds are in ${fileName(name)}.`,
    notWritten: "Its file was not written.",
    inSession: "The session that this browser saved holds the same messages.",
    noSession: "This browser has no saved session with its messages.",
    saveSession: "Save the session",
    sessionSent: (name: string) => `Saved as ${fileName(name)}. Look in your browser's downloads.`,
    checkDownloads: "Check your downloads",
    sent: (name: string, frames: number, bytes: number) =>
      `Your browser was given ${fileName(name)}: ${formatCount(frames, "frame")}, ${formatBytes(bytes)}.`,
    heldBack:
      "It may hold the file back, because this page came over plain http. If it asks, choose Keep. " +
      "The page keeps its own copy until you delete it or close the page.",
    again: "Save again",
    drop: "Delete the page’s copy",
  },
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
    ask: (count: number) =>
      count === 1 ? "Delete the saved session?" : `Delete ${formatCount(count, "saved session")}?`,
    noUndo: "This can't be undone.",
    keep: "Keep",
    confirm: "Delete for good",
    save: "Keep recent live sessions in this browser, so that I can reopen them",
    room: (bytes: number) =>
      `Beyond ${bytes / 1e6} MB, the oldest are deleted. Turning this off deletes all of them.`,
    blocked: "The browser's storage is blocked, so no session can be kept.",
  },
};
