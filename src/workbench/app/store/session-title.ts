/** What the open source is called, in a form that is safe to display. */
import { displayText } from "#viewer/core/base/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import type { AppState } from "./app-store.ts";
import type { Session } from "./session.ts";

/** The watched exporter's host, or another source's title: “pfsd-1:10100”, “Three crashes”. */
export function sessionTitle({ name, exporters }: Session): string {
  const title = name.type === "live" ? hostAndPort(exporters?.watched() ?? name.url) : name.title;
  return displayText(title, 80);
}

export function sourceTitle({ session }: AppState): string {
  return session === undefined ? "" : sessionTitle(session);
}

/** Whether the live source says that it is a demo, like the simulation or etcd of `npm start`. */
export function isDemo({ session, cluster }: AppState): boolean {
  return session?.name.type === "live" && originTraits(cluster.origin).isDemo;
}
