/** Serves the page together with one exporter, until the user stops it. */
import {
  type Result,
  type ServerFacts,
  joinAddresses,
  splitAddresses,
} from "#viewer/core/base/index.ts";
import { GOING_AWAY } from "../exporter/close-codes.ts";
import { withoutSecrets } from "../exporter/exporter-token.ts";
import type { LocalExporter } from "../exporter/local-exporter.ts";
import { type AccessGuard } from "../http/access-guard.ts";
import {
  hostInUrl,
  isLoopbackHost,
  outerHosts,
  reachableHost,
  hideSecrets,
} from "../http/address.ts";
import type { ListenOptions } from "../http/listen.ts";
import { type PageServerOptions, openPageServer } from "../http/page-server.ts";
import { StreamProxy } from "../relay/stream-proxy.ts";
import { EXIT, type ExitCode, type Io, exitWith, untilStopped } from "../shared/io.ts";
import {
  type DataOwner,
  type ListenFlags,
  announce,
  guardFromFlags,
  reportAccess,
} from "../shared/listen-options.ts";

export interface PageFlags extends ListenFlags {
  readonly port: number;
  /** The WebSocket URL of another exporter; without it our own is started. */
  readonly exporter?: string;
  readonly exportPort: number;
  /** The ports that may be replaced by a free one if they are taken. */
  readonly movablePorts?: readonly ("port" | "exportPort")[];
  /** The exporter's address for the page, if it is behind a proxy. */
  readonly publicExporter?: string;
  /** Origins that may embed the page in a frame. */
  readonly embedFrom?: readonly string[];
}

export type OpenLocalExporter = (
  guard: AccessGuard,
  place: ListenOptions,
) => Promise<Result<LocalExporter, string>>;

interface ShownExporter {
  /** Its WebSocket URL, or a list of several. */
  readonly address: string;
  /** The exporter itself, if it runs in this process. */
  readonly own: LocalExporter | undefined;
}

/**
 * `folder` holds the built page. `openOwn` starts an exporter if no other is named, and `ownData`
 * says what that one serves.
 */
export async function servePage(
  flags: PageFlags,
  folder: string,
  io: Io,
  ownData: DataOwner,
  openOwn: OpenLocalExporter,
): Promise<ExitCode> {
  const { exporter } = flags;
  if (exporter === undefined && flags.port === flags.exportPort && flags.port !== 0) {
    io.err("The page and the exporter can't share a port. Choose another --port or --export-port.");
    return EXIT.usage;
  }

  const guarded = guardFromFlags(flags, exporter === undefined ? ownData : "user");
  if (!guarded.ok) return exitWith(io, guarded.error, EXIT.usage);

  const guard = guarded.value;
  const opened =
    exporter === undefined ? await openOwn(guard, exporterListenOptions(flags)) : undefined;
  if (opened?.ok === false) return exitWith(io, opened.error);

  // The page shows either our own exporter, or a named one whose stream we may have to pass on.
  const own = opened?.value;
  const passed = createStreamProxy(flags, guard, io);
  const closeStreams = async (): Promise<void> => {
    passed?.close();
    await own?.close(GOING_AWAY, "the exporter was stopped");
  };

  // If our port was taken, the page offers it as a possible exporter. We don't probe it, because
  // some exporters drop their viewer when another connects.
  const isExportPortTaken = own !== undefined && hasMoved(flags.exportPort, own.port);
  const shown: ShownExporter = { address: own?.address ?? exporter ?? "", own };
  const page = await openPage(flags, io, {
    ...(own && pickPageOptions(own, flags)),
    guard,
    folder,
    passed,
    outerHosts: () => hostsForOthers(flags),
    factsFor: (name): ServerFacts => ({
      exporter: flags.publicExporter ?? chooseAddressForPage(name, shown, flags),
      isOwn: own !== undefined,
      log: own?.log,
      offeredPort: isExportPortTaken ? flags.exportPort : undefined,
    }),
  });
  if (!page.ok) {
    io.err(page.error);
    await closeStreams();
    return EXIT.failed;
  }

  if (isExportPortTaken) io.err(offerText(flags));
  announcePage(page.value.port, shown, flags, guard, io);

  await untilStopped(io.stop);
  await Promise.all([page.value.close(), closeStreams()]);
  return EXIT.done;
}

