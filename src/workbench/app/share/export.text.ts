/** Texts of the panel that shares a link, an image, a video, a replay file, or data. */
import { type Duration, formatDuration } from "#viewer/core/base/index.ts";
import { shellAddress } from "#viewer/core/relay/index.ts";
import { formatBytes, formatCount, formatInstant } from "../store/format.text.ts";
import type { RunRecording } from "../store/index.ts";

export const shareText = {
  title: "Share",
  preview: "Preview of the image",
  name: "Title",
  timeRange: {
    name: "What to share",
    titles: {
      marked: "Marked",
      incident: "Incident",
      election: "Election",
      recent: "Last 10 s",
      all: "All",
    },
    range: (from: string, to: string, length: Duration) =>
      `${from} to ${to} (${formatDuration(length)}).`,
    drag: "Drag its ends on the timeline.",
    truncated: (from: string) =>
      `Links and files begin at ${from}: the page has no older messages.`,
  },
  link: {
    copy: "Copy link",
    copied: "Link copied",
    refused: "Your browser refused to copy the link. Copy it from here:",
    field: "Link",
    tooLong: (bytes: number | undefined, limit: number) =>
      `This time range is too long for a link${
        bytes === undefined ? "" : ` (${formatBytes(bytes)}; a link holds ${formatBytes(limit)})`
      }. Mark a shorter one, or share the replay file.`,
    impossible: "This page is a file on your disk. Share the file itself.",
    runTooLong: "This run is too long for a link. Share the replay file.",
    isLocal: "This link points to your own computer. For others, save the replay file.",
    needsPage: (host: string) =>
      `The link opens for anyone who can reach ${host}. For others, save the replay file.`,
    isDown: (host: string) =>
      `The link opens only once ${host} answers again. Until then, save the replay file.`,
    holds: (keepsTexts: boolean) =>
      "Links and files contain names, addresses, the labels of entries, clients’ requests, and " +
      (keepsTexts ? "whole messages." : "each message’s kind and Raft fields."),
    holdsRun: "The link replays this run from its beginning.",
  },
  texts: {
    include: "Include log lines and message texts",
    show: (count: number) => `Show ${formatCount(count, "quoted log line")}`,
    more: "Show more",
    masked: "Only recognised secrets are masked as ***.",
  },
  report: {
    title: "Copy report",
    text: "Includes names, addresses and log lines.",
    withoutLines: "Includes names and addresses.",
    copied: "Report copied",
    running: "Writing the report…",
  },
  image: {
    title: "Image",
    text: "PNG or SVG",
    graphPng: "Graph, PNG",
    graphSvg: "Graph, SVG",
    sequencePng: "Sequence, PNG",
    sequenceSvg: "Sequence, SVG",
  },
  video: {
    title: "Video",
    // Long videos are given in seconds, because “1 min 30 s” would wrap in the button.
    text: (format: string, length: Duration) =>
      `${format}, ${length < 10_000 ? formatDuration(length) : `${Math.round(length / 1_000)} s`}`,
    unsupported: "Not in this browser",
    running: "Recording the video in real time…",
    stop: "Stop and save",
  },
  replay: {
    title: "Replay file",
    text: "HTML, offline",
    save: "Save replay file",
    running: "Writing the replay file…",
    noAnswer: (path: string) => `The page's server gives no answer for ${path}.`,
  },
  data: {
    title: "Data",
    text: "CSV or JSON",
    csv: "Incidents, CSV",
    json: "Incidents and figures, JSON",
    recording: "Recording, NDJSON",
    running: "Writing the recording…",
  },
  record: "For yourself, with message texts",
  progress: "Progress",
  stop: "Stop",
  saved: (name: string, bytes: number) => `Saved ${name}, ${formatBytes(bytes)}`,
  mayBeHeld: (name: string) => `If your browser asks, choose Keep: ${name}`,
  mayAsk: "This page came over plain http, so your browser may ask whether to keep a file.",
  nothing: "There is nothing to share yet.",
  failed: "It could not be saved.",
};

function whoCanWatch(hasOpenLogs: boolean): string {
  return `Anyone who has this link can watch${hasOpenLogs ? ", and read the logs in full" : ""}.`;
}

/** Texts of the link with which others watch the live cluster. */
export const liveLinkText = {
  title: "Watch live",
  copy: "Copy live link",
  show: "QR code…",
  code: "QR code of the live link",
  address: "Address of this computer",
  isCopied: "Copied",
  copied: (hasOpenLogs: boolean) => `Live link copied. ${whoCanWatch(hasOpenLogs)}`,
  copiedOwn: "Live link copied. It opens only on this computer; see “QR code…”.",
  isOwn: "Until then, the live link opens only on this computer.",
  whoCanWatch,
  restart:
    "Other devices can’t reach this server, so there is no QR code. If it has a proxy, open the " +
    "page there. Otherwise, restart the same command, and add --host 0.0.0.0, as in:",
  needsRelay:
    "Other devices can’t reach this page or its exporter, so there is no QR code. To let them " +
    "watch, serve the page with a relay instead:",
  sameCommand: (isDemo: boolean) => `raftglass ${isDemo ? "demo" : "…"} --host 0.0.0.0`,
  relayCommand(exporter: string) {
    // The relay's own stream has this port by default.
    const port = exporter.includes(":10100/") ? " --export-port 10200" : "";
    return `raftglass relay ${shellAddress(exporter)} --host 0.0.0.0${port}`;
  },
};

/** Texts of the dialog that shares a lesson's step, a lecture or a run. */
export const classroomShareText = {
  link: {
    text: "Opens what you see now; a run with captions opens at the first.",
    forStudents: "For students: your lesson without the editor. Every link contains the answers.",
    isLocal: (beginning: string) =>
      `Students cannot open this link: it points to your own computer (${beginning}). ` +
      "Give them the HTML file instead.",
    tooLong: "This run is too long for a link or an HTML file. Save it as a recording.",
  },
  edit: { button: "Copy teacher’s link", text: "Keep this one to edit your lesson later." },
  embed: {
    button: "Embed this step",
    text: "Copies an <iframe> of 640x360 for slides or a course page.",
    title: "A step of the Raft algorithm",
    isLocal: (beginning: string) =>
      `Students cannot open this frame: it points to your own computer (${beginning}). ` +
      "Upload the HTML file to your course site, open it there, and embed from it.",
    isForbidden: "This server refuses frames. Restart it with --embed-from and your site.",
  },
  file: {
    button: "Save HTML file",
    text: "Lessons, playground and exercises, offline. It opens where the link does.",
    running: "Writing the HTML file…",
  },
  recording: {
    button: "Save as a recording",
    text: "Every message of this run, as a file that Raftglass plays.",
    beginsLater: ({ from, limits }: RunRecording) =>
      `It begins at ${formatInstant(from)}: a recording keeps the last ` +
      `${formatCount(limits.messages, "message")} or ${formatBytes(limits.bytes)}.`,
  },
};
