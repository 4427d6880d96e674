/** Declares the command line: all commands, their options and help. */
import { existsSync } from "node:fs";
import { type Command, CommanderError, InvalidArgumentError, Option } from "commander";
import {
  BRIDGE_NAMES,
  addBridge,
  addOptionsOfAllKinds,
  addRecordBridge,
  addRecordingOptions,
  toBridgeCommand,
} from "./bridge-command.ts";
import type { CheckFlags } from "../commands/check.ts";
import type { DoctorFlags } from "../commands/doctor.ts";
import type { HistoryFlags } from "../commands/history.ts";
import type { PfsdFlags } from "../commands/pfsd.ts";
import type { PlayFlags } from "../commands/play.ts";
import type { RecordFlags } from "../commands/record.ts";
import type { RelayFlags } from "../commands/relay.ts";
import type { PageFlags } from "../commands/serve-page.ts";
import type { FollowFlags } from "../commands/show.ts";
import type { SimFlags } from "../commands/sim.ts";
import { hideSecrets } from "../http/address.ts";
import {
  CHECK_EXAMPLES,
  DOCTOR_EXAMPLES,
  EXAMPLES,
  HISTORY_EXAMPLES,
  PFSD_EXAMPLES,
  PLAY_EXAMPLES,
  RECORD_EXAMPLES,
  RELAY_EXAMPLES,
  SERVE_EXAMPLES,
  SHOW_EXAMPLES,
  SIM_EXAMPLES,
  STATUS_EXAMPLES,
  installHint,
} from "../shared/help.ts";
import {
  type CommandContext,
  EXIT,
  type ExitCode,
  type Installation,
  type Io,
  eachLine,
} from "../shared/io.ts";
import { addKubectlOptions } from "../shared/kubectl-options.ts";
import {
  addExportPortOption,
  addListenOptions,
  addPageAndExporterOptions,
  addPageOptions,
  allowFreePorts,
} from "../shared/listen-options.ts";
import * as read from "../shared/option-parsers.ts";
import type { StatusFlags } from "../commands/status.ts";
import { addClusterOptions, addDemo } from "./demo-command.ts";
import { EnvironmentCommand } from "./environment-command.ts";
import { expandWildcards } from "./wildcards.ts";

