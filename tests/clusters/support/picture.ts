/** Watches a bridge over a socket, and records what a viewer knows at each time. */
import { expect, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { instant } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  EMPTY_CLUSTER,
  reduce,
} from "#viewer/core/cluster/index.ts";
import { type EventMessage, type Message, decode } from "#viewer/core/protocol/index.ts";
import { folderOf } from "../../support/server/temporary.ts";
import { addressIn, startCommand } from "../../support/server/run-command.ts";
import { TIMEOUT_MS } from "./servers.ts";
import { IS_TIMED } from "./timed.ts";

/** A belief from that moment on, Unix time in milliseconds. */
export interface ClusterAt {
  readonly at: number;
  readonly cluster: Cluster;
  readonly texts: StateTexts;
}

/** The text of each node's state as the bridge sent it last, by uuid. */
type StateTexts = ReadonlyMap<string, string>;

export type Holds = (cluster: Cluster, texts: StateTexts) => boolean;

export interface Picture {
  /** Every belief there was, in order. */
  readonly states: readonly ClusterAt[];
  readonly events: readonly { readonly at: number; readonly event: EventMessage }[];
  /** Frames that were refused: there should be none. */
  readonly refused: readonly string[];
  readonly now: () => Cluster;
  readonly node: (uuid: string) => ClusterNode | undefined;
  /** When it is first believed, counted from `since`; fails with `what` when it is not in time. */
  readonly until: (
    what: string,
    holds: Holds,
    since?: number,
    timeoutMs?: number,
  ) => Promise<number>;
  /** What the command said on stderr. */
  readonly stderr: readonly string[];
}

/** The picture follows what a server of etcd or NATS logs within this many milliseconds. */
export const WITHIN_MS = 250;
/** A state that lasts longer than this must show in the picture. Shorter ones may be missed. */
export const NOTICED_MS = IS_TIMED ? WITHIN_MS : 2_000;

/** It was seen. The limit counts only in a timed run. */
export function expectSeenWithin(delayMs: number, limitMs: number, what?: string): void {
  expect(delayMs, what).toBeLessThan(Infinity);
  if (IS_TIMED) expect(delayMs, what).toBeLessThanOrEqual(limitMs);
}

/** How long delays were, for whoever reads the output of the tests. */
export function printDelays(what: string, delays: readonly number[]): void {
  const sorted = delays.toSorted((a, b) => a - b);
  const at = (part: number): number =>
    Math.round(sorted[Math.floor((sorted.length - 1) * part)] ?? 0);
  console.log(`${what}: ${sorted.length} words, median ${at(0.5)} ms, most ${at(1)} ms`);
}

/** Runs `raftglass bridge …` and connects to its exporter. */
export async function watchThroughBridge(words: readonly string[]): Promise<Picture> {
  const page = await folderOf({ "index.html": "<head></head>" });
  const running = startCommand(["bridge", ...words, "--port", "0", "--export-port", "0"], page);

  const line = await Promise.race([
    running.firstOutput,
    running.code.then((code) => {
      throw new Error(`the bridge ended with ${code}: ${running.err.join(" ")}`);
    }),
  ]);

  const states: ClusterAt[] = [];
  const events: { at: number; event: EventMessage }[] = [];
  const refused: string[] = [];
  const waiting = new Set<() => void>();
  const began = Date.now();
  let cluster = EMPTY_CLUSTER;
  let texts: StateTexts = new Map();

  const receive = (message: Message, at: number): void => {
    if (message.type === "event") events.push({ at, event: message });
    cluster = reduce(cluster, message, instant(at - began));
    texts = addTexts(texts, message);
    states.push({ at, cluster, texts });
  };

  const socket = new WebSocket(addressIn(line, "ws"));
  onTestFinished(async () => {
    socket.terminate();
    running.stop();
    await running.code;
  });

  socket.on("message", (data: Buffer) => {
    const at = Date.now();
    for (const decoded of decode(data.toString("utf8"))) {
      if (decoded.ok) {
        receive(decoded.value, at);
      } else {
        refused.push(decoded.error.sentence);
      }
    }
    for (const look of waiting) look();
  });

  const picture: Picture = {
    states,
    events,
    refused,
    now: () => cluster,
    node: (uuid) => cluster.nodes.get(uuid),
    until: (what, holds, since = Date.now(), timeoutMs = TIMEOUT_MS) =>
      new Promise((resolve, reject) => {
        const end = (): void => {
          clearTimeout(timer);
          waiting.delete(look);
        };

        const look = (): void => {
          const found = firstWhere(states, holds, since);
          if (found === undefined) return;
          end();
          resolve(found - since);
        };

        const timer = setTimeout(() => {
          end();
          const nodeTexts = [...cluster.nodes.values()].map(wordsOf).join("; ");
          reject(new Error(`not believed in ${timeoutMs} ms: ${what}. Shown: ${nodeTexts}`));
        }, timeoutMs);

        waiting.add(look);
        look();
      }),
    stderr: running.err,
  };

  await picture.until("a first state", ({ isDescribed }) => isDescribed, 0);
  return picture;
}

function addTexts(before: StateTexts, message: Message): StateTexts {
  if (message.type === "event") return before;
  const nodes = message.type === "state" ? message.nodes : [message.node];
  const said = nodes.flatMap(({ uuid, state }) =>
    state === undefined ? [] : [[uuid, state] as const],
  );
  return new Map([...before, ...said]);
}

function wordsOf({ commonName, role, isInactive, flags, otherWords }: ClusterNode): string {
  return [commonName, role, isInactive ? "inactive" : "", ...flags, ...otherWords].join(" ");
}

/** When it held first, no earlier than `since`. */
export function firstWhere(
  beliefs: readonly ClusterAt[],
  holds: Holds,
  since: number,
): number | undefined {
  // Beliefs from before count as they were at that time.
  const before = beliefs.findLast(({ at }) => at <= since);
  if (before !== undefined && holds(before.cluster, before.texts)) return since;
  return beliefs.find(({ at, cluster, texts }) => at > since && holds(cluster, texts))?.at;
}
