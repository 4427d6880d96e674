import { expect, onTestFinished, test } from "vitest";
import { fakeGrpc } from "#tests/support/bridge/fake-grpc.ts";
import { createDemoClient } from "./demo-client.ts";

test.each([
  [14, "etcdserver: request timed out", { kind: "timeout" }],
  [2, "context deadline exceeded", { kind: "timeout" }],
  [2, "raft proposal dropped", { kind: "refused", reason: "raft proposal dropped" }],
])("a read that etcd ends with status %i and “%s”", async (code, details, error) => {
  const paths = ["/etcdserverpb.KV/Range"];
  const { url } = await fakeGrpc({ paths, answer: () => ({ code, details }) });
  const client = createDemoClient(url);
  onTestFinished(() => client.close());

  expect(await client.read("x", false)).toEqual({ ok: false, error });
});
