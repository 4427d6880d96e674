/** The words for acting on a member, which the demo and the playground share. */
import type { MemberAction, RetryAction, StoryAction } from "#viewer/core/protocol/index.ts";

export const actionText = {
  write: { label: "Write", hint: "Ask this member to write the next value" },
  read: { label: "Ask the majority", hint: "Never stale, but it may have to wait" },
  "local-read": { label: "Local read", hint: "Asks no other member, so it may be stale" },
  crash: { label: "Crash", hint: "End its process" },
  restart: { label: "Restart", hint: "Start it again from its disk" },
  "cut-off": { label: "Cut off", hint: "Cut its links to the other members" },
  reconnect: { label: "Reconnect", hint: "Mend its links to the other members" },
  freeze: { label: "Freeze", hint: "Stop its process, which keeps its memory" },
  thaw: { label: "Thaw", hint: "Let its process go on" },
  lead: { label: "Hand it the lead", hint: "Ask the leader to hand over" },
  retry: { label: "With its serial number", hint: "The members apply it at most once" },
  "retry-as-new": { label: "Without its serial number", hint: "The members may apply it twice" },
  "split-and-write": {
    label: "Split and write",
    hint: "Cut the leader off, and write to it at once",
  },
  "crash-and-write": {
    label: "Crash followers and write",
    hint: "Leave the leader without a majority, and write to it at once",
  },
} as const satisfies Record<MemberAction | RetryAction | StoryAction, object>;

export const requestTableText = {
  name: "The client’s requests",
  asked: "The client asked",
  told: "It was told",
  happened: "What happened",
  read: "Read",
  retry: "Retry",
  replay: "Watch this write in slow motion",
};

export const selectionText = {
  deselect: (name: string) => `Deselect ${name}`,
  link: (from: string, to: string, isOneWay: boolean) => `${from} ${isOneWay ? "→" : "⇄"} ${to}`,
  /** The two words of the button that acts on the selected link. */
  toggleLink: (isCut: boolean) => [isCut ? "Mend" : "Cut", "link"] as const,
};
