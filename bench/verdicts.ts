/** Holds results against their aims and limits, and formats the table that ends a run. */
import { FORM } from "./form.ts";
import { LIMITS } from "./limits.ts";
import { type Result, type Target, formatNumber } from "./targets.ts";

type RowVerdict = "ok" | "aim missed" | "limit broken" | "no limit" | "not judged";

function limitOf(bench: string, { what, limit }: Result): Target | undefined {
  return limit ?? LIMITS[bench]?.[what];
}

function holds(value: number, [sign, bound]: Target): boolean {
  const bySign = { "<": value < bound, "≤": value <= bound, "≥": value >= bound };
  return Number.isFinite(value) && bySign[sign];
}

export function verdictOf(bench: string, result: Result): RowVerdict {
  const { value, aim } = result;
  const limit = limitOf(bench, result);
  if (value === undefined || FORM === "tiny") return "not judged";
  if (limit === undefined) return "no limit";
  if (!holds(value, limit)) return "limit broken";
  return aim === undefined || holds(value, aim) ? "ok" : "aim missed";
}

/** A row without a limit fails too, or renaming it would hide its regressions. */
export function isFailure(verdict: RowVerdict): boolean {
  return verdict === "limit broken" || verdict === "no limit";
}

function cellsOf(bench: string, result: Result): readonly string[] {
  const { what, figure, ratio, aim } = result;
  const targets = [aim, limitOf(bench, result)].map((target) =>
    target === undefined ? "" : `${target[0]} ${formatNumber(target[1])}`,
  );
  const verdict = verdictOf(bench, result);
  return [what, figure, ratio, ...targets, isFailure(verdict) ? `**${verdict}**` : verdict];
}

/** The table is not padded, so that it fits into the README. */
export function formatResults(byBench: ReadonlyMap<string, readonly Result[] | "crashed">): string {
  const rows = [...byBench].flatMap(([name, all]) =>
    all === "crashed"
      ? [[`\`${name}\``, "", "", "", "", "", "**crashed**"]]
      : all.map((result, row) => [row === 0 ? `\`${name}\`` : ""].concat(cellsOf(name, result))),
  );
  const head = ["benchmark", "what", "figure", "ratio", "aim", "limit", "result"];
  return [head, head.map(() => "---"), ...rows].map((row) => `| ${row.join(" | ")} |`).join("\n");
}
