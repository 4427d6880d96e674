/**
 * Makes a disk slow or full for one process: strace delays or fails its system calls. That
 * works with programs of Go too, which make system calls without libc.
 */
import { join } from "node:path";
import { type ServerProcess, freeFolder, sleep, startServer } from "../../support/servers.ts";

const ATTACHING_MS = 300;

export class SlowDisks {
  readonly #tracers = new Map<number, ServerProcess>();

  /** 0 ends it. */
  async set(pid: number, delayMs: number): Promise<void> {
    const before = this.#tracers.get(pid);
    before?.signal("SIGTERM");
    await before?.ended;
    this.#tracers.delete(pid);
    if (delayMs === 0) return;
    this.#tracers.set(pid, await inject(pid, "fdatasync,fsync", `delay_enter=${delayMs * 1_000}`));
  }
}

/** Until the process ends. It can still log, because a log is written with plain `write`. */
export async function fillDisk(pid: number): Promise<void> {
  await inject(pid, "pwrite64,fallocate", "error=ENOSPC");
}

async function inject(pid: number, calls: string, fault: string): Promise<ServerProcess> {
  const words = ["-f", "-qq", "-p", `${pid}`, "-e", `trace=${calls}`, "-o", "/dev/null"];
  const logFile = join(await freeFolder(), "strace.log");
  const tracer = startServer({
    program: "strace",
    words: [...words, "-e", `inject=${calls}:${fault}`],
    logFile,
  });
  await sleep(ATTACHING_MS);
  return tracer;
}
