/** Declares the commands that simulate a cluster without a page: `pfsd` and `sim`. */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { PfsdFlags } from "../commands/pfsd.ts";
import type { SimFlags } from "../commands/sim.ts";
import { PFSD_EXAMPLES, SIM_EXAMPLES } from "../shared/help.ts";
import type { CommandContext } from "../shared/io.ts";
import { addExportPortOption, addListenOptions } from "../shared/listen-options.ts";
import * as read from "../shared/option-parsers.ts";
import { addClusterOptions } from "./demo-command.ts";

const STEPS = 10_000;

export function addPfsd(program: Command, { io, ended }: CommandContext): void {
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

export function addSim(program: Command, { io, ended }: CommandContext): void {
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
      new Option("--rules <name>", "figure-2 (the Raft paper's), hybrid (with etcd's RPCs) or etcd")
        .argParser(parseRules)
        .default("figure-2"),
    )
    .option("--list-faults", "print the rules that can be switched off")
    .option(
      "--judge <file>",
      "judge exercises: names and links in a list, CSV or mail, or a link; - reads stdin",
    )
    .option("--json", "print one JSON object instead of the hash")
    .addHelpText("after", SIM_EXAMPLES)
    .action(async (flags: SimFlags) => {
      const { sim } = await import("../commands/sim.ts");
      ended(await sim(flags, io));
    });
}

/**
 * Converts Go's style of options, such as `-enable-export=true`, to the style that Commander reads.
 */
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

function parseRules(word: string): SimFlags["rules"] {
  if (word === "figure-2" || word === "hybrid" || word === "etcd") return word;
  throw new InvalidArgumentError("Use figure-2, hybrid or etcd.");
}
