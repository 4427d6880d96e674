/** Reads the previous and current logs of the pods that `history --kubectl` names. */
import { setMaxListeners } from "node:events";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { decoded } from "#workbench/core/inputs/index.ts";
import { noRaftText, readLogs } from "#diagnosis/core/logs/index.ts";
import { ProgramError } from "../follow/child-program.ts";
import { ContainerLog } from "../follow/pods/container-log.ts";
import { type PodContainer, type PodQuery, findContainers } from "../follow/pods/kubectl.ts";
import { reasonOf, roomForFacts } from "../../recording/log-files.ts";
import { failureOf } from "../../recording/input-files.ts";
import { type StoredBytes, createTemporary } from "../../recording/stored-bytes.ts";
import type { Io } from "../../shared/io.ts";
import type { FilesFailure, OpenedFiles } from "./opened-files.ts";

export async function openPods(
  query: PodQuery,
  io: Io,
): Promise<Result<OpenedFiles, FilesFailure>> {
  setMaxListeners(0, io.stop);
  const found = await findContainers(query, io.stop);
  if (!found.ok) return fail({ sentence: found.error });

  // Fetch all logs at once, so that several dead nodes cost only one timeout.
  const copies = found.value.map((container) => ({ container, copy: createTemporary() }));
  try {
    const fetched = await Promise.all(
      copies.map(({ container, copy }) => fetchLog(query, container, copy, io)),
    );
    if (io.stop.aborted) return fail({ sentence: "Stopped while reading the logs." });

    const texts = copies.map(({ container: { pod, name }, copy }) => {
      const isAlone = found.value.every((other) => other.pod !== pod || other.name === name);
      return { name: isAlone ? pod : `${pod}/${name}`, parts: decoded(copy.blocks()) };
    });

    const read = await readLogs({ texts, notes: [] }, new Date().getFullYear(), {
      now: Date.now,
      room: roomForFacts(),
    });
    if (read.logs.facts.length > 0) return ok({ ...read, isPartial: fetched.includes(false) });
    if (!fetched.includes(true)) return fail({ sentence: "No pod's log could be read." });

    const sentence = noRaftText(read.logs, "Raftglass recognises no Raft lines in the pods' logs.");
    return fail({ sentence, logs: read.logs });
  } catch (error) {
    return fail(failureOf("The pods' logs", error));
  } finally {
    for (const { copy } of copies) copy.close();
  }
}

/** Copies a container's log into `copy`. On failure, prints the reason and returns false. */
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
