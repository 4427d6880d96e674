/** Declares the commands that watch a real cluster: `bridge KIND` and `record --bridge KIND`. */
import { Command, Option } from "commander";
import { ok } from "../../src/core/base/index.ts";
import type { RecordFlags } from "../commands/record.ts";
import type { PageFlags } from "../commands/serve-page.ts";
import { RECORD_EXIT_CODES } from "../shared/help.ts";
import type { CommandContext } from "../shared/io.ts";
import { addExportPortOption, addListenOptions, addPageOptions } from "../shared/listen-options.ts";
import * as read from "../shared/option-parsers.ts";
import { BRIDGE_KINDS, openBridge } from "../diagnosis/bridge/bridge-kinds.ts";
import type { BridgeFlags, BridgeKind } from "../diagnosis/bridge/bridge.ts";

export const BRIDGE_NAMES = BRIDGE_KINDS.map(({ name }) => name);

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

/**
 * Adds the options of all bridges, none of them required, to a command that detects the system
 * itself.
 */
export function addOptionsOfAllKinds(command: Command): void {
  for (const kind of BRIDGE_KINDS) {
    const own = new Command();
    kind.addOptions(own);
    for (const option of own.options) {
      if (!command.options.some(({ long }) => long === option.long)) {
        command.addOption(option.makeOptionMandatory(false));
      }
    }
  }

  addPollOption(command);
  command.addOption(new Option("--bridge <kind>", "the system at the URLs").choices(BRIDGE_NAMES));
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

// `raftglass record --bridge KIND URL…`: records a real cluster, without an exporter.

/**
 * Adds a hidden command for each bridge, with that bridge's options. `toBridgeCommand` selects it.
 */
export function addRecordBridge(program: Command, { io, ended }: CommandContext): void {
  for (const kind of BRIDGE_KINDS) {
    const command = program
      .command("record-bridge", { hidden: true })
      .name(nameOf(kind.name))
      .description(`record a cluster to a file: ${kind.description}`);

    addClusterOptions(command, kind);
    addRecordingOptions(command);
    command.addHelpText("after", `${examplesOf(kind)}\n${RECORD_EXIT_CODES}`);

    command.action(async (urls: readonly string[], flags: BridgeFlags & RecordFlags) => {
      const { recordSource } = await import("../commands/record.ts");
      const { connectToBridge } = await import("../diagnosis/bridge/bridge-exporter.ts");

      const code = await recordSource(flags, io, async () => {
        io.err("Looking for the cluster.");
        const opened = await openBridge(kind, urls, flags);
        if (!opened.ok) return opened;
        const { title: name, complaints } = opened.value;
        for (const complaint of complaints) io.err(complaint);
        return ok({ name, connect: (handlers) => connectToBridge(opened.value, handlers) });
      });

      ended(code);
    });
  }
}

function examplesOf({ name, example }: Pick<BridgeKind, "name" | "example">): string {
  return `
Events are inferred from what changed in the cluster, and marked as derived.

Examples:
  raftglass ${nameOf(name)} ${example} -o run.ndjson`;
}

/** The command's name in the help. */
function nameOf(kind: string): string {
  return `record --bridge ${kind}`;
}

/** Turns `record … --bridge KIND …` into that kind's command. The parser refuses unknown kinds. */
export function toBridgeCommand(
  words: readonly string[],
  fromEnvironment: string | undefined,
): readonly string[] {
  const [first, ...rest] = words;
  if (first !== "record") return words;

  const joined = rest.find((word) => word.startsWith(JOINED));
  const place = rest.indexOf(OPTION);
  const written = joined?.slice(JOINED.length) ?? (place < 0 ? undefined : rest[place + 1]);
  const kind = written ?? fromEnvironment;
  if (kind === undefined || !BRIDGE_NAMES.includes(kind)) return words;

  const isOfOption = (word: string, index: number): boolean =>
    word === joined || (place >= 0 && (index === place || index === place + 1));
  return [nameOf(kind), ...rest.filter((word, index) => !isOfOption(word, index))];
}

const OPTION = "--bridge";
const JOINED = `${OPTION}=`;

/** The options for the file and the duration of a recording. */
export function addRecordingOptions(command: Command): void {
  command
    .option("-o, --output <file>", "the file, instead of stdout")
    .option("--force", "overwrite the file")
    .option("--for <seconds>", "stop after this time", read.span)
    .option("--json", "print a report at the end, as one JSON object");
}
