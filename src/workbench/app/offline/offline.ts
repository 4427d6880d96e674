/// <reference types="vite/client" />
/**
 * Lets the page work as an installed app: caches it for offline use, and opens files that the
 * operating system passes to it.
 */
import { statusOf } from "#viewer/core/cluster/index.ts";
import type { AppState } from "../store/index.ts";
import { type Storages, readAddress, readStored, writeStored } from "../browser/index.ts";
import { trustScript } from "../ui/open-worker.ts";

const SCRIPT = "sw.js";
const POLICY = "raftglass-offline";
/** Caching starts once no role has changed for `calm` seconds, or at the latest after `most`. */
const WAIT_S = { calm: 4, most: 30 };

type Activity = Pick<AppState, "cluster" | "loading">;

/** Caches the page, or removes the copy if the address has `?offline=off`. */
export async function cacheForOffline(
  activity: () => Activity,
  page: Window = window,
): Promise<void> {
  // Don't cache an embedded page, which would be stored once for each embedding site, nor the
  // development server's, which has no build.
  if (import.meta.env.DEV || page.top !== page || !("serviceWorker" in page.navigator)) return;
  // A page in one file has no manifest, and no service worker beside it.
  if (page.document.querySelector("link[rel=manifest]") === null) return;

  const { serviceWorker } = page.navigator;
  if (!isOfflineWanted(readAddress(page.location.href).offline, page)) {
    await removeOfflineCopy(serviceWorker, page);
    return;
  }

  await waitForCalm(activity, () => new Promise((resolve) => page.setTimeout(resolve, 1_000)));
  const url = new URL(SCRIPT, page.document.baseURI).href;

  // Private windows and some policies refuse service workers. The page then works only online.
  await serviceWorker
    .register(trustScript(POLICY, url), { updateViaCache: "none" })
    .catch(() => undefined);
}

/**
 * Waits until no election is going on and no file is being opened. Both need the processor more
 * urgently than caching does.
 */
export async function waitForCalm(
  activity: () => Activity,
  passSecond: () => Promise<unknown>,
): Promise<void> {
  const roles = (): string =>
    [...activity().cluster.nodes.values()].map((node) => statusOf(node)).join();
  let calm = 0;
  for (let waited = 0; calm < WAIT_S.calm && waited < WAIT_S.most; waited++) {
    const before = roles();
    await passSecond();
    calm = roles() === before ? calm + 1 : 0;
  }
  while (activity().loading?.hasFirstPart === false) await passSecond();
}

export function isOfflineWanted(asked: string | undefined, storages: Storages): boolean {
  const isChoice = asked === "on" || asked === "off";
  if (isChoice) writeStored("offline", asked, storages);
  return (isChoice ? asked : readStored("offline", storages)) !== "off";
}

async function removeOfflineCopy(workers: ServiceWorkerContainer, page: Window): Promise<void> {
  const folder = new URL("./", page.document.baseURI);
  const registration = await workers.getRegistration(folder.href);
  if (registration?.scope === folder.href) await registration.unregister();
  const names = await caches.keys();
  const ours = names.filter((name) => name.startsWith(`raftglass ${folder.pathname} `));
  await Promise.all(ours.map((name) => caches.delete(name)));
}

interface LaunchParams {
  readonly files: readonly { getFile(): Promise<File> }[];
}
interface LaunchQueue {
  setConsumer(take: (launch: LaunchParams) => void): void;
}

/**
 * Opens a file that was double-clicked in the operating system. If it can't be read, `failed` is
 * called with an error message.
 */
export function openLaunchedFiles(
  open: (file: File) => Promise<void>,
  failed: (sentence: string) => void,
): void {
  const { launchQueue } = globalThis as { launchQueue?: LaunchQueue };
  launchQueue?.setConsumer(({ files }) => {
    const [first] = files;
    if (first === undefined) return;
    first.getFile().then(open, () => failed("That file can't be read any more."));
  });
}
