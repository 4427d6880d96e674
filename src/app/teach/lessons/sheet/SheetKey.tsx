/** The signs in the pictures of a sheet. */
import { NODE_STATUSES } from "../../../../core/picture/theme/index.ts";
import { lessonSheetText } from "../../lesson-sheet.text.ts";
import { lessonText } from "../../lessons.text.ts";
import { ServerIcon } from "../picture/ServerShape.tsx";
import { statusOfServer } from "../picture/server-status.ts";
import type { SheetPart } from "./sheet-parts.ts";

export function SheetKey({ parts }: { parts: readonly SheetPart[] }) {
  const shown = new Set<string>(parts.flatMap(({ state }) => state.nodes.map(statusOfServer)));
  const statuses = NODE_STATUSES.filter((status) => shown.has(status));
  const hasLogs = parts.some(({ view }) => view === "logs");
  const hasAsked = parts.some(({ prediction }) => prediction.about !== undefined);
  return (
    <p className="sheet-key">
      {statuses.map((status) => (
        <span key={status}>
          <ServerIcon status={status} /> {lessonText.roles[status] ?? status}
        </span>
      ))}
      {hasLogs && (
        <>
          <span>{lessonText.signs.number}</span>
          <span>
            <i className="entry-cell committed t1" /> {lessonText.signs.committed}
          </span>
          <span>
            <i className="entry-cell open t1" /> {lessonText.signs.open}
          </span>
        </>
      )}
      {hasAsked && (
        <span>
          <i className="sheet-asked" /> {lessonSheetText.youDecide}
        </span>
      )}
    </p>
  );
}
