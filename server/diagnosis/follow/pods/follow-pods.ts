/**
 * Reads the logs of a cluster that runs in Kubernetes, live, like one `kubectl logs --follow` for
 * each container of the pods that the user has selected. Pods come and go, so it lists them every
 * 3 s, and opens a new stream for each container that is new or has changed its state.
 *
 * For example, the pod etcd-1 is deleted. Its stream ends, the next list lacks it, and the sink is
 * told that its log is *lost*, so that its silence proves nothing. When a new etcd-1 is listed and
 * its log can be read, the sink is told that it is *regained*.
 */
import { setMaxListeners } from "node:events";
import { ok } from "#viewer/core/base/index.ts";
import { ProgramError } from "../child-program.ts";
import { ContainerLog } from "./container-log.ts";
import { type Follower, type LogSink, pause, pauseAfterFailures } from "../follower.ts";
import { type PodContainer, type PodQuery, findContainers, listContainers } from "./kubectl.ts";

const LIST_MS = 3_000;
/** A stream that has lasted this long resets the count of failures. */
const STEADY_MS = 5_000;

interface WatchedContainer {
  readonly log: ContainerLog;
  /** The container as it was last listed; undefined if its pod is gone. */
  listed: PodContainer | undefined;
  /** Why the container's log can't be fetched, if it can't. */
  problem?: string | undefined;
  /** Ends the stream, or the wait for the next one. */
  interrupt: AbortController;
  isActive: boolean;
}

/** `say` tells the user what is left out or waited for. */
export function followPods(query: PodQuery, say: (sentence: string) => void): Follower {
  return async (sink, stop) => {
    setMaxListeners(0, stop);
    const found = await findContainers(query, stop);
    if (stop.aborted) return ok(undefined);
    if (!found.ok) return found;
    const pods = new PodWatch(query, sink, stop, say);
    const started = pods.update(found.value);
    void pods.keepListing();
    await started;
    return ok(undefined);
  };
}

class PodWatch {
  readonly #query: PodQuery;
  readonly #sink: LogSink;
  readonly #stop: AbortSignal;
  readonly #say: (sentence: string) => void;
  /** The watched containers, keyed by `POD/CONTAINER`. */
  readonly #containers = new Map<string, WatchedContainer>();
  readonly #lostPods = new Set<string>();

  constructor(query: PodQuery, sink: LogSink, stop: AbortSignal, say: (sentence: string) => void) {
    this.#query = query;
    this.#sink = sink;
    this.#stop = stop;
    this.#say = say;
    stop.addEventListener("abort", () => {
      for (const { interrupt } of this.#containers.values()) interrupt.abort();
    });
  }

  /**
   * Lists the pods periodically. If the API server fails, open streams are kept, because they may
   * be the only evidence of why.
   */
  async keepListing(): Promise<void> {
    let isFailing = false;
    while (await pause(LIST_MS, this.#stop)) {
      const listed = await listContainers(this.#query, this.#stop);
      if (this.#stop.aborted) return;
      if (listed.ok) {
        void this.update(listed.value);
      } else if (!isFailing) {
        this.#say(listed.error);
      }
      isFailing = !listed.ok;
    }
  }

  /** Resolves when the containers that are new or changed have been read, or reported lost. */
  async update(containers: readonly PodContainer[]): Promise<void> {
    const byName = new Map(containers.map((one) => [`${one.pod}/${one.name}`, one]));
    for (const [name, watched] of this.#containers) {
      if (!byName.has(name)) watched.listed = undefined;
    }

    const starts = [...byName].map(([name, listed]) => {
      const watched = this.#containers.get(name) ?? this.#open(name, listed.pod);
      const hasChanged = listed.state !== watched.listed?.state;
      watched.listed = listed;
      if (!hasChanged) return undefined;
      // Restart the stream: if its node is cut off, it stays open and silent, and only a new one
      // fails.
      if (watched.isActive) return watched.interrupt.abort();
      return new Promise<void>((started) => void this.#follow(listed.pod, watched, started));
    });

    await Promise.all(starts.filter((start) => start !== undefined));
  }

  #open(name: string, pod: string): WatchedContainer {
    const log = new ContainerLog(this.#query, this.#sink.open(name, pod), this.#say);
    const watched = { log, listed: undefined, interrupt: new AbortController(), isActive: false };
    this.#containers.set(name, watched);
    return watched;
  }

  /** Streams a container's log, and reconnects until the container has ended or its pod is gone. */
  async #follow(pod: string, watched: WatchedContainer, started: () => void): Promise<void> {
    watched.isActive = true;
    for (let failures = 1; !this.#stop.aborted; failures += 1) {
      const { listed, log } = watched;
      if (listed === undefined) {
        this.#report(pod, watched, "the pod is gone");
        break;
      }

      watched.interrupt = new AbortController();
      const { signal } = watched.interrupt;
      let streamedFrom = Infinity;
      try {
        await log.read(listed, "current", this.#stop);
        this.#report(pod, watched, undefined);
        started();
        if (!listed.isRunning && !signal.aborted) break;
        streamedFrom = performance.now();
        await log.read(listed, "follow", signal);
      } catch (error) {
        if (!(error instanceof ProgramError) && !signal.aborted) throw error;
        // A broken stream is retried before anything is reported.
        if (error instanceof ProgramError && streamedFrom === Infinity) {
          this.#report(pod, watched, error.message);
        }
        started();
      }

      if (performance.now() - streamedFrom > STEADY_MS) failures = 0;
      await pauseAfterFailures(failures, signal);
    }

    watched.isActive = false;
    started();
  }

  /** Records a container's problem. Its pod is reported as lost while any container has one. */
  #report(pod: string, watched: WatchedContainer, problem: string | undefined): void {
    watched.problem = problem;
    const reason = [...this.#containers]
      .filter(([name, { listed }]) => name.startsWith(`${pod}/`) && listed !== undefined)
      .reduce((found, [, other]) => found ?? other.problem, problem);
    if (reason === undefined) {
      if (this.#lostPods.delete(pod)) this.#sink.regain(pod);
    } else if (!this.#lostPods.has(pod)) {
      this.#lostPods.add(pod);
      this.#sink.lose(pod, reason);
    }
  }
}
