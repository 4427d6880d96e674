/** `raftglass record --bridge KIND URL…`: records a real cluster, without an exporter. */
import type { Command } from "commander";
import { ok } from "../../src/core/base/index.ts";
import type { RecordFlags } from "../commands/record.ts";
import { RECORD_EXIT_CODES } from "../shared/help.ts";
import type { CommandContext } from "../shared/io.ts";
import * as read from "../shared/option-parsers.ts";
import { BRIDGE_KINDS, BRIDGE_NAMES, addClusterOptions, openBridge } from "./bridge-command.ts";
import type { BridgeFlags, BridgeKind } from "./bridge.ts";

/** Each kind has a hidden command with its own options. `toBridgeCommand` selects it. */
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
      const { connectToBridge } = await import("./bridge-source.ts");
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
