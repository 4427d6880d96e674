/** `raftglass demo --etcd`: serves the page and a cluster of real etcd processes. */
import { createDemoClient } from "../diagnosis/bridge/etcd/demo-client.ts";
import { openEtcdDemo } from "../real-etcd/etcd-demo.ts";
import { EXIT, type ExitCode, type Io } from "../shared/io.ts";
import { type PageFlags, servePage } from "./serve-page.ts";

interface EtcdDemoFlags extends PageFlags {
  readonly nodes: number;
  readonly chaos: boolean;
}

/** `etcd`: the program's path, or its name on the PATH. `folder` holds the built page. */
export async function demoEtcd(
  etcd: string,
  flags: EtcdDemoFlags,
  folder: string,
  io: Io,
): Promise<ExitCode> {
  const code = await servePage(flags, folder, io, "invented", (guard, listenOn) =>
    openEtcdDemo({
      etcd,
      size: flags.nodes,
      script: flags.chaos ? "failures" : "writes",
      connect: createDemoClient,
      stop: io.stop,
      onWarning: (sentence) => io.err(sentence),
      guard,
      listenOn,
    }),
  );

  // Ctrl-C while the members are starting doesn't count as a failure.
  return io.stop.aborted ? EXIT.done : code;
}
