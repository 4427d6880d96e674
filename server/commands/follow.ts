/** `raftglass --follow WHAT…` and `raftglass --kubectl SELECTOR`: chooses what follows the logs. */
import { displayText } from "../../src/core/base/index.ts";
import { followFiles } from "../follow/follow-files.ts";
import { followPods } from "../follow/pods/follow-pods.ts";
import { type FollowTarget, followTargetOf } from "../follow/follow-target.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";
import type { KubectlFlags } from "../shared/kubectl-options.ts";
import { showFollowed } from "./show-followed.ts";
import type { ShowFlags } from "./show-input.ts";

export interface FollowFlags extends ShowFlags, KubectlFlags {
  readonly follow?: boolean;
}

export async function follow(
  words: readonly string[],
  flags: FollowFlags,
  folder: string,
  io: Io,
): Promise<ExitCode> {
  const say = (sentence: string): void => io.err(sentence);
  const { kubectl: selector, namespace, context } = flags;
  if (selector !== undefined) {
    const title = `the logs of the pods with ${displayText(selector)}`;
    return showFollowed(
      followPods({ selector, namespace, context }, say),
      title,
      flags,
      folder,
      io,
    );
  }
  const [first, ...more] = words;
  if (first === undefined)
    return exitWith(io, "Name what to follow: files, folders or HOST:PATH.", EXIT.usage);
  const targets: FollowTarget[] = [];
  for (const word of words) {
    const target = followTargetOf(word);
    if (!target.ok) return exitWith(io, target.error, EXIT.usage);
    targets.push(target.value);
  }
  const title = displayText(first, 100) + (more.length > 0 ? ` and ${more.length} more` : "");
  return showFollowed(followFiles(targets, say), title, flags, folder, io);
}
