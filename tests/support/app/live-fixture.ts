/** For tests: a live source in a fake browser. */
import { backoffDelay } from "#viewer/core/base/index.ts";
import { FakeEnvironment } from "./fake-environment.ts";
import { type FakeSink, createFakeSink } from "./fake-sink.ts";
import { liveSource } from "#viewer/app/socket/live.ts";

export const LOOPBACK = "ws://127.0.0.1:10100/";
export const REMOTE = "ws://raft.example:10100/";

/** Opens it and starts the first attempt. */
export function openLiveSource(url = LOOPBACK, prepare: Partial<FakeEnvironment> = {}) {
  const environment = Object.assign(new FakeEnvironment(), prepare);
  const sink = createFakeSink();
  const open = liveSource(url, environment).open(sink);
  environment.pass(0);
  return { environment, sink, open };
}

/** Opens it and accepts its first connection. */
export function connectLiveSource(url?: string) {
  const all = openLiveSource(url);
  all.environment.socket.accept();
  return all;
}

/** How long the source waits until its next attempt, in milliseconds. */
export function retryDelay({ lastStatus }: FakeSink): number {
  if (lastStatus?.type !== "offline" || lastStatus.retryAt === undefined) {
    throw new Error("not waiting");
  }
  return lastStatus.retryAt - lastStatus.at;
}

/** The delays after that many failures in a row, as `FakeEnvironment` draws them. */
export function backoffDelays(failures: number): readonly number[] {
  return Array.from({ length: failures }, (_, index) => backoffDelay(index + 1, 0.5));
}
