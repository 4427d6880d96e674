/** `raftglass bridge KIND URL…`: the page, and an exporter that watches a real cluster. */
import type { Command } from "commander";
import { addListenOptions, addExportPortOption, addPageOptions } from "../shared/listen-options.ts";
import type { Result } from "../../src/core/base/index.ts";
import type { ExitCode, Installation, Io } from "../shared/io.ts";
import * as read from "../shared/option-parsers.ts";
import type { PageFlags } from "../commands/serve-page.ts";
import type { Bridge, BridgeFlags, BridgeKind } from "./bridge.ts";
import { BRIDGE_EXAMPLES, BRIDGE_EXIT_CODES } from "./bridge-help.ts";
import { forEachKind } from "./bridge-kinds.ts";
import { systemClock } from "../shared/clock.ts";

/** 10 requests a second to each member. */
const POLL_MS = 100;

export type RunBridge = (
  run: (installed: Installation, io: Io) => Promise<ExitCode>,
) => Promise<void>;

export function addBridge(program: Command, action: RunBridge): void {
  const command = program
    .command("bridge")
    .description("serve the page, and watch an etcd, NATS or RabbitMQ cluster")
    .addHelpText("after", BRIDGE_EXAMPLES);
  forEachKind((kind) => addBridgeKind(command, kind, action));
}

function addBridgeKind<Flags extends BridgeFlags>(
  bridge: Command,
  kind: BridgeKind<Flags>,
  action: RunBridge,
): void {
  const command = bridge.command(kind.name).description(kind.description);
  addClusterOptions(command, kind);
  addPageOptions(command);
  addExportPortOption(command);
  addListenOptions(command);
  command
    .addHelpText("after", `${kind.help}\n${BRIDGE_EXIT_CODES}`)
    .action((urls: readonly string[], flags: Flags & PageFlags) =>
      action(async ({ pageFolder }, io) => {
        const { servePage } = await import("../commands/serve-page.ts");
        const { openBridgeExporter } = await import("./bridge-exporter.ts");
        return servePage(flags, pageFolder, io, async (guard, listenOn) => {
          const opened = await openBridge(kind, urls, flags);
          if (!opened.ok) return opened;
          return openBridgeExporter({ bridge: opened.value, guard, listenOn });
        });
      }),
    );
}

/** Adds the URLs and the options that say how to reach the cluster. */
export function addClusterOptions(
  command: Command,
  kind: Pick<BridgeKind, "urls" | "addOptions">,
): void {
  command
    .argument("<URL...>", kind.urls)
    .option("--every <milliseconds>", "between requests to a member", read.pollInterval, POLL_MS);
  kind.addOptions(command);
}

/** Opens a bridge with this process's environment and clocks. */
export function openBridge<Flags extends BridgeFlags>(
  kind: BridgeKind<Flags>,
  urls: readonly string[],
  flags: Flags,
): Promise<Result<Bridge, string>> {
  const { env: environment } = process;
  return kind.open({ urls, flags, environment, clock: systemClock, wallClock: () => Date.now() });
}
