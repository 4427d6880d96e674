/**
 * Declares the commands that read a cluster without a page: `record`, `check`, `history`, `status`
 * and `doctor`.
 */
import { type Command, InvalidArgumentError } from "commander";
import {
  addOptionsOfAllKinds,
  addRecordingOptions,
  recordBridge,
  refuseOtherKinds,
} from "./bridge-command.ts";
import type { CheckFlags } from "../commands/check.ts";
import type { DoctorFlags } from "../commands/doctor.ts";
import type { HistoryFlags } from "../commands/history.ts";
import type { RecordFlags } from "../commands/record.ts";
import { BRIDGE_KINDS } from "../diagnosis/bridge/bridge-kinds.ts";
import type { BridgeFlags } from "../diagnosis/bridge/bridge.ts";
import {
  CHECK_EXAMPLES,
  DOCTOR_EXAMPLES,
  HISTORY_EXAMPLES,
  RECORD_EXAMPLES,
  STATUS_EXAMPLES,
} from "../shared/help.ts";
import type { CommandContext } from "../shared/io.ts";
import { addKubectlOptions } from "../shared/kubectl-options.ts";
import * as read from "../shared/option-parsers.ts";
import type { StatusFlags } from "../commands/status.ts";

type AnyRecordFlags = RecordFlags & BridgeFlags & { readonly bridge?: string };

export function addRecord(program: Command, { io, ended }: CommandContext): void {
  const command = program
    .command("record")
    .description("record what an exporter sends, or with --bridge a cluster without one")
    .argument("<URL...>", "a cluster's exporters: host, host:port, ws://…; or a bridge's URLs");

  addRecordingOptions(command);
  addOptionsOfAllKinds(command);
  command.addHelpText("after", RECORD_EXAMPLES);

  command.action(async (urls: readonly string[], flags: AnyRecordFlags) => {
    const kind = BRIDGE_KINDS.find(({ name }) => name === flags.bridge);
    refuseOtherKinds(command, kind);
    if (kind !== undefined) return ended(await recordBridge(kind, urls, flags, io));

    const { record } = await import("../commands/record.ts");
    ended(await record(exportersIn(urls, command), flags, io));
  });
}

/** Only the options tell whether the arguments are exporters, so commander can't parse them. */
function exportersIn(urls: readonly string[], command: Command): string {
  try {
    return (
      urls.reduce<string | undefined>((list, url) => read.exporters(url, list), undefined) ?? ""
    );
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    return command.error(`error: ${error.message}`);
  }
}

const LISTEN_S = 10;

export function addCheck(program: Command, { io, ended }: CommandContext): void {
  program
    .command("check")
    .description("report what is wrong in a recording, or in an exporter's stream")
    .argument(
      "<FILE|URL...>",
      "recordings (- reads one from stdin), or a cluster's exporters: ws://…",
    )
    .option("--for <seconds>", "how long to listen to an exporter", read.span, LISTEN_S)
    .option("--json", "print one JSON object")
    .addHelpText("after", CHECK_EXAMPLES)
    .action(async (targets: readonly string[], flags: CheckFlags) => {
      const { check } = await import("../commands/check.ts");
      ended(await check(targets, flags, io));
    });
}

export function addHistory(program: Command, { io, ended }: CommandContext): void {
  const command = program
    .command("history")
    .description("say what is wrong, what to check next, and who led when")
    .argument("[WHAT...]", "logs, folders, archives, a recording, - for stdin, or exporters")
    .option("--for <seconds>", "how long to listen to an exporter", read.span, LISTEN_S);

  addAnswerOptions(command);
  command
    .addHelpText("after", HISTORY_EXAMPLES)
    .action(async (files: readonly string[], flags: HistoryFlags) => {
      const { history } = await import("../commands/history.ts");
      ended(await history(files, flags, io));
    });
}

export function addStatus(program: Command, { io, ended }: CommandContext): void {
  const command = program
    .command("status")
    .description("say in a few lines what is wrong now, and what to check next")
    .argument("[WHAT...]", "whatever history takes, or URLs of etcd, NATS or RabbitMQ")
    .option("--for <seconds>", "how long to watch a running cluster (default: 1 to 7)", read.span);

  addAnswerOptions(command);
  addOptionsOfAllKinds(command);

  command
    .addHelpText("after", STATUS_EXAMPLES)
    .action(async (targets: readonly string[], flags: StatusFlags) => {
      const { status } = await import("../commands/status.ts");
      ended(await status(targets, flags, io));
    });
}

function addAnswerOptions(command: Command): void {
  command
    .option("--json", "print one JSON object")
    .option("--markdown", "print a report for pasting into an issue")
    .option("--group <name>", "one Raft group of many: a stream, a queue")
    .option("-o, --output <file>", "write it as a recording, too; .gz compresses it")
    .option("--force", "overwrite the file")
    .option("--verbatim", "keep log lines and messages' texts in the report and the recording");
  addKubectlOptions(command);
}

const DOCTOR_WAIT_S = 5;

export function addDoctor(program: Command, { io, ended }: CommandContext): void {
  program
    .command("doctor")
    .description("test an exporter step by step, and say what to do")
    .argument("<URL>", "the exporter: host, host:port, ws://…", read.exporter)
    .option("--origin <origin>", "the Origin to send, such as https://a.org", read.origin)
    .option("--wait <seconds>", "how long a step waits for the exporter", read.span, DOCTOR_WAIT_S)
    .option("--second-client", "test if a second viewer takes the stream away")
    .option("--json", "print one JSON object")
    .addHelpText("after", DOCTOR_EXAMPLES)
    .action(async (url: string, flags: DoctorFlags) => {
      const { doctor } = await import("../commands/doctor.ts");
      ended(await doctor(url, flags, io));
    });
}
