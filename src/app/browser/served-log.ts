/** The log behind a live view, which the page's server keeps. */
import { readAddress } from "./page-address.ts";

/** The page that shows a line of it; undefined if the live view is another one, or has no log. */
export function addressOfLogLine(file: string, line: number): string | undefined {
  const path = document.querySelector<HTMLMetaElement>('meta[name="raftglass-log"]')?.content;
  if (path === undefined || readAddress().exporter !== undefined) return undefined;
  const address = new URL(".", document.baseURI);
  // The address of several logs ends with a slash.
  const log = path.endsWith("/") ? encodeURIComponent(path + encodeURIComponent(file)) : path;
  address.search = `?recording=${log}&line=${line}`;
  return address.href;
}
