/**
 * The process that holds a cluster of `demo --etcd`: its proxies and its exporter, and nothing of
 * the load. With `--direct` the members bypass the proxies. It answers each message with its memory.
 */
import { requireValue } from "#viewer/core/base/index.ts";
import { createDemoClient } from "#server/diagnosis/bridge/etcd/demo-client.ts";
import { GOING_AWAY } from "#server/exporter/close-codes.ts";
import { createAccessGuard } from "#server/http/access-guard.ts";
import { TEACHING_PACE } from "#server/real-etcd/etcd-cluster.ts";
import { openEtcdDemo } from "#server/real-etcd/etcd-demo.ts";
import { sized } from "./form.ts";

export interface HostedMember {
  readonly uuid: string;
  readonly url: string;
  readonly pid: number;
}

/** Its first message. */
export interface Hosted {
  readonly port: number;
  readonly leader: HostedMember;
  readonly followers: readonly HostedMember[];
}

/** Objects and buffers that are still in use, in megabytes. */
function heldMb(): number {
  const collect = requireValue(globalThis.gc, "Node runs with --expose-gc");
  collect();
  // Buffers are freed in the background, and the next collection waits for that.
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 1e6;
}

const host = "127.0.0.1";
const opened = await openEtcdDemo({
  etcd: "etcd",
  size: 5,
  script: "none",
  isDirect: process.argv.includes("--direct"),
  // At the demo's own pace the first election takes seconds.
  pace: sized({ tiny: { heartbeatMs: 100, electionMs: 2_000 }, full: TEACHING_PACE }),
  connect: createDemoClient,
  onWarning: (sentence) => console.error(sentence),
  guard: createAccessGuard({ host, hosts: [], origins: [] }),
  listenOn: { host, port: 0, portOption: "--export-port" },
});
if (!opened.ok) throw new Error(opened.error);
const demo = opened.value;
const { members, leader } = demo.cluster;

function describe({ uuid, place, process }: (typeof members)[number]): HostedMember {
  return { uuid, url: place.clientUrl, pid: requireValue(process?.pid, "the member runs") };
}

process.on("message", () => process.send?.(heldMb()));
process.once("disconnect", () => void demo.close(GOING_AWAY, "the benchmark has ended"));
process.send?.({
  port: demo.port,
  leader: describe(requireValue(leader, "the cluster has a leader")),
  followers: members.filter((member) => member !== leader).map(describe),
} satisfies Hosted);
