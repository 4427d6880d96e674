/** Reads the previous and current logs of the pods that `history --kubectl` names. */
import { setMaxListeners } from "node:events";
import { type Result, fail, ok } from "../../src/core/base/index.ts";
import { LogReader } from "../../src/core/logs/index.ts";
import { ProgramError } from "../follow/child-program.ts";
import { ContainerLog } from "../follow/pods/container-log.ts";
import { type PodContainer, type PodQuery, findContainers } from "../follow/pods/kubectl.ts";
import { reasonOf } from "../logs/log-files.ts";
import { type StoredBytes, createTemporary } from "../recording/stored-bytes.ts";
import type { Io } from "../shared/io.ts";
import { type HistoryInput, nothingFound } from "./open-files.ts";

export async function openPods(query: PodQuery, io: Io): Promise<Result<HistoryInput, string>> {
  setMaxListeners(0, io.stop);
  const found = await findContainers(query, io.stop);
  if (!found.ok) return found;
  // All are fetched at once, so that nodes that are down cost one timeout together.
  const copies = found.value.map((container) => ({ container, copy: createTemporary() }));
  try {
    const fetched = await Promise.all(
      copies.map(({ container, copy }) => fetchLog(query, container, copy, io)),
    );
    if (io.stop.aborted) return fail("Stopped while reading the logs.");
    const reader = new LogReader(new Date().getFullYear());
    for (const { container, copy } of copies) {
      const { pod, name } = container;
      const isAlone = found.value.every((other) => other.pod !== pod || other.name === name);
      const file = reader.open(isAlone ? pod : `${pod}/${name}`);
      const decoder = new TextDecoder();
      for (const block of copy.blocks()) file.add(decoder.decode(block, { stream: true }));
      file.end();
    }
    const logs = reader.result;
    if (logs.facts.length > 0) return ok({ logs });
    if (!fetched.includes(true)) return fail("No pod's log could be read.");
    return fail(nothingFound(logs, "the pods' logs"));
  } finally {
    for (const { copy } of copies) copy.close();
  }
}

/** False if it failed, which it says. */
async function fetchLog(
  query: PodQuery,
  container: PodContainer,
  copy: StoredBytes,
  io: Io,
): Promise<boolean> {
  const output = { add: (lines: string) => copy.write(Buffer.from(lines)) };
  try {
    await new ContainerLog(query, output, (text) => io.err(text)).read(
      container,
      "current",
      io.stop,
    );
    return true;
  } catch (error) {
    const reason = error instanceof ProgramError ? `${error.message}.` : reasonOf(error);
    if (!io.stop.aborted) io.err(`Can't read ${container.pod}/${container.name}: ${reason}`);
    return false;
  }
}
