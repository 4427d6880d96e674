/** The options of every command that listens: its address, and who may connect. */
import { type Command, Option } from "commander";
import { type Result, TOKEN_PARAMETER, ok } from "#viewer/core/base/index.ts";
import {
  type AccessGuard,
  TOKEN_VARIABLE,
  createAccessGuard,
  parseToken,
  randomToken,
} from "../http/access-guard.ts";
import {
  EXPORT_PORT,
  HOST,
  PAGE_PORT,
  isLoopbackHost,
  isWildcard,
  outerHosts,
} from "../http/address.ts";
import type { Io } from "./io.ts";
import * as read from "./option-parsers.ts";

/** The options that `addListenOptions` adds. */
export interface ListenFlags {
  readonly host: string;
  readonly allowHost: readonly string[];
  readonly allowOrigin: readonly string[];
  /** False with `--no-token`. */
  readonly token: boolean;
  /** Even a demo on loopback needs a token. */
  readonly requireToken?: boolean;
  /** Print the addresses as JSON. */
  readonly json?: boolean;
}

function repeatable(flags: string, about: string, parse: typeof read.hosts): Option {
  return new Option(flags, `${about}; can be repeated`).argParser(parse).default([], "none");
}

export function addExportPortOption(command: Command): void {
  command.option(
    "--export-port <number>",
    "port of our exporter; 0: any free one",
    read.port,
    EXPORT_PORT,
  );
}

export function addPageOptions(command: Command): void {
  command
    .option("--port <number>", "port of the page; 0: any free one", read.port, PAGE_PORT)
    .option(
      "--public-exporter <url>",
      "our exporter's address for browsers, such as a proxy's wss://…",
      read.exporter,
    )
    .addOption(
      repeatable("--embed-from <origin>", "a site that may show the page in a frame", read.origins),
    );
}

/**
 * Lets ports that the user didn't set move to a free one, unless `--public-exporter` names a proxy,
 * which needs fixed ports.
 */
export function allowFreePorts(command: Command): void {
  command.hook("preAction", () => {
    if (command.getOptionValue("publicExporter") !== undefined) return;
    const isDefault = (name: string): boolean => command.getOptionValueSource(name) === "default";
    command.setOptionValue("movablePorts", ["port", "exportPort"].filter(isDefault));
  });
}

/** The options of the page, and `--exporter`. */
export function addPageAndExporterOptions(command: Command, conflicting: readonly string[]): void {
  const exporter = new Option(
    "--exporter <address>",
    "the exporter to show: host, host:port, ws://…; or A,B,C",
  );
  addPageOptions(command);
  command.addOption(exporter.argParser((text) => read.exporters(text)).conflicts([...conflicting]));
}

export function addListenOptions(command: Command): void {
  command
    .option("--host <host>", "the address to listen on", read.host, HOST)
    .addOption(repeatable("--allow-host <name>", "another host name to answer to", read.hosts))
    .addOption(
      repeatable("--allow-origin <origin>", "another site whose pages may watch", read.origins),
    )
    .option("--no-token", "admit everyone who reaches --host, without the printed link")
    .option("--require-token", "ask for the printed link's token even in a demo on loopback")
    .option("--json", "print the addresses as one JSON object");
}

/** Whose data a server has. `invented` is that of a demo, a simulation or the bundled capture. */
export type DataOwner = "user" | "invented";

/**
 * Creates the access guard for these options. Fails if `chosen`, the user's own token, is invalid.
 */
export function guardFromFlags(
  { host, allowHost, allowOrigin, token, requireToken = false }: ListenFlags,
  data: DataOwner,
  chosen: string = process.env[TOKEN_VARIABLE] ?? "",
): Result<AccessGuard, string> {
  const allowed = { host, hosts: allowHost, origins: allowOrigin };
  if (chosen !== "") {
    const given = parseToken(chosen);
    if (!given.ok) return given;
    return ok(createAccessGuard({ ...allowed, token: given.value, tokenIsKnown: true }));
  }

  const isOpen = !requireToken && (!token || (data === "invented" && isLoopbackHost(host)));
  return ok(createAccessGuard(isOpen ? allowed : { ...allowed, token: randomToken() }));
}

/** Prints who can watch `address`, unless opening the printed link is all that there is to know. */
export function reportAccess(
  { host, token }: ListenFlags,
  guard: AccessGuard,
  address: string,
  io: Io,
): void {
  if (guard.token === undefined) {
    if (!token) io.err(`Warning: everyone who can reach ${host} can watch, because of --no-token.`);
    return;
  }

  if (guard.linkTo(address) === address) {
    if (!token) io.err(`--no-token is ignored, because ${TOKEN_VARIABLE} is set.`);
    const suffix = `${address.includes("?") ? "&" : "?"}${TOKEN_PARAMETER}=`;
    io.err(`Append ${suffix} and the value of ${TOKEN_VARIABLE} to the link.`);
  } else if (!isLoopbackHost(host)) {
    io.err("Only those who know the token can watch: it is in the printed link.");
  }

  if (!isWildcard(host)) return;

  for (const name of outerHosts(host)) {
    const url = new URL(address);
    url.hostname = name;
    io.err(`From another machine: ${guard.linkTo(url.href)}`);
  }
}

interface ListenReport {
  /** The page's address, if one is served. */
  readonly page?: string;
  /** The address of the exporter that is shown or served. */
  readonly exporter?: string;
  /** Describes the exporter. */
  readonly title?: string;
  /** Further fields of the JSON. */
  readonly more?: object;
}

/** Prints to stdout where a command listens: `sentence`, or JSON for scripts. */
export function announce(
  io: Io,
  { json }: ListenFlags,
  listening: ListenReport,
  sentence: string,
): void {
  const { page = null, exporter = null, title = null, more } = listening;
  io.out(json === true ? JSON.stringify({ page, exporter, title, ...more }) : sentence);
}
