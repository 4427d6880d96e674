/** Sends one stream to many viewers. A late viewer first gets the current state. */
import type { Instant } from "../../src/core/base/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  openDraft,
  snapshotFrame,
} from "../../src/core/stream/cluster/index.ts";
import { Problems, carriedProblems } from "../../src/core/stream/observer/index.ts";
import {
  type Frame,
  type Origin,
  decode,
  redactFrame,
} from "../../src/core/stream/protocol/index.ts";
import { TRY_AGAIN_LATER } from "./close-codes.ts";

/** The part of a socket that is used here. */
export interface HubViewer {
  /** Bytes that the viewer has not read yet. */
  readonly bufferedAmount: number;
  send(text: string): void;
  close(code: number, reason: string): void;
}

export interface Hub {
  /** Treats the frame as played without sending it. */
  readonly skip: (frame: Frame) => void;
  /** Sends the frame to all viewers, byte for byte except for secrets. */
  readonly broadcast: (frame: Frame) => void;
  /** Adds a viewer, who gets all further frames. Returns a function that removes it. */
  readonly join: (viewer: HubViewer) => () => void;
}

/** A viewer is too slow when more bytes than this, plus the longest frame, wait for it. */
export const BUFFER_LIMIT = 4_194_304;

/** `origin`: for a stream without one. `greet` replaces the first message built from the frames. */
export function createHub(origin?: Origin, greet?: () => string): Hub {
  const cluster = openDraft(EMPTY_CLUSTER);
  const viewers = new Set<HubViewer>();
  const problems = new Problems();
  let playedAt: Instant | undefined;
  /** Size of the longest text so far: one long frame makes nobody too slow. */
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
    } else viewer.send(text);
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
