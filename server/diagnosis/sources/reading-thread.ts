/** The script of a worker thread that reads log files in parallel with the main thread. */
import { parentPort } from "node:worker_threads";
import { type ThreadEvent, readAlone, transferListOf } from "#diagnosis/core/logs/index.ts";
import { openStored } from "../../recording/stored-bytes.ts";
import type { ThreadRequest } from "./reading-threads.ts";

const send = (event: ThreadEvent): void => parentPort?.postMessage(event, transferListOf(event));
const spare: ArrayBufferLike[] = [];

async function* blocksOf(path: string): AsyncGenerator<Uint8Array> {
  const stored = openStored(path);
  try {
    for await (const block of stored.blocksAhead(spare)) {
      send({ type: "progress", length: block.length });
      yield block;
    }
  } finally {
    stored.close();
  }
}

parentPort?.on("message", ({ path, name, room }: ThreadRequest) => {
  const onUsed = ({ buffer }: Uint8Array): void => {
    spare[0] = buffer;
  };
  const year = new Date().getFullYear();
  void readAlone({ name, bytes: blocksOf(path) }, year, { room, onUsed, now: Date.now }).then(send);
});
