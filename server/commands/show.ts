/** `raftglass WHAT…`: shows files, what is piped in, or a cluster's exporters, whichever it is. */
import { existsSync } from "node:fs";
import { Socket } from "node:net";
import { devNull } from "node:os";
import { basename, resolve, sep } from "node:path";
import { OPENED_PATH, displayText, ok, joinAddresses } from "#viewer/core/base/index.ts";
import { PieceDecoder, encodingRefusal, isArchive } from "#workbench/core/inputs/index.ts";
import { PAST_PARAMETER } from "#viewer/core/relay/index.ts";
import {
  type FollowTarget,
  followFiles,
  followTargetOf,
} from "../diagnosis/follow/follow-files.ts";
import type { Follower, LogSink } from "../diagnosis/follow/follower.ts";
import { followPods } from "../diagnosis/follow/pods/follow-pods.ts";
import {
  addressesAmong,
  exporterUrls,
  hideSecrets,
  portIn,
  hostInUrl,
  isLoopbackHost,
  reachableHost,
} from "../http/address.ts";
import { AnyLines } from "./any-lines.ts";
import { openLineServer } from "../classroom/printed/line-server.ts";
import { openLiveExporter } from "../exporter/live-exporter.ts";
import { LiveLogs } from "../diagnosis/live/live-logs.ts";
import { COPIES_PATH, LogCopies } from "../diagnosis/live/log-copies.ts";
import { type PipedInput, storeInput, storedBlocks } from "../recording/piped-input.ts";
import { STDIN, findLogFiles, reasonOf } from "../recording/log-files.ts";
import { EXIT, type ExitCode, type Io, exitWith, untilStopped } from "../shared/io.ts";
import type { KubectlFlags } from "../shared/kubectl-options.ts";
import { announce, guardFromFlags, reportAccess } from "../shared/listen-options.ts";
import type { HostAndPort } from "../shared/option-parsers.ts";
import { type PageFlags, openPage, servePage } from "./serve-page.ts";
import { serve } from "./serve.ts";

export async function show(
  targets: readonly string[],
  flags: FollowFlags,
  folder: string,
  io: Io,
): Promise<ExitCode> {
  if (flags.follow === true || flags.kubectl !== undefined) {
    return follow(targets, flags, folder, io);
  }

  const [first, ...more] = targets;
  if (first === undefined) return showLines(flags, folder, io);

  if (targets.includes(STDIN)) {
    if (more.length > 0) return exitWith(io, "Name files, or - for stdin, not both.", EXIT.usage);
    return showInput(flags, folder, io);
  }

  const missing = targets.find((target) => !existsSync(target));
  if (missing === undefined) return serveFiles(targets, flags, folder, io);

  const urls = exporterUrls(targets);
  if (addressesAmong(targets) === undefined) {
    const reason = urls.ok || portIn(missing) === undefined ? "" : ` ${urls.error}`;
    return exitWith(
      io,
      `${displayText(hideSecrets(missing), 200)}: there is no such file.${reason}`,
    );
  }

  if (!urls.ok) return exitWith(io, urls.error);
  return serve({ ...flags, exporter: joinAddresses(urls.value) }, folder, io);
}

// Shows what is piped into the program, or what programs write to its port.

interface ShowFlags extends PageFlags {
  /** Where programs write lines. */
  readonly listen?: HostAndPort;
}

const LOG_PATH = `${OPENED_PATH}1/stdin`;

/** Input that ends quickly is shown as a file; input that keeps coming, as a live view. */
async function showInput(flags: ShowFlags, folder: string, io: Io): Promise<ExitCode> {
  io.err("Reading stdin.");
  let input: PipedInput | undefined;
  try {
    input = await storeInput(io.input ?? process.stdin, io.stop, isArchive);
    if (io.stop.aborted) return EXIT.done;

    if (input.isWhole && flags.listen === undefined) {
      return await serveFiles([input.file], flags, folder, io);
    }

    let arrival: number | undefined;
    const lines = new AnyLines(() => arrival ?? Date.now());
    const blocks = storedBlocks(input, (at) => {
      arrival = at;
    });
    const decoder = new PieceDecoder();
    let isFirst = true;
    for (const block of blocks) {
      const refusal = isFirst ? encodingRefusal(block) : undefined;
      if (refusal !== undefined) return exitWith(io, `stdin can't be read. ${refusal}`);
      isFirst = false;
      lines.add(decoder.add(block));
    }
    arrival = undefined;

    return await showLines(flags, folder, io, lines, {
      file: input.file,
      rest: input.rest,
      decoder,
    });
  } catch (error) {
    return exitWith(io, `What comes on stdin can't be stored: ${reasonOf(error)}`);
  } finally {
    input?.remove();
    // The writer may keep writing, which must not keep this process alive once it is stopped.
    if (process.stdin instanceof Socket) process.stdin.unref();
  }
}

