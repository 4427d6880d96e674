/** Builds links to recordings and log lines. */
import { serverFacts } from "../sources/index.ts";
import { readAddress, withParameters } from "./page-address.ts";

export function addressOfRecording(href: string, recording: string): string {
  const address = new URL(href);
  address.search = "";
  address.hash = "";
  return withParameters(address.href, { recording });
}

/** Returns a link with the whole recording after its `#`. Opening it connects to no exporter. */
export function withRecording(href: string, compressed: string): string {
  const address = new URL(href);
  address.search = "";
  address.hash = `#recording=${compressed}`;
  return address.href;
}

/**
 * Reads `?won=` in a link that holds its recording: when the election that it is about was won, in
 * milliseconds from the recording's beginning.
 */
export function wonAtIn(query: string): number | undefined {
  return Number(new URLSearchParams(query).get("won")) || undefined;
}

/**
 * Returns the address of a page that shows one line of the log that the page's server is following.
 * Undefined if the server follows no log, or if the page is connected to another exporter.
 */
export function addressOfLogLine(file: string, line: number): string | undefined {
  const path = serverFacts().log;
  if (path === undefined || readAddress().exporter !== undefined) return undefined;
  const address = new URL(".", document.baseURI);
  // A path that ends with a slash serves several logs, so the file's name is appended.
  const log = path.endsWith("/") ? encodeURIComponent(path + encodeURIComponent(file)) : path;
  address.search = `?recording=${log}&line=${line}`;
  return address.href;
}
