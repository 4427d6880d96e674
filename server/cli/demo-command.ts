/** Declares `demo`, which shows a simulated cluster, a real etcd, or somebody's exporters. */
import { type Command, Option } from "commander";
import type { DemoFlags } from "../commands/demo.ts";
import { DEMO_EXAMPLES } from "../shared/help.ts";
import type { CommandContext } from "../shared/io.ts";
import {
  addExportPortOption,
  addListenOptions,
  addPageAndExporterOptions,
  allowFreePorts,
} from "../shared/listen-options.ts";
import * as read from "../shared/option-parsers.ts";

const NODES = 5;
/** The largest etcd cluster, since the page draws the logs' cells for at most nine members. */
const MAX_ETCD_NODES = 9;
const OF_OWN_CLUSTER = ["exportPort", "nodes", "seed", "speed", "chaos", "etcd"];
/**
 * Values of `--etcd` or `RAFTGLASS_ETCD` that mean "use the etcd on the PATH" rather than a path.
 */
const SWITCHED_ON = /^(?:1|true|yes|on|)$/i;

type Flags = DemoFlags & { readonly etcd?: string | true };

export function addDemo(program: Command, { io, installed, ended }: CommandContext): void {
  const command = program
    .command("demo")
    .description("serve the page, and a simulated cluster or a real etcd in which leaders fail")
    .argument("[EXPORTER...]", "show these instead: host, host:port, ws://…", read.exporters);

  addClusterOptions(command);
  command.option("--speed <factor>", "how many times as fast as real time", read.speed, 1);

  command.addOption(
    new Option(
      "--etcd [path]",
      `run 1 to ${MAX_ETCD_NODES} real etcd processes (3.4 or later) instead of a simulation`,
    ).conflicts(["seed", "speed"]),
  );

  addPageAndExporterOptions(command, OF_OWN_CLUSTER);
  addExportPortOption(command);
  addListenOptions(command);
  allowFreePorts(command);

  const simulate = async (flags: DemoFlags): Promise<void> => {
    const { demo } = await import("../commands/demo.ts");
    ended(await demo(flags, installed, io));
  };

  const runEtcd = async (given: string, flags: DemoFlags): Promise<void> => {
    if (flags.nodes > MAX_ETCD_NODES) {
      command.error(`error: with --etcd, --nodes is a number from 1 to ${MAX_ETCD_NODES}`);
    }
    const { demoEtcd } = await import("../commands/demo-etcd.ts");
    ended(
      await demoEtcd(SWITCHED_ON.test(given) ? "etcd" : given, flags, installed.pageFolder, io),
    );
  };

  command.addHelpText("after", DEMO_EXAMPLES).action((exporter: string | [], flags: Flags) => {
    if (typeof exporter !== "string") {
      return flags.etcd === undefined ? simulate(flags) : runEtcd(String(flags.etcd), flags);
    }
    const typed = [...OF_OWN_CLUSTER, "exporter"].find(
      (name) => command.getOptionValueSource(name) === "cli",
    );
    const option = command.options.find((each) => each.attributeName() === typed);
    if (option) command.error(`error: option '${option.flags}' cannot be used with an EXPORTER`);
    return simulate({ ...flags, exporter });
  });
}

/** The options that `demo`, `pfsd` and `sim` share. */
export function addClusterOptions(command: Command): void {
  command
    .option(
      "--nodes <number>",
      "1 to 101 nodes; those after the 15th are learners",
      read.nodes,
      NODES,
    )
    .option("--seed <number>", "decides everything that happens", read.seed, 1)
    .option("--no-chaos", "nothing fails");
}
