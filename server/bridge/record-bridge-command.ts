/** `raftglass record --bridge KIND URL…`: records a real cluster, without an exporter. */
import type { Command } from "commander";
import { ok } from "../../src/core/base/index.ts";
import { RECORD_EXIT_CODES } from "../shared/help.ts";
import type { ExitCode, Io } from "../shared/io.ts";
import type { RecordFlags } from "../commands/record.ts";
import type { BridgeFlags, BridgeKind } from "./bridge.ts";
import { addClusterOptions, openBridge, forEachKind } from "./bridge-command.ts";

export type RunRecord = (run: (io: Io) => Promise<ExitCode>) => Promise<void>;

/** Each kind has a hidden command with its own options. `toBridgeCommand` selects it. */
export function addRecordBridge(
  program: Command,
  addRecording: (command: Command) => void,
  action: RunRecord,
): void {
  forEachKind((kind) => addRecordKind(program, kind, addRecording, action));
}

function addRecordKind<Flags extends BridgeFlags>(
  program: Command,
  kind: BridgeKind<Flags>,
  addRecording: (command: Command) => void,
  action: RunRecord,
): void {
  const command = program
    .command("record-bridge", { hidden: true })
    .name(nameOf(kind.name))
    .description(`record a cluster to a file: ${kind.description}`);
  addClusterOptions(command, kind);
  addRecording(command);
  command
    .addHelpText("after", `${examplesOf(kind)}\n${RECORD_EXIT_CODES}`)
    .action((urls: readonly string[], flags: Flags & RecordFlags) =>
      action(async (io) => {
        const { recordSource } = await import("../commands/record.ts");
        const { connectToBridge } = await import("./bridge-source.ts");
        return recordSource(flags, io, async () => {
          io.err("Looking for the cluster.");
          const opened = await openBridge(kind, urls, flags);
          if (!opened.ok) return opened;
          const { title: name, complaints } = opened.value;
          for (const complaint of complaints) io.err(complaint);
          return ok({ name, connect: (handlers) => connectToBridge(opened.value, handlers) });
        });
      }),
    );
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
  if (kind === undefined || !bridgeKinds().includes(kind)) return words;
  const isOfOption = (word: string, index: number): boolean =>
    word === joined || (place >= 0 && (index === place || index === place + 1));
  return [nameOf(kind), ...rest.filter((word, index) => !isOfOption(word, index))];
}

const OPTION = "--bridge";
const JOINED = `${OPTION}=`;

export function bridgeKinds(): readonly string[] {
  const names: string[] = [];
  forEachKind(({ name }) => names.push(name));
  return names;
}
