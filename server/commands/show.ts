/** `raftglass WHAT…`: shows files, what is piped in, or a cluster's exporters, whichever it is. */
import { existsSync } from "node:fs";
import { displayText, parseAddresses } from "../../src/core/base/index.ts";
import { exporterUrl } from "../http/address.ts";
import { STDIN, isFileName } from "../recording/log-files.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";
import { type FollowFlags, follow } from "./follow.ts";
import { serve } from "./serve.ts";
import { serveFiles } from "./serve-files.ts";
import { showInput, showLines } from "./show-input.ts";

export async function show(
  targets: readonly string[],
  flags: FollowFlags,
  folder: string,
  io: Io,
): Promise<ExitCode> {
  if (flags.follow === true || flags.kubectl !== undefined)
    return follow(targets, flags, folder, io);
  const [first, ...more] = targets;
  if (first === undefined) return showLines(flags, folder, io);
  if (targets.includes(STDIN)) {
    if (more.length > 0) return exitWith(io, "Name files, or - for stdin, not both.", EXIT.usage);
    return showInput(flags, folder, io);
  }
  const missing = targets.find((target) => !existsSync(target));
  if (missing === undefined) return serveFiles(targets, flags, folder, io);
  const exporter = parseAddresses(targets.join(", "), exporterUrl);
  const hasFile = targets.some((target) => isFileName(target) || existsSync(target));
  if (hasFile || !exporter.ok) {
    const reason = exporter.ok || hasFile ? "" : ` ${exporter.error}`;
    return exitWith(io, `${displayText(missing, 200)}: there is no such file.${reason}`);
  }
  return serve({ ...flags, exporter: exporter.value }, folder, io);
}
