/** Texts of the playback controls and of the timeline. */
import { type Duration, type Instant, formatDuration } from "#viewer/core/base/index.ts";
import {
  formatCount,
  formatInstant,
  formatNumber,
  formatRoughDuration,
} from "../store/format.text.ts";

interface ReplacedRun {
  /**
   * How much of the simulation run was dropped: the part after the fork, or all if there was none.
   */
  readonly dropped: Duration;
  readonly forkedAt: Instant | undefined;
  readonly actions: number;
}

export const timeText = {
  label: "Time",

  play: "Play",
  pause: "Pause",
  playSimulation: "Play the simulation",
  pauseSimulation: "Pause the simulation",
  previousChange: "Previous change",
  nextChange: "Next change",
  previousMessage: "Previous message",
  nextMessage: "Next message",
  stepSimulation: "Next event",
  rewind: "Play backwards",
  loop: "Loop",
  loopHint: "Repeat the marked time range, or else the last 5 s",
  mark: "Add marker",
  restart: "Restart from the beginning",
  more: "More about time",

  speed: "Speed",
  /** Formats a speed: “0.5×”, “20×”, or “−1×” for backwards. */
  speedValue: (speed: number) =>
    `${speed < 0 ? "−" : ""}${Number(Math.abs(speed).toPrecision(3))}×`,
  playbackSpeed: "Playback speed",
  simulationSpeed: "Simulation speed",

  playhead: "Time shown",
  toElapsed: "Show the time since the start",
  toTimeOfDay: "Show the time of day",
  zone: "Time zone",
  zones: { local: "Local time", utc: "UTC", elapsed: "Since the start" },
  goLive: "Back to live",
  toPresent: "Back to now",
  distance: {
    live: (behind: string) => `${behind} behind`,
    recording: (behind: string) => `${behind} left`,
    simulation: (behind: string) => `${behind} back`,
  },
  newMessages: (count: number) => formatCount(count, "new message"),

  continueHere: "Continue from here",
  continueHint: "The simulation goes on from here; what came after is kept as a run",
  reopenRun: "Reopen the old run",
  reopenHint: (run: ReplacedRun) =>
    `${timeText.replacedRun(run)}. This opens the run as it was; the one that is open is kept.`,
  replacedRun({ dropped, forkedAt, actions }: ReplacedRun): string {
    const done = actions === 0 ? "" : `, ${formatCount(actions, "action")}`;
    const length = formatDuration(dropped);
    if (forkedAt === undefined) return `A run of ${length}${done} was left`;
    return `${length}${done} dropped at ${formatInstant(forkedAt)}`;
  },

  history: "History",
  /** Formats an amount of memory. “MB” means 1,048,576 bytes here, as it usually does for RAM. */
  memory: (bytes: number) => `${formatNumber(Math.round(bytes / 1_048_576))} MB`,
  /** A choice in the History menu. `lasts` is how long it takes to fill at the present rate. */
  historyLimit: (records: number, bytes: number, lasts: Duration | undefined) =>
    `${timeText.memory(bytes)}: ${formatNumber(records)} messages` +
    (lasts === undefined ? "" : `, about ${formatRoughDuration(lasts)}`),
  historyHint: "How much is kept; then the oldest goes",
};

export const timelineText = {
  label: "Timeline",
  foldHint: "Stepping, speed, markers, recording, and a row for each node",
  tools: "Zoom in time",
  zoomIn: "Zoom in on time",
  zoomOut: "Zoom out in time",
  showAll: "Fit all",
  hint: "Hover to read a moment. Drag to mark a time range.",
  fingerHint: "Tap the timeline to show a moment. Drag to move it.",
  plots: "Plots",
  selection: "Marked time range",
  /** Describes a time range: “14:31:46.2 to 14:31:52.0 · 5.8 s”. */
  timeRange: (from: string, to: string, length: Duration) =>
    `${from} to ${to} · ${formatDuration(length)}`,
  /** The label of the marked time range while the share panel is open. */
  toShare: (timeRange: string) => `To share: ${timeRange}`,
  ends: { begin: "Beginning of the time range", end: "End of the time range" },
  zoomToSelection: "Zoom to selection",
  loopSelection: "Loop",
  clearSelection: "Clear selection",
  marker: "Marker",
  markerName: "Name of the marker",
  removeMarker: "Remove the marker",
};
