/** Holds results against their aims and limits, and formats the table that ends a run. */
import { FORM } from "./form.ts";
import type { Slowdown } from "./slowdown.ts";
import { type Result, type Target, formatNumber } from "./targets.ts";

type RowVerdict = Slowdown["verdict"] | "aim missed" | "limit broken" | "not judged";

export interface Row {
  readonly cells: readonly string[];
  readonly verdict: RowVerdict;
}

/** Of one benchmark. */
export type Outcome = readonly Row[] | "crashed";

export const RESULT_HEAD = ["what", "figure", "ratio", "aim", "limit"];

export function holds(value: number, [sign, bound]: Target): boolean {
  const bySign = { "<": value < bound, "≤": value <= bound, "≥": value >= bound };
  return Number.isFinite(value) && bySign[sign];
}

function verdictOf({ value, aim, limit }: Result): RowVerdict {
  if (value === undefined) return "not judged";
  if (limit !== undefined) return holds(value, limit) ? "ok" : "limit broken";
  if (!Number.isFinite(value)) return "not measured";
  if (aim === undefined) return "not judged";
  return holds(value, aim) ? "ok" : "aim missed";
}

export function isFailure(verdict: RowVerdict): boolean {
  return verdict === "limit broken" || verdict === "slower" || verdict === "not measured";
}

export function formatTarget(target: Target | undefined): string {
  return target === undefined ? "" : `${target[0]} ${formatNumber(target[1])}`;
}

export function rowOf(result: Result): Row {
  const { what, figure, ratio, aim, limit } = result;
  const cells = [what, figure, ratio, formatTarget(aim), formatTarget(limit)];
  return { cells, verdict: verdictOf(result) };
}

/** Makes a row of each result, except for the self-checks that pass. */
export function listedRows(results: readonly Result[], toRow = rowOf): readonly Row[] {
  return results.flatMap((result) => {
    const row = toRow(result);
    return result.isSelfCheck === true && row.verdict === "ok" ? [] : [row];
  });
}

function formatVerdict(verdict: RowVerdict): string {
  if (FORM === "tiny") return "not judged";
  return isFailure(verdict) ? `**${verdict}**` : verdict;
}

/** The table is not padded, so that it fits into the README. */
export function formatResults(
  columns: readonly string[],
  byBench: ReadonlyMap<string, Outcome>,
): string {
  const rows = [...byBench].flatMap(([name, all]) =>
    all === "crashed"
      ? [[`\`${name}\``, ...columns.map(() => ""), "**crashed**"]]
      : all.map(({ cells, verdict }, row) =>
          [row === 0 ? `\`${name}\`` : ""].concat(cells, formatVerdict(verdict)),
        ),
  );
  const head = ["benchmark", ...columns, "result"];
  return [head, head.map(() => "---"), ...rows].map((row) => `| ${row.join(" | ")} |`).join("\n");
}
