/** Measures what the proxy of `demo --etcd` costs its cluster, and that its memory stays flat. */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { WebSocket } from "ws";
import { requireValue } from "#viewer/core/base/index.ts";
import { type RaftFacts, decode } from "#viewer/core/protocol/index.ts";
import type { Hosted } from "./etcd-host.ts";
import { EtcdWriter } from "./etcd-writer.ts";
import { FORM, sized } from "./form.ts";
import { closeWithUs, ended } from "./processes.ts";
import { cpuMsOf, mostMb, until } from "./relay-process.ts";
import { stalledViewer } from "./relay-viewers.ts";
import { median } from "./table.ts";
import { judgeAmount, judgeChecks, judgeRatio } from "./targets.ts";

const CLIENTS = 64;
const VALUE = "v".repeat(256);
/** The warm-up is as long as a round, so nine rounds end at ten times its writes. */
const ROUNDS = sized({ tiny: 1, short: 3, full: 9 });
const PUTS = sized({
  tiny: { many: 200, one: 20 },
  short: { many: 2_000, one: 100 },
  full: { many: 10_000, one: 500 },
});
/** Enough to need a snapshot: etcd compacts its log every 10,000 entries, and keeps 5,000. */
const MISSED_PUTS = sized({ tiny: 100, full: 16_000 });
const SNAPSHOT_MB = sized({ tiny: 1, full: 50 });
const CATCH_UP_MS = 60_000;

interface Side extends Hosted {
  readonly child: ChildProcess;
  readonly writer: EtcdWriter;
  /** Puts a second in each round. */
  readonly rates: Record<"many" | "one", number[]>;
  heldMb(): Promise<number>;
  close(): Promise<void>;
}

async function startSide(...flags: readonly string[]): Promise<Side> {
  const script = fileURLToPath(new URL("etcd-host.js", import.meta.url));
  const child = fork(script, [`--${FORM}`, ...flags], { execArgv: ["--expose-gc"] });
  closeWithUs(child);
  const over = ended(child);
  const next = async (): Promise<unknown> =>
    (await Promise.race([once(child, "message"), over]))[0];
  const hosted = (await next()) as Hosted;
  const writer = new EtcdWriter(hosted.leader.url);

  return {
    ...hosted,
    child,
    writer,
    rates: { many: [], one: [] },
    async heldMb() {
      child.send("memory");
      return Number(await next());
    },
    async close() {
      writer.close();
      child.disconnect();
      await once(child, "exit");
    },
  };
}

/** What a viewer has been told. */
interface Seen {
  /** By member. */
  readonly facts: Map<string, RaftFacts>;
  /** The delivered messages, by their kind. */
  readonly details: Set<string>;
}

async function watch(port: number): Promise<Seen> {
  const seen: Seen = { facts: new Map(), details: new Set() };
  const socket = new WebSocket(`ws://127.0.0.1:${port}`);

  socket.on("message", (data: Buffer) => {
    for (const decoded of decode(data.toString())) {
      if (!decoded.ok) continue;
      const message = decoded.value;
      if (message.type === "event" && (message.outcome ?? "delivered") === "delivered") {
        seen.details.add(message.details);
      }
      if (message.type === "nodechange" && message.node.raft !== undefined) {
        seen.facts.set(message.node.uuid, message.node.raft);
      }
    }
  });

  await once(socket, "open");
  return seen;
}

/** Whether the viewer knows that this member has committed every put so far. */
function hasAll(seen: Seen, uuid: string, { writer }: Side): boolean {
  const ends = [...seen.facts.values()].map(({ lastLogIndex = 0 }) => lastLogIndex);
  return (seen.facts.get(uuid)?.commitIndex ?? 0) >= Math.max(writer.confirmed, ...ends);
}

async function runRound({ writer, rates }: Side): Promise<void> {
  rates.many.push(await writer.load(PUTS.many, CLIENTS, VALUE));
  rates.one.push(await writer.load(PUTS.one, 1, VALUE));
}