async function showLines(
  flags: ShowFlags,
  folder: string,
  io: Io,
  lines = new AnyLines(Date.now),
  input?: Pick<PipedInput, "file" | "rest"> & { readonly decoder: PieceDecoder },
): Promise<ExitCode> {
  const { listen } = flags;
  lines.printed.onSkip = (sentence) => io.err(sentence);
  let close = (): void => {};
  if (listen !== undefined) {
    const listenOn = { ...listen, hostOption: "--listen", portOption: "--listen" };
    const opened = await openLineServer(lines.printed, listenOn);
    if (!opened.ok) return exitWith(io, opened.error);
    close = opened.value.close;
    io.err(`Programs can write lines to port ${opened.value.port}.`);
    if (!isLoopbackHost(listen.host)) {
      io.err(`Warning: everyone who can reach ${listen.host} can write to it, without the token.`);
    }
  }

  const readOn = async (rest: AsyncIterable<Buffer>, decoder: PieceDecoder): Promise<void> => {
    for await (const block of rest) {
      if (io.stop.aborted) return;
      lines.add(decoder.add(block));
    }
    io.err(lines.summary());
  };

  const code = await servePage(flags, folder, io, "user", async (guard, listenOn) => {
    const ended = input && { ended: readOn(input.rest, input.decoder) };
    const opened = await openLiveExporter({ lines, guard, listenOn, ...ended });
    if (!opened.ok) return opened;
    const title = input === undefined ? "what programs write" : "what comes on stdin";
    const log = input && { log: LOG_PATH, files: new Map([[LOG_PATH, input.file]]) };
    return ok({ ...opened.value, ...log, title, query: `/?${PAST_PARAMETER}` });
  });

  close();
  return code;
}

// Serves files together with the page, which fetches and reads them itself.

/**
 * The most files to show. Each is listed in the page's URL, which must stay short enough to copy.
 */
const FILES_LIMIT = 200;

async function serveFiles(
  paths: readonly string[],
  flags: PageFlags,
  folder: string,
  io: Io,
): Promise<ExitCode> {
  const { host } = flags;
  const found = await findLogFiles(paths);
  if (!found.ok) return exitWith(io, found.error);

  const all = found.value.map(({ path }) => path);
  if (all.length === 0) return exitWith(io, "There are no files in that folder.");

  if (all.length > FILES_LIMIT) {
    return exitWith(
      io,
      `These are ${all.length} files. Name at most ${FILES_LIMIT}, or pack them.`,
    );
  }

  const guarded = guardFromFlags(flags, "user");
  if (!guarded.ok) return exitWith(io, guarded.error, EXIT.usage);

  const guard = guarded.value;
  // Serve a file that is not a log as empty, so the page ignores it. An unreadable file gets no
  // path, so its fetch fails and the page reports a missing log.
  const served = found.value.map(({ path, refusal }) =>
    refusal === undefined ? path : refusal.fault === "no-log" ? devNull : "",
  );

  // The number keeps files of the same name apart.
  const files = new Map(
    namesOf(all).map((name, index) => [
      `${OPENED_PATH}${index + 1}/${encodeURIComponent(name)}`,
      served[index] ?? "",
    ]),
  );

  const recordings = new URLSearchParams([...files.keys()].map((path) => ["recording", path]));
  // The page would take a name's last dot for a full stop after the link.
  const query = `?${recordings}`.replace(/\.$/, "%2E");

  const page = await openPage(flags, io, {
    guard,
    folder,
    files,
    factsFor: (name) => ({
      query,
      exporter: flags.publicExporter ?? `ws://${hostInUrl(name)}:${flags.exportPort}`,
    }),
  });
  if (!page.ok) return exitWith(io, page.error);

  const url = new URL(`http://${reachableHost(host)}:${page.value.port}/${query}`);
  // Slashes are allowed in a query, and are easier to read.
  const address = guard.linkTo(url.href).replaceAll("%2F", "/");
  reportAccess(flags, guard, url.href, io);
  const title = all.length === 1 ? displayText(basename(all[0] ?? ""), 80) : `${all.length} files`;
  announce(io, flags, { page: address, title }, `Raftglass shows ${title} at ${address}`);
  await untilStopped(io.stop);
  await page.value.close();

  return EXIT.done;
}

/**
 * The files' paths below their common folder: `etcd-a/0.log` identifies a member, and `0.log`
 * doesn't.
 */
function namesOf(files: readonly string[]): readonly string[] {
  const paths = files.map((file) => resolve(file).split(sep));
  const [first = []] = paths;
  let common = 0;
  while (paths.every((path) => common < path.length - 1 && path[common] === first[common])) {
    common += 1;
  }
  return paths.map((path) => path.slice(common).join("/"));
}

// `raftglass --follow WHAT…` and `raftglass --kubectl SELECTOR`: shows logs live.

export interface FollowFlags extends ShowFlags, KubectlFlags {
  readonly follow?: boolean;
}

async function follow(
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
  if (first === undefined) {
    return exitWith(io, "Name what to follow: files, folders or HOST:PATH.", EXIT.usage);
  }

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
  const logs = new LiveLogs(Date.now);
  const copies = new LogCopies();
  const done = new AbortController();
  io.stop.addEventListener("abort", () => done.abort(), { signal: done.signal });

  try {
    const followed = await follower(sinkOf(logs, copies, io), done.signal);
    if (io.stop.aborted) return EXIT.done;
    if (!followed.ok) return exitWith(io, followed.error);
    return await servePage(flags, folder, io, "user", async (guard, listenOn) => {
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
      const log = logs.open(name, place);
      const copy = copies.open(name);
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
