/** Where the viewer is in time: live, in the past, or stepping through an election or a write. */
import type {
  Replay,
  ReplayStep,
  WriteView,
} from "#workbench/core/history/tell/election-replay/index.ts";
import type { Session } from "../session.ts";
import type { TimeView } from "../playhead.ts";
import type { ObservedState } from "./cluster.ts";
import type { Slice } from "./slice.ts";

/** An election or a write that the picture shows step by step, while the header shows the present. */
export interface SlowMotion {
  readonly replay: Replay;
  /** The index of the step in view. */
  readonly step: number;
  readonly isPlaying: boolean;
  /** The clicker's question or answer, in place of the step's sentence. Any move ends it. */
  readonly prompt?: Prompt | undefined;
}

interface Prompt {
  readonly isQuestion: boolean;
  /** The replay with those words. At a question, it lacks all that would give the answer away. */
  readonly replay: Replay;
}

/** The replay whose words the page shows. Links, images and videos have no prompts. */
export function wordedReplay({ replay, prompt }: SlowMotion): Replay {
  return prompt?.replay ?? replay;
}

export function isAsking({ slowMotion }: PlaybackState): boolean {
  return slowMotion?.prompt?.isQuestion === true;
}

export function stepInView({ slowMotion }: PlaybackState): ReplayStep | undefined {
  return slowMotion?.replay.steps[slowMotion.step];
}

/** The entry, logs and caption of the step in view, while a write is replayed. */
export function writeInView(state: PlaybackState): WriteView | undefined {
  return stepInView(state)?.write;
}

export interface PlaybackState {
  /** The state of playback; undefined while the picture is live. */
  readonly time: TimeView | undefined;
  readonly slowMotion: SlowMotion | undefined;
}

export interface PlaybackActions {
  /** Shows an earlier instant. The playhead passes only what has changed since the last one. */
  publishPast: (past: Partial<ObservedState> & { readonly time?: TimeView }) => void;
  leavePast: (live: Session) => void;
  startSlowMotion: (slowMotion: SlowMotion) => void;
  /** Swaps in a newer replay of the same election or write, at `step` or the step in view. */
  replaceReplay: (replay: Replay, step?: number) => void;
  /** Pauses slow motion at the step with this index. */
  showStep: (step: number, prompt?: Prompt) => void;
  playNextStep: () => void;
  /** Plays or pauses. At the last step, it starts over. */
  toggleSlowMotion: () => void;
  endSlowMotion: () => void;
}

export const PLAYBACK_RESET: PlaybackState = { time: undefined, slowMotion: undefined };

interface Used extends ObservedState {
  readonly session: Session | undefined;
  readonly isSharing: boolean;
}

export const createPlaybackSlice: Slice<PlaybackState & PlaybackActions, Used> = (set, get) => ({
  ...PLAYBACK_RESET,
  publishPast: (past) => set(past),
  leavePast: (session) => set({ session, time: undefined }),
  startSlowMotion: ({ replay, step, isPlaying }) =>
    set({ slowMotion: atStep(replay, step, isPlaying), isSharing: false }),
  replaceReplay: (replay, step) =>
    set(({ slowMotion }) => ({
      slowMotion: slowMotion && {
        ...((step ?? slowMotion.step) === slowMotion.step && slowMotion),
        ...atStep(replay, step ?? slowMotion.step, slowMotion.isPlaying),
      },
    })),
  showStep(step, prompt) {
    const replay = get().slowMotion?.replay;
    if (replay?.steps[step] === undefined) return;
    set({ slowMotion: { ...atStep(replay, step, false), ...(prompt && { prompt }) } });
  },
  playNextStep() {
    const { slowMotion } = get();
    if (slowMotion?.isPlaying !== true) return;
    set({ slowMotion: atStep(slowMotion.replay, slowMotion.step + 1, true) });
  },
  toggleSlowMotion() {
    const { slowMotion } = get();
    if (slowMotion === undefined) return;
    const { replay, step, isPlaying } = slowMotion;
    set({ slowMotion: atStep(replay, step === replay.steps.length - 1 ? 0 : step, !isPlaying) });
  },
  endSlowMotion: () => set({ slowMotion: undefined }),
});

/** Returns slow motion at this step. It stops playing at the last one. */
function atStep(replay: Replay, step: number, isPlaying: boolean): SlowMotion {
  const last = replay.steps.length - 1;
  return { replay, step: Math.min(step, last), isPlaying: isPlaying && step < last };
}
