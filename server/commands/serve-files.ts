/** Serves the page with files that it opens by itself. */
import { devNull } from "node:os";
import { basename, resolve, sep } from "node:path";
import { displayText } from "../../src/core/base/index.ts";
import { hostInUrl, reachableHost } from "../http/address.ts";
import { findLogFiles } from "../recording/log-files.ts";
import { EXIT, type ExitCode, type Io, exitWith, untilStopped } from "../shared/io.ts";
import { announce, guardFromFlags, reportAccess } from "../shared/listen-options.ts";
import { type PageFlags, openPage } from "./serve-page.ts";

/** A browser takes longer addresses, but nobody could read or copy them. */
const FILES_LIMIT = 200;

export async function serveFiles(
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
  if (all.length > FILES_LIMIT)
    return exitWith(
      io,
      `These are ${all.length} files. Name at most ${FILES_LIMIT}, or pack them.`,
    );
  const guarded = guardFromFlags(flags);
  if (!guarded.ok) return exitWith(io, guarded.error, EXIT.usage);
  const guard = guarded.value;
  // The page counts a file that can't be fetched as a missing log, and an empty one as none.
  const served = found.value.map(({ path, refusal }) =>
    refusal === undefined ? path : refusal.fault === "no-log" ? devNull : "",
  );
  // The number keeps files of the same name apart.
  const files = new Map(
    namesOf(all).map((name, index) => [
      `/opened/${index + 1}/${encodeURIComponent(name)}`,
      served[index] ?? "",
    ]),
  );
  const recordings = new URLSearchParams([...files.keys()].map((path) => ["recording", path]));
  const query = `?${recordings}`;
  const page = await openPage(flags, io, {
    guard,
    folder,
    files,
    query,
    exporterFor: (name) => flags.publicExporter ?? `ws://${hostInUrl(name)}:${flags.exportPort}`,
  });
  if (!page.ok) return exitWith(io, page.error);
  const url = new URL(`http://${reachableHost(host)}:${page.value.port}/${query}`);
  // Slashes are allowed in a query, and are easier to read.
  const address = guard.linkTo(url.href).replaceAll("%2F", "/");
  reportAccess(host, guard, url.href, io);
  const title = all.length === 1 ? displayText(basename(all[0] ?? ""), 80) : `${all.length} files`;
  announce(io, flags, { page: address, title }, `Raftglass shows ${title} at ${address}`);
  await untilStopped(io.stop);
  await page.value.close();
  return EXIT.done;
}

/** Relative to their common folder: `etcd-a/0.log` says whose log it is, `0.log` does not. */
function namesOf(files: readonly string[]): readonly string[] {
  const paths = files.map((file) => resolve(file).split(sep));
  const [first = []] = paths;
  let common = 0;
  while (paths.every((path) => common < path.length - 1 && path[common] === first[common]))
    common += 1;
  return paths.map((path) => path.slice(common).join("/"));
}
