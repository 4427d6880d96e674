/** For tests: a sink that records what it receives. */
import type { Frame, DecodeError } from "#viewer/core/protocol/index.ts";
import type { Sink } from "#workbench/app/sources/source.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";

export interface FakeSink extends Sink {
  readonly frames: Frame[];
  readonly refusals: DecodeError[];
  readonly statuses: SourceStatus[];
  readonly cuts: number[];
  /** The instant of each call, in order. */
  readonly instants: number[];
  readonly lastStatus: SourceStatus | undefined;
}

export function createFakeSink(): FakeSink {
  const frames: Frame[] = [];
  const refusals: DecodeError[] = [];
  const statuses: SourceStatus[] = [];
  const cuts: number[] = [];
  const instants: number[] = [];

  return {
    frames,
    refusals,
    statuses,
    cuts,
    instants,
    onFrame(frame) {
      frames.push(frame);
      instants.push(frame.at);
    },
    onRefusal(at, refusal) {
      refusals.push(refusal);
      instants.push(at);
    },
    onStatus(status) {
      statuses.push(status);
      instants.push(status.at);
    },
    onCut: (at) => void cuts.push(at),
    get lastStatus() {
      return statuses.at(-1);
    },
  };
}
