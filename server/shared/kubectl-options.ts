/** The options that name pods, for the commands that read logs. */
import { type Command, InvalidArgumentError } from "commander";

export interface KubectlFlags {
  /** A label selector. */
  readonly kubectl?: string;
  readonly namespace?: string;
  readonly context?: string;
}

export function addKubectlOptions(command: Command): void {
  command
    .option("--kubectl <selector>", "the logs of the pods with these labels: app=etcd", nonEmpty)
    .option("-n, --namespace <name>", "with --kubectl: the namespace of the pods", nonEmpty)
    .option("--context <name>", "with --kubectl: the context in your kubeconfig", nonEmpty)
    .hook("preAction", () => {
      const hasPods = command.opts<KubectlFlags>().kubectl !== undefined;
      if (hasPods && command.args.length > 0) {
        command.error("error: name files or --kubectl, not both");
      }
      for (const option of ["namespace", "context"]) {
        if (!hasPods && command.getOptionValueSource(option) === "cli") {
          command.error(`error: --${option} needs --kubectl`);
        }
      }
    });
}

function nonEmpty(text: string): string {
  if (text.trim() !== "") return text;
  throw new InvalidArgumentError("It can't be empty.");
}
