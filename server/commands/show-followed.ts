/** Shows logs live, wherever they are followed. */
import { displayText, ok } from "../../src/core/base/index.ts";
import { PAST_PARAMETER } from "../../src/core/stream/relay/index.ts";
import type { Follower, LogSink } from "../follow/follower.ts";
import { openLiveExporter } from "../live/live-exporter.ts";
import { LiveLogs } from "../live/live-logs.ts";
import { COPIES_PATH, LogCopies } from "../live/log-copies.ts";
import { type ExitCode, EXIT, type Io, exitWith } from "../shared/io.ts";
import { servePage } from "./serve-page.ts";
import type { ShowFlags } from "./show-input.ts";

export async function showFollowed(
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
