/** Serves a real etcd cluster as an exporter, and lets the demo's script and buttons act on it. */
import type { IncomingMessage } from "node:http";
import { type Result, START, countOf, ok } from "#viewer/core/base/index.ts";
import { KeptPast } from "#workbench/core/stream/merge/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { Audience } from "../demo/audience.ts";
import { DemoDirector } from "../demo/demo-director.ts";
import { demoScript } from "../demo/demo-script.ts";
import { askedPast } from "../exporter/asked-past.ts";
import { type HubViewer, createHub } from "../exporter/broadcast.ts";
import { type ExporterOptions, openExporter } from "../exporter/exporter-server.ts";
import type { LocalExporter } from "../exporter/local-exporter.ts";
import { type EtcdCluster, type EtcdClusterOptions, openEtcdCluster } from "./etcd-cluster.ts";
import { EtcdStage } from "./etcd-stage.ts";

export interface EtcdDemoOptions
  extends
    Omit<EtcdClusterOptions, "onInterference" | "remarkOn">,
    Pick<ExporterOptions, "guard" | "listenOn"> {
  /** What the script does once the first viewer connects. With `none`, no script runs. */
  readonly script: "failures" | "writes" | "none";
}

export interface EtcdDemo extends LocalExporter {
  readonly cluster: EtcdCluster;
}

/** Closing the exporter closes the cluster too. */
export async function openEtcdDemo(options: EtcdDemoOptions): Promise<Result<EtcdDemo, string>> {
  const { guard, listenOn, script, onWarning = () => {} } = options;
  const director = new DemoDirector();
  const past = new KeptPast();

  // Keep messages for later viewers only once the cluster has formed, because its startup would
  // look like an outage.
  let hasFormed = false;
  const hub = createHub(undefined, () => encode(cluster.state()));

  const onMessage = (message: Message): void => {
    if (hasFormed) past.add(message, performance.now());
    hub.broadcast({ at: START, wire: encode(message) });
    options.onMessage?.(message);
  };

  const started = await openEtcdCluster({
    ...options,
    onMessage,
    onInterference: ({ number }) => director.onInterference(number),
    remarkOn: ({ number }) => director.remarkOn(number),
  });
  if (!started.ok) return started;

  const cluster: EtcdCluster = started.value;
  hasFormed = true;
  past.add(cluster.state(), performance.now());
  const stage = new EtcdStage(cluster, onWarning);
  const chaos = script === "failures";
  const audience = new Audience();
  const lines = demoScript({ chaos, audience, writesIntoSplit: true });

  const join = (viewer: HubViewer, request: IncomingMessage): (() => void) => {
    if (script !== "none") stage.play(director.untilFirstAction(lines));
    const kept = askedPast(past, request, performance.now());
    if (kept !== undefined) viewer.send(kept);
    return hub.join(viewer);
  };

  const opened = await openExporter({ guard, listenOn, hub: { join } });
  if (!opened.ok) {
    await cluster.close();
    return opened;
  }

  return ok({
    ...opened.value,
    cluster,
    title: `real etcd ${cluster.program.version}, ${countOf(options.size, "member")}`,
    usage: usageOf(cluster),
    demo: director.controlsFor(stage),
    ...(chaos && { audience }),
    async close(code, reason) {
      stage.stop();
      await Promise.all([opened.value.close(code, reason), cluster.close()]);
    },
  });
}

function usageOf(cluster: EtcdCluster): NonNullable<LocalExporter["usage"]> {
  const members = cluster.members.map(({ place: { name, clientUrl, dataFolder }, process }) => ({
    name,
    endpoint: clientUrl,
    pid: process?.pid ?? null,
    dataFolder,
  }));

  const endpoints = members.map(({ endpoint }) => endpoint);
  return {
    fields: { endpoints, members },
    lines: [
      ...members.map(({ name, endpoint, pid }) => `  ${name}  ${endpoint}  process ${pid}`),
      "Write to it yourself; its data is deleted when you stop:",
      `  etcdctl --endpoints=${endpoints.join(",")} put y hello`,
    ],
  };
}
