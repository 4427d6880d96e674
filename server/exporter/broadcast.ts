/** Sends one stream to many viewers. A late viewer first gets the current state. */
import type { Instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, apply, openDraft, snapshotFrame } from "#viewer/core/cluster/index.ts";
import { Problems, carriedProblems } from "#workbench/core/stream/stream-state/index.ts";
import { type Frame, type Origin, decode, redactFrame } from "#viewer/core/protocol/index.ts";
import { TRY_AGAIN_LATER } from "./close-codes.ts";

/** The part of a socket that is used here. */
export interface HubViewer {
  /** Bytes that the viewer has not read yet. */
  readonly bufferedAmount: number;
  send(text: string): void;
  close(code: number, reason: string): void;
}

export interface Hub {
  /** Applies the frame to the state that new viewers get, without sending it. */
  readonly skip: (frame: Frame) => void;
  /** Sends the frame to all viewers, byte for byte except for secrets. */
  readonly broadcast: (frame: Frame) => void;
  /** Adds a viewer, who gets all further frames. Returns a function that removes it. */
  readonly join: (viewer: HubViewer) => () => void;
}

/** A viewer is disconnected once its unsent bytes exceed this limit plus the longest frame. */
export const BUFFER_LIMIT = 4_194_304;

/**
 * `origin` is the default for a stream that names none. `greet` supplies a new viewer's first
 * message, which is otherwise a `state` built from the frames so far.
 */
export function createHub(origin?: Origin, greet?: () => string): Hub {
  const cluster = openDraft(EMPTY_CLUSTER);
  const viewers = new Set<HubViewer>();
  const problems = new Problems();
  let playedAt: Instant | undefined;

  /**
   * The size of the longest frame so far. It is added to the limit, so one long frame drops no
   * viewer.
   */
  let longest = 0;

  const skip = ({ at, wire }: Frame): void => {
    playedAt = at;
    if (greet !== undefined) return;
    for (const decoded of decode(wire)) {
      if (!decoded.ok) continue;
      apply(cluster, decoded.value, at);
      problems.add(decoded.value, at);
    }
  };

  const state = (): string | undefined =>
    playedAt === undefined
      ? undefined
      : snapshotFrame(cluster, origin, carriedProblems(problems, playedAt));

  const send = (viewer: HubViewer, text: string): void => {
    if (viewer.bufferedAmount > BUFFER_LIMIT + longest) {
      viewers.delete(viewer);
      viewer.close(TRY_AGAIN_LATER, "too slow to follow the stream");
    } else {
      viewer.send(text);
    }
  };

  return {
    skip,
    broadcast(frame) {
      skip(frame);
      const wire = redactFrame(frame.wire);
      longest = Math.max(longest, Buffer.byteLength(wire));
      for (const viewer of viewers) send(viewer, wire);
    },
    join(viewer) {
      viewers.add(viewer);
      const greeting = greet?.() ?? state();
      if (greeting !== undefined) {
        longest = Math.max(longest, Buffer.byteLength(greeting));
        send(viewer, redactFrame(greeting));
      }
      return () => void viewers.delete(viewer);
    },
  };
}
