/** Puts the command line together, and declares `show`, `serve`, `play` and `relay`. */
import { existsSync } from "node:fs";
import { type Command, CommanderError, Option } from "commander";
import { addBridge } from "./bridge-command.ts";
import type { PlayFlags } from "../commands/play.ts";
import type { RelayFlags } from "../commands/relay.ts";
import type { PageFlags } from "../commands/serve-page.ts";
import type { FollowFlags } from "../commands/show.ts";
import { hideSecrets } from "../http/address.ts";
import {
  EXAMPLES,
  PLAY_EXAMPLES,
  RELAY_EXAMPLES,
  SERVE_EXAMPLES,
  SHOW_EXAMPLES,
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
import { addDemo } from "./demo-command.ts";
import { EnvironmentCommand } from "./environment-command.ts";
import { withStreamsOfLinks } from "./page-link.ts";
import { expandWildcards } from "./wildcards.ts";
import { addCheck, addDoctor, addHistory, addRecord, addStatus } from "./reading-commands.ts";
import { addPfsd, addSim, fromGoFlags } from "./simulation-commands.ts";

/**
 * Runs the command that `words` name. Commands are imported on demand, so that help appears
 * quickly.
 */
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
    const whole = await withStreamsOfLinks(withDefaultCommand(words, commands), program);
    await program.parseAsync(whole, { from: "user" });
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

/**
 * Expands wildcards in a list of arguments. Single values stay, as their `*` may mean something
 * else.
 */
function expanded(argument: unknown): unknown {
  if (!Array.isArray(argument)) return argument;
  return argument.flatMap((word: unknown) =>
    typeof word === "string" ? expandWildcards(word) : word,
  );
}

/** Commands that print their own first line. All others print "Starting…" on a terminal. */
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
      // Commander's errors quote the rejected value, which may hold a token or a password.
      outputError: (text, write) => write(text.replaceAll(/(?<= ').+?(?='(?:\s|$))/g, hideSecrets)),
    })
    .showHelpAfterError("Run it with --help to see what it takes.")
    .addHelpText("after", `${installHint(script)}${EXAMPLES}`);
}

/** With this option, any argument may be a path, because a followed file need not exist yet. */
const FOLLOW = /^(?:-f|--follow)$/;
const OPTION_OF_SHOW = /^(?:--(?:listen|kubectl|namespace|context)(?:=|$)|-n)/;

/**
 * Inserts `serve` or `show` if the user named no command. Commander's own default command won't do,
 * because it would take a mistyped command as an argument.
 */
function withDefaultCommand(
  words: readonly string[],
  commands: readonly string[],
): readonly string[] {
  const [first] = words;
  if (first !== undefined && ["-h", "--help", "-V", "--version", "help"].includes(first)) {
    return words;
  }

  const named = first !== undefined && !first.startsWith("-");
  if (first === "pfsd") return fromGoFlags(words);

  const has = (option: RegExp): boolean => words.some((word) => option.test(word));
  const isShown =
    first !== undefined &&
    (isTarget(first) || has(FOLLOW) || (first.startsWith("-") && has(OPTION_OF_SHOW)));
  if (isShown && !commands.includes(first)) return ["show", ...words];

  return named ? words : ["serve", ...words];
}

/** Whether the word names a file, stdin or an address, rather than a mistyped command. */
function isTarget(word: string): boolean {
  if (word.startsWith("-")) return word === "-";
  return word === "localhost" || /[:.,/\\*?]/.test(word) || existsSync(word);
}

function addShow(program: Command, { io, installed, ended }: CommandContext): void {
  const command = program
    .command("show")
    .description("show files, what comes on stdin, or an exporter (the word show may be left out)")
    .argument("[WHAT...]", "logs, recordings, folders, archives; -; host, host:port, ws://…")
    .option(
      "--listen <[host:]port>",
      "read what Raft programs write to this port, too (default host: 127.0.0.1)",
      read.hostAndPort,
    )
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
