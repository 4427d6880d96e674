/** Calls a real etcd over gRPC, since the demo's members have no JSON gateway. */
import { createGrpcClient } from "#server/diagnosis/bridge/client/grpc-client.ts";

/** `method` is such as `KV/Put`. Resolves with whether etcd has confirmed the call. */
export async function callEtcd(
  url: string,
  method: string,
  message: Buffer,
  timeoutMs: number,
): Promise<boolean> {
  const rpc = createGrpcClient(url);
  const path = `/etcdserverpb.${method}`;
  const { status } = await rpc.call({ path, message, metadata: {}, timeoutMs });
  rpc.close();
  return status === 0;
}
