/** Writes a slide for the terminal. */
import type { Cell, Slide } from "./screen.ts";

/** A cell is its term: [committed], (open), ~ on its way. | is the commit mark. */
export function textOf({ members, arrows, table, ballots }: Slide): string {
  const cellText = ({ state, term, hasMark }: Cell): string => {
    const text = { committed: `[${term ?? "?"}]`, absent: ".", coming: "~", unseen: "?" }[state];
    return `${text ?? `(${term ?? "?"})`}${hasMark ? "|" : ""}`.padEnd(6);
  };
  const columns = members[0]!.cells.map(({ last }) => ` ${last}`.padEnd(6));

  return [
    " ".repeat(36) + columns.join(""),
    ...members.map(({ name, role, term, value = "", ring, cells }) => {
      const head = `${name} ${role} ${term ?? ""} ${value} ${ring ? `○${ring.granted}` : ""}`;
      return head.padEnd(36) + cells.map(cellText).join("");
    }),
    arrows.map((each) => `${each.from}${each.isLost ? " ✕ " : " → "}${each.to} ${each.label}`),
    table.map(({ value, told = "waiting", happened = "" }) => `x = ${value}: ${told} ${happened}`),
    ...(ballots?.columns ?? []).map(({ label, cells, verdict }) => {
      const all = Object.values(cells).map(({ words }) => words.padEnd(14));
      return `${label.padEnd(7)}${all.join("|")} ${verdict}`;
    }),
  ]
    .map((line) => `          ${typeof line === "string" ? line : line.join("; ")}`)
    .join("\n");
}
