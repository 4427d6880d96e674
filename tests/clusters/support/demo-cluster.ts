/** Acts on the cluster of `demo --etcd` from outside, as a user with a shell would. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { encodeMessage } from "#server/diagnosis/bridge/etcd/etcd-messages.ts";
import { callEtcd } from "../../support/bridge/call-etcd.ts";
import type { EtcdCluster } from "#server/real-etcd/etcd-cluster.ts";
import type { Member } from "#server/real-etcd/member.ts";

export async function etcdctl(
  { place }: Member,
  words: readonly string[],
  input?: string,
): Promise<string> {
  const env = { ...process.env, ETCDCTL_API: "3" };
  const flags = [`--endpoints=${place.clientUrl}`, "--dial-timeout=30s", "--command-timeout=30s"];
  const running = promisify(execFile)("etcdctl", [...flags, ...words], { env });
  running.child.stdin?.end(input);
  return (await running).stdout;
}

/** Resolves with whether etcd has confirmed the put. */
export function put({ place }: Member, key: string, value: string): Promise<boolean> {
  const request = encodeMessage("PutRequest", { key: btoa(key), value: btoa(value) });
  return callEtcd(place.clientUrl, "KV/Put", request, 30_000);
}

export function cutOff(cluster: EtcdCluster, member: Member): void {
  const others = cluster.members.filter((other) => other !== member);
  cluster.cut(others.flatMap((other) => [[member, other] as const, [other, member] as const]));
}
