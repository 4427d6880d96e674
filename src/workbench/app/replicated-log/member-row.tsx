/** The head of a member's row, for cells and bars alike. */
import type { TableRow } from "../ui/log-grid/index.ts";
import type { RowMember } from "./log-picture.ts";

export function memberRow(member: RowMember): Omit<TableRow, "cells"> {
  const { uuid, status, label, name, isStale, isAfterCut } = member;
  const head = (
    <bdi translate="no" className={isStale ? "muted" : undefined} title={label}>
      {name}
    </bdi>
  );
  return { key: uuid, status, label, head, cut: isAfterCut ? "" : undefined };
}
