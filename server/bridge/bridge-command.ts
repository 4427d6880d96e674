/** `raftglass bridge KIND URL…`: the page, and an exporter that watches a real cluster. */
import { Command, Option } from "commander";
import { addListenOptions, addExportPortOption, addPageOptions } from "../shared/listen-options.ts";
import type { Result } from "../../src/core/base/index.ts";
import type { ExitCode, Installation, Io } from "../shared/io.ts";
import * as read from "../shared/option-parsers.ts";
import type { PageFlags } from "../commands/serve-page.ts";
import type { Bridge, BridgeFlags, BridgeKind } from "./bridge.ts";
import { systemClock } from "../shared/clock.ts";
import { ETCD } from "./etcd/index.ts";
import { NATS } from "./nats/index.ts";
import { RABBITMQ } from "./rabbitmq/index.ts";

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
  addPollOption(command.argument("<URL...>", kind.urls));
  kind.addOptions(command);
}

/** For a command that finds out the kind itself, so that none of the options is required. */
export function addOptionsOfAllKinds(command: Command): void {
  const names: string[] = [];
  forEachKind((kind) => {
    const own = new Command();
    kind.addOptions(own);
    names.push(kind.name);
    for (const option of own.options)
      if (!command.options.some(({ long }) => long === option.long))
        command.addOption(option.makeOptionMandatory(false));
  });
  addPollOption(command);
  command.addOption(new Option("--bridge <kind>", "the system at the URLs").choices(names));
}

function addPollOption(command: Command): void {
  const about = "how often to poll each member";
  command.option("--every <milliseconds>", about, read.pollInterval, POLL_MS);
}

/** Opens a bridge with this process's environment and clocks. */
export function openBridge<Flags extends BridgeFlags>(
  kind: BridgeKind<Flags>,
  urls: readonly string[],
  flags: Flags,
  patienceMs?: number,
): Promise<Result<Bridge, string>> {
  const { env: environment } = process;
  const clocks = { clock: systemClock, wallClock: () => Date.now() };
  return kind.open({ urls, flags, environment, ...clocks, patienceMs });
}

const BRIDGE_EXIT_CODES = `
Exit codes:
  0    stopped by Ctrl-C or SIGTERM
  1    failed: no URL answers, a port is taken, a file can't be read
  2    the command line can't be understood
  130  ended at once by a second Ctrl-C (143: SIGTERM)`;

const BRIDGE_EXAMPLES = `
Examples:
  raftglass bridge etcd http://10.0.0.1:2379     show the cluster that this etcd belongs to
  raftglass bridge nats n1:8222 n2:8222 n3:8222  show the meta group of these NATS servers
  raftglass bridge rabbitmq http://10.0.0.1:15672 --queue orders
  raftglass bridge etcd --help                   all options for etcd
${BRIDGE_EXIT_CODES}`;

/** The kinds of clusters that can be watched, one line each. */
export function forEachKind(
  call: <Flags extends BridgeFlags>(kind: BridgeKind<Flags>) => void,
): void {
  call(ETCD);
  call(NATS);
  call(RABBITMQ);
}
