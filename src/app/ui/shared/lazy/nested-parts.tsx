/** Parts loaded late that the header and other such parts show. */
import { StatusSentence } from "../status/index.ts";
import { lazyPart } from "./lazy-part.tsx";

export const ExporterSteps = lazyPart(
  async () => (await import("../../help/index.ts")).ExporterSteps,
);
export const Tableau = lazyPart(
  async () => (await import("../../picture/tableau/Tableau.tsx")).Tableau,
);
export const ModifiedMark = lazyPart(
  async () => (await import("../../simulation/index.ts")).ModifiedMark,
);
export const AlarmLine = lazyPart(
  async () => (await import("../../alarms/index.ts")).AlarmLine,
  StatusSentence,
);
export const AlarmSettingsDialog = lazyPart(
  async () => (await import("../../alarms/index.ts")).AlarmSettingsDialog,
);
export const LessonList = lazyPart(async () => (await import("../../lessons/index.ts")).LessonList);
export const GapNotes = lazyPart(async () => (await import("../../panels/logs/index.ts")).GapNotes);
export const LogEvidence = lazyPart(
  async () => (await import("../../panels/logs/index.ts")).LogEvidence,
);
export const LogGroups = lazyPart(
  async () => (await import("../../panels/logs/index.ts")).LogGroups,
);
