/**
 * The side panel's components for logs. They need the log parsers, so they are loaded on demand.
 */
import { lazyParts } from "#workbench/app/ui/lazy-part.tsx";

const part = lazyParts(() => import("./panel/index.ts"));

export const GapNotes = part((panel) => panel.GapNotes);
export const LogEvidence = part((panel) => panel.LogEvidence);
export const LogGroups = part((panel) => panel.LogGroups);
export const LogsTab = part((panel) => panel.LogsTab);
