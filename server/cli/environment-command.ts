/** A command that also takes each option from an environment variable. */
import { Command, type Option } from "commander";

/** `--export-port` is `RAFTGLASS_EXPORT_PORT`, `--no-chaos` is `RAFTGLASS_NO_CHAOS`. */
function variableOf(longFlag: string): string {
  return `RAFTGLASS_${longFlag.replace(/^--/, "").replaceAll("-", "_").toUpperCase()}`;
}

/** Values that leave a switch off. */
const OFF: ReadonlySet<string> = new Set(["0", "false", "no", "off"]);

/** Kubernetes sets `RAFTGLASS_PORT=tcp://10.0.0.1:10101` for a service called `raftglass`. */
const SERVICE_ADDRESS = /^(tcp|udp|sctp):\/\//;

export class EnvironmentCommand extends Command {
  override createCommand(name?: string): Command {
    return new EnvironmentCommand(name);
  }

  override addOption(option: Option): this {
    if (option.long != null && option.envVar === undefined) {
      const name = variableOf(option.long);
      const value = process.env[name];
      const isSwitch = !option.required;
      // Many programs unset a variable by emptying it.
      const isUnset = value === "" || (isSwitch && OFF.has(value?.toLowerCase() ?? ""));
      const isOfKubernetes = option.long.endsWith("port") && SERVICE_ADDRESS.test(value ?? "");
      if (!isUnset && !isOfKubernetes) option.env(name);
    }

    return super.addOption(option);
  }
}