function processorMs({ child, leader, followers }: Side): { proxy: number; members: number } {
  const members = [leader, ...followers].reduce((sum, { pid }) => sum + cpuMsOf(pid), 0);
  return { proxy: cpuMsOf(child.pid), members };
}

async function compareRates(proxied: Side, direct: Side): Promise<void> {
  await runRound(direct);
  await runRound(proxied);
  const heldBefore = await proxied.heldMb();
  const before = processorMs(proxied);
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const side of round % 2 === 0 ? [direct, proxied] : [proxied, direct]) {
      await runRound(side);
    }
  }

  const after = processorMs(proxied);
  const rows = [
    [`${CLIENTS} clients`, "many"],
    ["one client", "one"],
  ] as const;
  for (const [what, load] of rows) {
    // The first round was the warm-up.
    const rateOf = ({ rates }: Side): number => median(rates[load].slice(1));
    judgeRatio(what, [rateOf(proxied), "puts/s"], [rateOf(direct), "direct"], ["≥", 0.7]);
  }

  const perPut = (ms: number): number => (ms * 1_000) / (ROUNDS * (PUTS.many + PUTS.one));
  judgeRatio(
    "the proxy's processor time",
    [perPut(after.proxy - before.proxy), "µs/put"],
    [perPut(after.members - before.members), "the members"],
  );

  const added = (await proxied.heldMb()) - heldBefore;
  judgeAmount(`memory added by ${ROUNDS + 1} times the puts`, [added, "MB"], ["≤", 2]);
  judgeAmount("peak memory under load", [mostMb(proxied), "MB"], ["<", 150]);
}

async function checkViewer(proxied: Side, direct: Side, seen: Seen): Promise<void> {
  const { writer, leader, followers } = proxied;
  await writer.put("last", "put");
  const isNamed = (): boolean =>
    [...seen.facts.values()].some((raft) => raft.lastEntries?.at(-1)?.label === "last = put");
  await until(isNamed);
  await until(() => [leader, ...followers].every(({ uuid }) => hasAll(seen, uuid, proxied)));

  judgeChecks("every put is confirmed and seen", [
    writer.failed === 0,
    direct.writer.failed === 0,
    seen.details.has("append-entries"),
    seen.details.has("append-entries-reply"),
  ]);
}

/** A follower is frozen until it needs a snapshot, while a second viewer reads nothing. */
async function checkStalls(proxied: Side, seen: Seen): Promise<void> {
  const follower = requireValue(proxied.followers[0], "the cluster has followers");
  const stalled = await stalledViewer(proxied.port);
  const before = await proxied.heldMb();
  process.kill(follower.pid, "SIGSTOP");
  await proxied.writer.load(MISSED_PUTS, CLIENTS, VALUE);
  await proxied.writer.load(SNAPSHOT_MB, 1, "v".repeat(1e6));
  const frozen = await proxied.heldMb();
  judgeAmount("memory added by a frozen member and viewer", [frozen - before, "MB"], ["≤", 10]);
  process.kill(follower.pid, "SIGCONT");
  const deadline = performance.now() + CATCH_UP_MS;
  let most = frozen;
  while (!hasAll(seen, follower.uuid, proxied) && performance.now() < deadline) {
    most = Math.max(most, await proxied.heldMb());
  }

  judgeAmount(`memory added by a snapshot of ${SNAPSHOT_MB} MB`, [most - frozen, "MB"], ["≤", 10]);
  judgeChecks("the snapshot arrived", [
    seen.details.has("install-snapshot") || FORM === "tiny",
    hasAll(seen, follower.uuid, proxied),
  ]);

  stalled.close();
}

export async function benchEtcdPuts(): Promise<void> {
  // One after the other, or both might pick the same free port.
  const direct = await startSide("--direct");
  const proxied = await startSide();
  const seen = await watch(proxied.port);
  await compareRates(proxied, direct);
  await checkViewer(proxied, direct, seen);
  await direct.close();
  await checkStalls(proxied, seen);
  await proxied.close();
}
