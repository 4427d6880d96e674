/** Parses the values of options. Each returns a usable value, or throws a sentence for the user. */
import { InvalidArgumentError } from "commander";
import { parseAddresses } from "#viewer/core/base/index.ts";
import { HOST, exporterUrl, hostInUrl } from "../http/address.ts";

export function port(text: string): number {
  const number = /^[0-9]{1,5}$/.test(text) ? Number(text) : NaN;
  if (number <= 65_535) return number;
  throw new InvalidArgumentError("A port is a number from 0 to 65535; 0 means any free one.");
}

export function host(text: string): string {
  const name = text.trim().replace(/^\[(.*)\]$/, "$1");
  // An empty host would mean all addresses.
  if (name !== "" && URL.canParse(`http://${hostInUrl(name)}/`) && !/[\s/?#@]/.test(name)) {
    return name;
  }
  throw new InvalidArgumentError("Write a host name or an address, without a port.");
}

export interface HostAndPort {
  readonly host: string;
  readonly port: number;
}

/** Parses `PORT` or `HOST:PORT`. A port alone is one on loopback. */
export function hostAndPort(text: string): HostAndPort {
  const colon = text.lastIndexOf(":");
  if (colon === -1) return { host: HOST, port: port(text) };
  return { host: host(text.slice(0, colon)), port: port(text.slice(colon + 1)) };
}

/**
 * Adds comma-separated host names to those given before. An environment variable can only list them
 * so.
 */
export function hosts(text: string, before: readonly string[]): readonly string[] {
  return [...before, ...text.split(",").map(host)];
}

export function origins(text: string, before: readonly string[]): readonly string[] {
  return [...before, ...text.split(",").map(origin)];
}

export function origin(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || url.origin === "null" || url.href !== `${url.origin}/`) {
    throw new InvalidArgumentError("Write an origin, such as https://example.org:8080.");
  }
  return url.origin;
}

export function exporter(text: string): string {
  const url = exporterUrl(text);
  if (url.ok) return url.value;
  throw new InvalidArgumentError(url.error);
}

/** Adds an argument's exporters to `before`, the list from the earlier arguments. */
export function exporters(text: string, before?: string): string {
  // A service manager may pass a variable with several hosts as one argument.
  const words = text.trim().split(/\s+/);
  const added =
    words.every((word) => exporterUrl(word).ok) && !exporterUrl(text).ok ? words.join(", ") : text;
  const list = parseAddresses(before === undefined ? added : `${before}, ${added}`, exporterUrl);
  if (list.ok) return list.value;
  throw new InvalidArgumentError(list.error);
}

/**
 * The range of `--speed`. At lower speeds nothing seems to move, and at higher ones a capture ends
 * at once.
 */
const MIN_SPEED = 0.01;
const MAX_SPEED = 1_000;

export function speed(text: string): number {
  const number = decimal(text);
  if (number >= MIN_SPEED && number <= MAX_SPEED) return number;
  throw new InvalidArgumentError(`Write a number from ${MIN_SPEED} to ${MAX_SPEED}.`);
}

export function seconds(text: string): number {
  const number = decimal(text);
  if (number >= 0) return number;
  throw new InvalidArgumentError("Write a number of seconds, 0 or more.");
}

/** The longest duration that an option may have, because a timer can wait at most 2^31 ms. */
const MAX_SPAN_S = 2_000_000;

export function span(text: string): number {
  const number = decimal(text);
  if (number > 0 && number <= MAX_SPAN_S) return number;
  throw new InvalidArgumentError(`Write a number of seconds, more than 0, at most ${MAX_SPAN_S}.`);
}

/**
 * The range of `--every`. Faster polling shows nothing new, and slower polling misses most changes.
 */
const MIN_POLL_MS = 20;
const MAX_POLL_MS = 60_000;

export function pollInterval(text: string): number {
  return wholeNumber(text, MIN_POLL_MS, MAX_POLL_MS);
}

/** The simulation's own limit, repeated here so that help does not load the simulation. */
export const MAX_NODES_OPTION = 101;

export function nodes(text: string): number {
  return wholeNumber(text, 1, MAX_NODES_OPTION);
}

/** The largest seed of a simulation. */
const MAX_SEED = 4_294_967_295;

export function seed(text: string): number {
  return wholeNumber(text, 0, MAX_SEED);
}

/**
 * The limit of `--steps`. A run keeps every client's response in memory, so it can't be endless.
 */
const MAX_STEPS = 10_000_000;

export function steps(text: string): number {
  return wholeNumber(text, 1, MAX_STEPS);
}

/** Values separated by commas, without repetitions. */
export function commaSeparated(text: string, before: readonly string[]): readonly string[] {
  return [...new Set([...before, ...text.split(",").map((word) => word.trim())])];
}

function wholeNumber(text: string, least: number, most: number): number {
  const number = /^[0-9]{1,10}$/.test(text) ? Number(text) : NaN;
  if (number >= least && number <= most) return number;
  throw new InvalidArgumentError(`Write a whole number from ${least} to ${most}.`);
}

/** Parses a decimal number. Any other text gives NaN, which fails every range check. */
function decimal(text: string): number {
  return /^[0-9]{1,9}(?:\.[0-9]{1,9})?$/.test(text) ? Number(text) : NaN;
}
