/** `raftglass relay`: serves the page, and one exporter's stream to many viewers. */
import { ok, splitAddresses } from "#viewer/core/base/index.ts";
import { RELAY_PARAMETER } from "#viewer/core/relay/index.ts";
import { hostInUrl, isLoopbackHost, hideSecrets } from "../http/address.ts";
import { EXIT, type ExitCode, type Io } from "../shared/io.ts";
import { type PageFlags, servePage } from "./serve-page.ts";
import { type LogFormat, createRelayLog } from "../relay/relay-log.ts";
import { openRelay } from "../relay/relay-exporter.ts";

export interface RelayFlags extends Omit<PageFlags, "exporter"> {
  readonly logFormat: LogFormat;
}

/** `url` is the exporter's WebSocket URL, or a list of several; `folder` holds the built page. */
export function relay(url: string, flags: RelayFlags, folder: string, io: Io): Promise<ExitCode> {
  const { host, exportPort, logFormat } = flags;
  if (splitAddresses(url).some((each) => isItself(each, flags))) {
    const other = exportPort + 100;
    io.err(
      `The relay can't listen on the exporter's own address, ${hostInUrl(host)}:${exportPort}. ` +
        `Choose another port with --export-port, such as ${other}.`,
    );
    return Promise.resolve(EXIT.usage);
  }

  const log = createRelayLog(logFormat, (line) => io.err(line));
  return servePage(flags, folder, io, "user", async (guard, listenOn) => {
    const opened = await openRelay({ url, guard, listenOn, log });
    const title = `a relay of ${hideSecrets(url)}`;
    return opened.ok ? ok({ ...opened.value, title, query: `/?${RELAY_PARAMETER}` }) : opened;
  });
}

function isItself(url: string, { host, exportPort }: RelayFlags): boolean {
  const { hostname, port, protocol } = new URL(url);
  const named = port === "" ? (protocol === "wss:" ? 443 : 80) : Number(port);
  return named === exportPort && (isLoopbackHost(hostname) || hostname === hostInUrl(host));
}
