/** `raftglass bridge KIND URL…`: the page, and an exporter that watches a real cluster. */
import { Command, Option } from "commander";
import type { Result } from "../../src/core/base/index.ts";
import type { PageFlags } from "../commands/serve-page.ts";
import { systemClock } from "../shared/clock.ts";
import type { CommandContext } from "../shared/io.ts";
import { addExportPortOption, addListenOptions, addPageOptions } from "../shared/listen-options.ts";
import * as read from "../shared/option-parsers.ts";
import type { Bridge, BridgeFlags, BridgeKind } from "./bridge.ts";
import { ETCD } from "./etcd/index.ts";
import { NATS } from "./nats/index.ts";
import { RABBITMQ } from "./rabbitmq/index.ts";

/** The kinds of clusters that can be watched. */
export const BRIDGE_KINDS: readonly BridgeKind[] = [ETCD, NATS, RABBITMQ];
export const BRIDGE_NAMES = BRIDGE_KINDS.map(({ name }) => name);

/** 10 requests a second to each member. */
const POLL_MS = 100;

export function addBridge(program: Command, { io, installed, ended }: CommandContext): void {
  const bridge = program
    .command("bridge")
    .description("serve the page, and watch an etcd, NATS or RabbitMQ cluster")
    .addHelpText("after", BRIDGE_EXAMPLES);
  for (const kind of BRIDGE_KINDS) {
    const command = bridge.command(kind.name).description(kind.description);
    addClusterOptions(command, kind);
    addPageOptions(command);
    addExportPortOption(command);
    addListenOptions(command);
    command.addHelpText("after", `${kind.help}\n${BRIDGE_EXIT_CODES}`);
    command.action(async (urls: readonly string[], flags: BridgeFlags & PageFlags) => {
      const { servePage } = await import("../commands/serve-page.ts");
      const { openBridgeExporter } = await import("./bridge-exporter.ts");
      const code = await servePage(flags, installed.pageFolder, io, async (guard, listenOn) => {
        const opened = await openBridge(kind, urls, flags);
        return opened.ok ? openBridgeExporter({ bridge: opened.value, guard, listenOn }) : opened;
      });
      ended(code);
    });
  }
}

/** Adds the URLs and the options that say how to reach the cluster. */
export function addClusterOptions(command: Command, kind: BridgeKind): void {
  addPollOption(command.argument("<URL...>", kind.urls));
  kind.addOptions(command);
}

/** For a command that finds out the kind itself, so that none of the options is required. */
export function addOptionsOfAllKinds(command: Command): void {
  for (const kind of BRIDGE_KINDS) {
    const own = new Command();
    kind.addOptions(own);
    for (const option of own.options)
      if (!command.options.some(({ long }) => long === option.long))
        command.addOption(option.makeOptionMandatory(false));
  }
  addPollOption(command);
  command.addOption(new Option("--bridge <kind>", "the system at the URLs").choices(BRIDGE_NAMES));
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
