/** `raftglass --follow WHAT…` and `raftglass --kubectl SELECTOR`: shows logs live. */
import { displayText, ok } from "../../src/core/base/index.ts";
import { PAST_PARAMETER } from "../../src/core/stream/relay/index.ts";
import { type FollowTarget, followFiles, followTargetOf } from "../follow/follow-files.ts";
import type { Follower, LogSink } from "../follow/follower.ts";
import { followPods } from "../follow/pods/follow-pods.ts";
import { openLiveExporter } from "../live/live-exporter.ts";
import { LiveLogs } from "../live/live-logs.ts";
import { COPIES_PATH, LogCopies } from "../live/log-copies.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";
import type { KubectlFlags } from "../shared/kubectl-options.ts";
import { servePage } from "./serve-page.ts";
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
    const pods = followPods({ selector, namespace, context }, say);
    return showFollowed(pods, title, flags, folder, io);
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

async function showFollowed(
  follower: Follower,
  title: string,
  flags: ShowFlags,
  folder: string,
  io: Io,
): Promise<ExitCode> {
  const [logs, copies] = [new LiveLogs(Date.now), new LogCopies()];
  const done = new AbortController();
  io.stop.addEventListener("abort", () => done.abort(), { signal: done.signal });
  try {
    const followed = await follower(sinkOf(logs, copies, io), done.signal);
    if (io.stop.aborted) return EXIT.done;
    if (!followed.ok) return exitWith(io, followed.error);
    return await servePage(flags, folder, io, async (guard, listenOn) => {
      const opened = await openLiveExporter({ lines: logs, guard, listenOn });
      if (!opened.ok) return opened;
      const query = `/?${PAST_PARAMETER}`;
      return ok({ ...opened.value, title, query, log: COPIES_PATH, files: copies.files });
    });
  } finally {
    done.abort();
    copies.remove();
  }
}

function sinkOf(logs: LiveLogs, copies: LogCopies, io: Io): LogSink {
  const problems = new Map<string, string>();
  return {
    open(name, place) {
      const [log, copy] = [logs.open(name, place), copies.open(name)];
      return {
        add(lines) {
          log.add(lines);
          copy(lines);
        },
      };
    },
    lose(place, reason) {
      if (problems.get(place) === reason) return;
      problems.set(place, reason);
      logs.setProblem(place, reason);
      io.err(`Can't read the logs of ${displayText(place, 200)}: ${displayText(reason, 300)}`);
    },
    regain(place) {
      if (!problems.delete(place)) return;
      logs.setProblem(place, undefined);
      io.err(`Reading the logs of ${displayText(place, 200)} again.`);
    },
  };
}
