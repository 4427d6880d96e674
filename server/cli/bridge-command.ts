/** Declares the commands that watch a real cluster: `bridge KIND` and `record --bridge KIND`. */
import { Command, Option } from "commander";
import { ok } from "#viewer/core/base/index.ts";
import type { RecordFlags } from "../commands/record.ts";
import type { PageFlags } from "../commands/serve-page.ts";
import type { CommandContext, ExitCode, Io } from "../shared/io.ts";
import { addExportPortOption, addListenOptions, addPageOptions } from "../shared/listen-options.ts";
import * as read from "../shared/option-parsers.ts";
import { BRIDGE_KINDS, openBridge } from "../diagnosis/bridge/bridge-kinds.ts";
import type { BridgeFlags, BridgeKind } from "../diagnosis/bridge/bridge.ts";

const BRIDGE_NAMES = BRIDGE_KINDS.map(({ name }) => name);

/** The default interval at which each member is polled. */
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
      const { openBridgeExporter } = await import("../diagnosis/bridge/bridge-exporter.ts");
      const code = await servePage(
        flags,
        installed.pageFolder,
        io,
        "user",
        async (guard, listenOn) => {
          const opened = await openBridge(kind, urls, flags);
          return opened.ok ? openBridgeExporter({ bridge: opened.value, guard, listenOn }) : opened;
        },
      );
      ended(code);
    });
  }
}

/** Adds the URLs and the options that say how to reach the cluster. */
function addClusterOptions(command: Command, kind: BridgeKind): void {
  addPollOption(command.argument("<URL...>", kind.urls));
  kind.addOptions(command);
}

/** Adds the options of all bridges, none of them required, to a command that serves them all. */
export function addOptionsOfAllKinds(command: Command): void {
  for (const option of BRIDGE_KINDS.flatMap(optionsOf)) {
    if (!command.options.some(({ long }) => long === option.long)) {
      command.addOption(option.makeOptionMandatory(false));
    }
  }

  addPollOption(command);
  command.addOption(new Option("--bridge <kind>", "the system at the URLs").choices(BRIDGE_NAMES));
}

function optionsOf(kind: BridgeKind): readonly Option[] {
  const command = new Command();
  kind.addOptions(command);
  return command.options;
}

function addPollOption(command: Command): void {
  const about = "how often to poll each member";
  command.option("--every <milliseconds>", about, read.pollInterval, POLL_MS);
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

/** `raftglass record --bridge KIND URL…`: records a real cluster, without an exporter. */
export async function recordBridge(
  kind: BridgeKind,
  urls: readonly string[],
  flags: BridgeFlags & RecordFlags,
  io: Io,
): Promise<ExitCode> {
  const { recordSource } = await import("../commands/record.ts");
  const { connectToBridge } = await import("../diagnosis/bridge/bridge-exporter.ts");

  return recordSource(flags, io, async () => {
    io.err("Looking for the cluster.");
    const opened = await openBridge(kind, urls, flags);
    if (!opened.ok) return opened;
    const { title: name, complaints } = opened.value;
    for (const complaint of complaints) io.err(complaint);
    return ok({ name, connect: (handlers) => connectToBridge(opened.value, handlers) });
  });
}

/** Refuses an option of another kind, such as `--queue` for etcd, which would have no effect. */
export function refuseOtherKinds(command: Command, kind: BridgeKind | undefined): void {
  const own = new Set(kind && optionsOf(kind).map(({ long }) => long));
  const other = BRIDGE_KINDS.flatMap(optionsOf).find(
    (option) =>
      !own.has(option.long) && command.getOptionValueSource(option.attributeName()) === "cli",
  );
  if (other === undefined) return;
  command.error(`error: ${other.long} ${kind ? `is not for ${kind.name}` : "needs --bridge"}`);
}

/** The options for the file and the duration of a recording. */
export function addRecordingOptions(command: Command): void {
  command
    .option("-o, --output <file>", "the file, instead of stdout")
    .option("--force", "overwrite the file")
    .option("--for <seconds>", "stop after this time", read.span)
    .option("--json", "print a report at the end, as one JSON object");
}