/** A name that the user has allowed comes first. A proxy's address for the page is unknown here. */
function hostsForOthers({ host, allowHost, publicExporter }: PageFlags): readonly string[] {
  if (publicExporter !== undefined || isLoopbackHost(host)) return [];
  return [...allowHost.map(hostInUrl), ...outerHosts(host)];
}

/** Lets the page get a named exporter's stream through this server, unless a proxy is named. */
function createStreamProxy(
  { exporter, publicExporter }: PageFlags,
  guard: AccessGuard,
  io: Io,
): StreamProxy | undefined {
  if (exporter === undefined || publicExporter !== undefined) return undefined;
  return new StreamProxy(splitAddresses(exporter), guard, (sentence) => io.err(sentence));
}

/** What our own exporter adds to the page. */
function pickPageOptions(
  { files, demo, audience }: LocalExporter,
  { publicExporter }: PageFlags,
): Pick<PageServerOptions, "files" | "demo" | "audience"> {
  return {
    ...(files && { files }),
    // No buttons behind a proxy, where every viewer would seem to be on this machine.
    demo: publicExporter === undefined ? demo : undefined,
    audience,
  };
}

/** The exporter's address for a browser that reached the page under the host name `name`. */
function chooseAddressForPage(
  name: string,
  { address, own }: ShownExporter,
  { host }: PageFlags,
): string {
  if (own === undefined) return joinAddresses(splitAddresses(address).map(withoutSecrets));

  // On loopback, every browser uses the same address.
  const base = isLoopbackHost(host) ? address : `ws://${hostInUrl(name)}:${own.port}`;
  return `${base}${own.query ?? ""}`;
}

/** Prints any warnings, then where the page is and what it shows, then how to use the cluster. */
function announcePage(
  pagePort: number,
  { address, own }: ShownExporter,
  flags: PageFlags,
  guard: AccessGuard,
  io: Io,
): void {
  const { complaints = [], title, usage } = own ?? {};
  const url = `http://${reachableHost(flags.host)}:${pagePort}/`;
  for (const complaint of complaints) io.err(complaint);
  reportAccess(flags, guard, url, io);

  const listening = {
    page: guard.linkTo(url),
    exporter: own === undefined ? hideSecrets(address) : guard.linkTo(address),
    ...(title !== undefined && { title }),
    ...(usage && { more: usage.fields }),
  };
  const about = title === undefined ? "" : ` (${title})`;
  const sentence = `Raftglass shows ${listening.exporter}${about} at ${listening.page}`;
  announce(io, flags, listening, sentence);

  if (flags.json === true) return;
  for (const line of usage?.lines ?? []) io.out(line);
}

/** Opens the page's port, and says so if it had to take another. */
export async function openPage(
  { host, port, embedFrom, movablePorts = [] }: PageFlags,
  io: Io,
  options: Omit<PageServerOptions, "listenOn">,
): ReturnType<typeof openPageServer> {
  const listenOn = { host, port, portOption: "--port", mayMove: movablePorts.includes("port") };
  const page = await openPageServer({ ...options, listenOn, ...(embedFrom && { embedFrom }) });
  if (page.ok && hasMoved(port, page.value.port)) {
    io.err(`Port ${port} is taken, so the page uses port ${page.value.port}.`);
  }
  return page;
}

const hasMoved = (wanted: number, port: number): boolean => wanted !== 0 && port !== wanted;

function offerText({ host, exportPort }: PageFlags): string {
  const command = process.env["npm_lifecycle_event"] === "start" ? "npm start --" : "raftglass";
  const address = `${reachableHost(host)}:${exportPort}`;
  return `Port ${exportPort} is taken, perhaps by an exporter. To watch it: ${command} ${address}`;
}

function exporterListenOptions({ host, exportPort, movablePorts = [] }: PageFlags): ListenOptions {
  return {
    host,
    port: exportPort,
    portOption: "--export-port",
    mayMove: movablePorts.includes("exportPort"),
    hintIfTaken: `To watch what is there: --exporter ${hostInUrl(host)}:${exportPort}.`,
  };
}
