/** Declares `record`, `check`, `status`, `history` and `doctor`: their options and help. */
import { type Command, InvalidArgumentError } from "commander";
import { addOptionsOfAllKinds } from "../bridge/bridge-command.ts";
import { bridgeKinds } from "../bridge/record-bridge-command.ts";
import {
  CHECK_EXAMPLES,
  DOCTOR_EXAMPLES,
  HISTORY_EXAMPLES,
  RECORD_EXAMPLES,
  STATUS_EXAMPLES,
} from "../shared/help.ts";
import type { CheckFlags } from "../commands/check.ts";
import type { DoctorFlags } from "../commands/doctor.ts";
import type { HistoryFlags } from "../commands/history.ts";
import { addKubectlOptions } from "../shared/kubectl-options.ts";
import * as read from "../shared/option-parsers.ts";
import type { RecordFlags } from "../commands/record.ts";
import type { StatusFlags } from "../status/status.ts";

/** Runs a command with its argument and flags. */
export type CommandAction<Flags> = (argument: string, flags: Flags) => Promise<void>;

export function addRecord(program: Command, action: CommandAction<RecordFlags>): void {
  const command = program
    .command("record")
    .description("record what an exporter sends")
    .argument("<URL>", "the exporter: host, host:port, ws://…", read.exporter)
    .option(
      "--bridge <kind>",
      `a cluster without an exporter: ${bridgeKinds().join(", ")} (see --bridge KIND --help)`,
      refuseUnknownBridge,
    );
  addRecordingOptions(command);
  command.addHelpText("after", RECORD_EXAMPLES).action(action);
}

/** The options for the file and the duration of a recording. */
export function addRecordingOptions(command: Command): void {
  command
    .option("-o, --output <file>", "the file, instead of stdout")
    .option("--force", "overwrite the file")
    .option("--for <seconds>", "stop after this time", read.span)
    .option("--json", "print a report at the end, as one JSON object");
}

const LISTEN_S = 10;

export function addCheck(
  program: Command,
  action: (targets: readonly string[], flags: CheckFlags) => Promise<void>,
): void {
  program
    .command("check")
    .description("report what is wrong in a recording, or in an exporter's stream")
    .argument("<FILE|URL...>", "a recording (- reads it from stdin), or ws://…; several files")
    .option("--for <seconds>", "how long to listen to an exporter", read.span, LISTEN_S)
    .option("--json", "print one JSON object")
    .addHelpText("after", CHECK_EXAMPLES)
    .action(action);
}

export function addHistory(
  program: Command,
  action: (files: readonly string[], flags: HistoryFlags) => Promise<void>,
): void {
  const command = program
    .command("history")
    .description("say what is wrong, what to check next, and who led when")
    .argument("[WHAT...]", "logs, folders, archives, a recording, - for stdin, or an exporter")
    .option("--for <seconds>", "how long to listen to an exporter", read.span, LISTEN_S);
  addAnswerOptions(command);
  command.addHelpText("after", HISTORY_EXAMPLES).action(action);
}

export function addStatus(
  program: Command,
  action: (targets: readonly string[], flags: StatusFlags) => Promise<void>,
): void {
  const command = program
    .command("status")
    .description("say in a few lines what is wrong now, and what to check next")
    .argument("[WHAT...]", "whatever history takes, or URLs of etcd, NATS or RabbitMQ")
    .option("--for <seconds>", "how long to watch a running cluster (default: 1 to 7)", read.span);
  addAnswerOptions(command);
  addOptionsOfAllKinds(command);
  command.addHelpText("after", STATUS_EXAMPLES).action(action);
}

function addAnswerOptions(command: Command): void {
  command
    .option("--json", "print one JSON object")
    .option("--markdown", "print a report for pasting into an issue")
    .option("--group <name>", "one Raft group of many: a stream, a queue")
    .option("-o, --output <file>", "write it as a recording, too; a name with .gz packs it")
    .option("--force", "overwrite the file");
  addKubectlOptions(command);
}

const DOCTOR_WAIT_S = 5;

export function addDoctor(program: Command, action: CommandAction<DoctorFlags>): void {
  program
    .command("doctor")
    .description("test an exporter step by step, and say what to do")
    .argument("<URL>", "the exporter: host, host:port, ws://…", read.exporter)
    .option("--origin <origin>", "the Origin to send, such as https://a.org", read.origin)
    .option("--wait <seconds>", "how long a step waits for the exporter", read.span, DOCTOR_WAIT_S)
    .option("--second-client", "test if a second viewer takes the stream away")
    .option("--json", "print one JSON object")
    .addHelpText("after", DOCTOR_EXAMPLES)
    .action(action);
}

/** Runs only for an unknown kind, because known kinds have their own commands. */
function refuseUnknownBridge(): never {
  throw new InvalidArgumentError(`Known are: ${bridgeKinds().join(", ")}.`);
}
