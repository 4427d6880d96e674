/** Texts shown while a recording is dropped, pasted or loaded. */
import { formatBytes } from "../store/format.text.ts";

export const openFileText = {
  drop: "Drop recordings, logs, or a folder of them. They stay on this computer.",
  emptyFolder: "There is no file in that folder.",
  unreadableFolder: "The browser can't read that folder. Drop the files in it.",
  titleOf: (first: string, count: number) =>
    count === 1 ? first : `${first} and ${count - 1} more`,
  pastedTitle: "What was pasted",
  noThird:
    "Two recordings are side by side, and no more than two can be. " +
    "Close the comparison, or choose another one for B.",
  opening: "Opening",
  progress: "Read of the recording",
  loaded: (bytes: number, total: number | undefined) =>
    total === undefined
      ? `${formatBytes(bytes)} read`
      : `${formatBytes(bytes)} of ${formatBytes(total)}`,
  stop: "Stop",
};
