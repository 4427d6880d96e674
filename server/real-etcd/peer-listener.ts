/**
 * Chooses where a member listens behind its proxy. etcd checks no host name there, so that is a
 * Unix socket in the cluster's private folder, which no web page can reach.
 */
import { join } from "node:path";
import { LOOPBACK } from "./peer-proxy.ts";
import type { PeerSocket } from "./stream-tunnel.ts";

/** The longest path of a Unix socket on macOS. Linux allows four more bytes. */
const PATH_BYTES = 103;

/** Returns the URL for etcd, and the socket behind it. With `isDirect`, peers connect there themselves. */
export function peerListener(
  folder: string,
  port: number,
  isDirect: boolean,
): { readonly url: string; readonly socket: PeerSocket } {
  // etcd wants a host and a port, and takes both for the name of a file in its working directory.
  const name = `localhost:${port}`;
  const path = join(folder, name);
  const hasUnixSocket = process.platform !== "win32" && Buffer.byteLength(path) <= PATH_BYTES;

  return hasUnixSocket && !isDirect
    ? { url: `unix://${name}`, socket: { path } }
    : { url: `http://${LOOPBACK}:${port}`, socket: { host: LOOPBACK, port } };
}