/** Runs the command that `words` name. Its code is loaded only then: help appears at once. */
export async function runCommandLine(
  words: readonly string[],
  io: Io,
  installed: Installation,
): Promise<number> {
  let code: number = EXIT.done;
  const program = createProgram(io, installed, (exitCode) => {
    code = exitCode;
  });
  try {
    const commands = program.commands.map((command) => command.name());
    await program.parseAsync(withDefaultCommand(words, commands), { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    // Commander throws for help and version too, with code 0.
    return error.exitCode === 0 ? EXIT.done : EXIT.usage;
  }
  return code;
}

/** Declares every command and option. `ended` gets the exit code of the command that ran. */
export function createProgram(
  io: Io,
  installed: Installation,
  ended: (exitCode: ExitCode) => void,
): Command {
  const program = emptyProgram(io, installed);
  const context = { io, installed, ended };
  program.hook("preAction", (_program, command) => {
    if (io.isTerminal === true && !REPORTS_ITS_START.test(command.name())) io.err("Starting…");
    if (process.platform === "win32") command.processedArgs = command.processedArgs.map(expanded);
  });
  addServe(program, context);
  addShow(program, context);
  addPlay(program, context);
  addRecord(program, context);
  addRecordBridge(program, context);
  addCheck(program, context);
  addDoctor(program, context);
  addStatus(program, context);
  addHistory(program, context);
  addRelay(program, context);
  addDemo(program, context);
  addPfsd(program, context);
  addSim(program, context);
  addBridge(program, context);
  return program;
}

/** Only lists of arguments: the value of an option may be a `*` that means something else. */
function expanded(argument: unknown): unknown {
  if (!Array.isArray(argument)) return argument;
  return argument.flatMap((word: unknown) =>
    typeof word === "string" ? expandWildcards(word) : word,
  );
}

/** On a terminal each command prints something at once. These print their own first line. */
const REPORTS_ITS_START = /^(record|check|doctor|status)\b/;

function emptyProgram(io: Io, { version, script }: Installation): Command {
  return new EnvironmentCommand("raftglass")
    .description("See a Raft cluster live: leader elections, messages and failures.")
    .version(version, "-V, --version", "print the version")
    .usage("WHAT... [options]\n       raftglass COMMAND [options]")
    .helpOption("-h, --help", "print help")
    .helpCommand("help [command]", "print help for a command")
    .exitOverride()
    .configureOutput({
      writeOut: (text) => eachLine(text, (line) => io.out(line)),
      writeErr: (text) => eachLine(text, (line) => io.err(line)),
      // Commander quotes the value that it refuses.
      outputError: (text, write) => write(text.replaceAll(/(?<= ').+?(?='(?:\s|$))/g, hideSecrets)),
    })
    .showHelpAfterError("Run it with --help to see what it takes.")
    .addHelpText("after", `${installHint(script)}${EXAMPLES}`);
}

/** What is followed need not exist yet, so any word may be a path. */
const FOLLOW = /^(?:-f|--follow)$/;
const OPTION_OF_SHOW = /^(?:--(?:listen|kubectl|namespace|context)(?:=|$)|-n)/;

/**
 * `serve` and `show` may be left out. As commander's default they would take mistyped commands as
 * arguments.
 */
function withDefaultCommand(
  words: readonly string[],
  commands: readonly string[],
): readonly string[] {
  const [first] = words;
  if (first !== undefined && ["-h", "--help", "-V", "--version", "help"].includes(first))
    return words;
  const named = first !== undefined && !first.startsWith("-");
  if (first === "pfsd") return fromGoFlags(words);
  if (first === "record") return toBridgeCommand(words, process.env["RAFTGLASS_BRIDGE"]);
  const has = (option: RegExp): boolean => words.some((word) => option.test(word));
  const isShown =
    first !== undefined &&
    (isTarget(first) || has(FOLLOW) || (first.startsWith("-") && has(OPTION_OF_SHOW)));
  if (isShown && !commands.includes(first)) return ["show", ...words];
  return named ? words : ["serve", ...words];
}

/** A file, stdin or an address, rather than a mistyped command. */
function isTarget(word: string): boolean {
  if (word.startsWith("-")) return word === "-";
  return word === "localhost" || /[:.,/\\*?]/.test(word) || existsSync(word);
}

function addShow(program: Command, { io, installed, ended }: CommandContext): void {
  const command = program
    .command("show")
    .description("show files, what comes on stdin, or an exporter (the word show may be left out)")
    .argument("[WHAT...]", "logs, recordings, folders, archives; -; host, host:port, ws://…")
    .option("--listen <port>", "read what Raft programs write to this port, too", read.port)
    .option("-f, --follow", "show logs live: files, folders, and HOST:PATH through ssh");
  addKubectlOptions(command);
  addPageOptions(command);
  addExportPortOption(command);
  addListenOptions(command);
  allowFreePorts(command);
  command
    .addHelpText("after", SHOW_EXAMPLES)
    .action(async (targets: readonly string[], flags: FollowFlags) => {
      const { show } = await import("../commands/show.ts");
      ended(await show(targets, flags, installed.pageFolder, io));
    });
}

function addServe(program: Command, { io, installed, ended }: CommandContext): void {
  const command = program
    .command("serve")
    .description("serve the page, and an exporter that plays the bundled capture (the default)");
  addPageAndExporterOptions(command, ["exportPort"]);
  addExportPortOption(command);
  addListenOptions(command);
  allowFreePorts(command);
  command.addHelpText("after", SERVE_EXAMPLES).action(async (flags: PageFlags) => {
    const { serve } = await import("../commands/serve.ts");
    ended(await serve(flags, installed.pageFolder, io));
  });
}

function addPlay(program: Command, { io, ended }: CommandContext): void {
  const command = program
    .command("play")
    .description("serve a recording as an exporter, to every viewer at the same time")
    .argument("<FILE>", "the recording; - reads it from stdin");
  addExportPortOption(command);
  command
    .option("--speed <factor>", "how many times as fast as it was recorded", read.speed, 1)
    .option("--loop", "begin again at the end, until it is stopped")
    .option("--start <seconds>", "where in the recording the first pass begins", read.seconds, 0);
  addListenOptions(command);
  command.addHelpText("after", PLAY_EXAMPLES).action(async (file: string, flags: PlayFlags) => {
    const { play } = await import("../commands/play.ts");
    ended(await play(file, flags, io));
  });
}

function addRelay(program: Command, { io, installed, ended }: CommandContext): void {
  const command = program
    .command("relay")
    .description("connect to an exporter once, and serve the page and the stream to many viewers")
    .argument(
      "<ADDRESS...>",
      "one or more exporters of a cluster: host, host:port, ws://…",
      read.exporters,
    );
  addPageOptions(command);
  addExportPortOption(command);
  addListenOptions(command);
  command.addOption(
    new Option("--log-format <format>", "format of the log on stderr")
      .choices(["text", "json"])
      .default("text"),
  );
  command.addHelpText("after", RELAY_EXAMPLES).action(async (url: string, flags: RelayFlags) => {
    const { relay } = await import("../commands/relay.ts");
    ended(await relay(url, flags, installed.pageFolder, io));
  });
}

// Declares `record`, `check`, `status`, `history` and `doctor`: their options and help.

function addRecord(program: Command, { io, ended }: CommandContext): void {
  const command = program
    .command("record")
    .description("record what an exporter sends")
    .argument(
      "<URL...>",
      "one or more exporters of a cluster: host, host:port, ws://…",
      read.exporters,
    )
    .option(
      "--bridge <kind>",
      `a cluster without an exporter: ${BRIDGE_NAMES.join(", ")} (see --bridge KIND --help)`,
      refuseUnknownBridge,
    );
  addRecordingOptions(command);
  command.addHelpText("after", RECORD_EXAMPLES).action(async (url: string, flags: RecordFlags) => {
    const { record } = await import("../commands/record.ts");
    ended(await record(url, flags, io));
  });
}

const LISTEN_S = 10;

function addCheck(program: Command, { io, ended }: CommandContext): void {
  program
    .command("check")
    .description("report what is wrong in a recording, or in an exporter's stream")
    .argument("<FILE|URL...>", "a recording (- reads it from stdin), or ws://…; several files")
    .option("--for <seconds>", "how long to listen to an exporter", read.span, LISTEN_S)
    .option("--json", "print one JSON object")
    .addHelpText("after", CHECK_EXAMPLES)
    .action(async (targets: readonly string[], flags: CheckFlags) => {
      const { checkAll } = await import("../commands/check.ts");
      ended(await checkAll(targets, flags, io));
    });
}

function addHistory(program: Command, { io, ended }: CommandContext): void {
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

function addStatus(program: Command, { io, ended }: CommandContext): void {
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
    .option("--force", "overwrite the file");
  addKubectlOptions(command);
}

const DOCTOR_WAIT_S = 5;

function addDoctor(program: Command, { io, ended }: CommandContext): void {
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

/** Runs only for an unknown kind, because known kinds have their own commands. */
function refuseUnknownBridge(): never {
  throw new InvalidArgumentError(`Known are: ${BRIDGE_NAMES.join(", ")}.`);
}

// Declares the commands that simulate a cluster without a page: `pfsd` and `sim`.

const STEPS = 10_000;

function addPfsd(program: Command, { io, ended }: CommandContext): void {
  const command = program
    .command("pfsd")
    .description("behave like pfsd, the daemon that defined the Export API")
    .option("--enable-export", "export what happens; without it nothing listens");
  addExportPortOption(command);
  command
    .option("--go-dialect", "send messages as the daemon's Go code does")
    .option("--no-first-state", "send no state when a viewer connects")
    .option("--empty-first-state", "send a state without nodes when a viewer connects")
    .option("--unknown-states", "report the state of every node as unknown")
    .option("--silent-after-election", "send nothing more once the first leader is gone")
    .option("--send-nothing", "accept viewers and send them nothing, as the public build does")
    .option("--close-normally", "close with code 1000 and no reason when it is stopped")
    .option("--one-viewer", "serve the newest viewer only; the others stay connected")
    .option("--freeze-on-stall", "stand still while a viewer does not read")
    .option("--require-origin", "refuse clients that send no Origin")
    .option("--no-pong", "answer no ping");
  addClusterOptions(command);
  addListenOptions(command);
  command.addHelpText("after", PFSD_EXAMPLES).action(async (flags: PfsdFlags) => {
    const { pfsd } = await import("../commands/pfsd.ts");
    ended(await pfsd(flags, io));
  });
}

function addSim(program: Command, { io, ended }: CommandContext): void {
  const command = program
    .command("sim")
    .description("run a simulated cluster without a page, and check Raft's properties")
    .option("--steps <number>", "how many events a run has", read.steps, STEPS);
  addClusterOptions(command);
  const none: readonly string[] = [];
  command
    .addOption(
      new Option("--faults <ids>", "rules to switch off, with commas between them")
        .argParser(read.commaSeparated)
        .default(none, "none"),
    )
    .addOption(
      new Option("--rules <name>", "figure-2: the Raft paper's; paper: those with etcd's RPCs")
        .choices(["etcd", "figure-2", "paper"])
        // The hash of a seed has always been that of etcd's rules.
        .default("etcd"),
    )
    .option("--list-faults", "print the rules that can be switched off")
    .option(
      "--judge <file>",
      "judge exercises: names and links in a list, CSV or mail; - reads stdin",
    )
    .option("--json", "print one JSON object instead of the hash")
    .addHelpText("after", SIM_EXAMPLES)
    .action(async (flags: SimFlags) => {
      const { sim } = await import("../commands/sim.ts");
      ended(await sim(flags, io));
    });
}

/** Go's long options may have one dash, and `=false` switches one off. Returns our own style. */
export function fromGoFlags(words: readonly string[]): readonly string[] {
  return words.flatMap((word) => {
    const long = /^--?([a-z][a-z-]+)(=.*)?$/.exec(word);
    if (long === null) return [word];
    const [, name = "", value = ""] = long;
    if (name !== "enable-export" || value === "") return [`--${name}${value}`];
    if (/^=(1|t|true)$/i.test(value)) return [`--${name}`];
    return /^=(0|f|false)$/i.test(value) ? [] : [`--${name}${value}`];
  });
}
