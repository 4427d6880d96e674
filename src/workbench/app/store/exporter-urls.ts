/** Lists a live cluster's exporters, to any of which the page may connect after a reload. */
import { withoutToken } from "#viewer/app/socket/index.ts";
import type { Session } from "./session.ts";

/** The URLs have no tokens. */
export function exporterUrls({ exporters, journal }: Session): readonly string[] {
  if (exporters === undefined) return [];
  const urls = [
    ...exporters.named(),
    ...exporters.others().keys(),
    ...(journal.streamState.cluster.origin?.exporters ?? []),
    exporters.watched(),
  ];
  return urls.map((url) => withoutToken(url));
}
