/** A snapshot that a leader sends to a member, because it no longer has the entries that this lacks. */
import type { IncidentBase, IncidentKind } from "../incident.ts";

export interface SnapshotIncident extends IncidentBase {
  readonly type: "snapshot";
  readonly uuid: string;
  readonly leader: string;
  /** The last entry that it stands for. */
  readonly index: number;
  readonly isInstalled: boolean;
}

declare module "../incident.ts" {
  interface IncidentsByType {
    snapshot: SnapshotIncident;
  }
}

export const SNAPSHOT: IncidentKind<SnapshotIncident> = {
  severity: "news",
  title: ({ uuid }, _, nameOf) => `Snapshot for ${nameOf(uuid)}`,
  sentence({ uuid, leader, index, isInstalled, end }, { nameOf }) {
    const what = `${nameOf(uuid)} a snapshot up to entry ${index.toLocaleString("en")}`;
    if (end === undefined) return `${nameOf(leader)} is sending ${what}.`;
    return `${nameOf(leader)} sent ${what}, which it ${isInstalled ? "installed" : "was not seen to install"}.`;
  },
};
