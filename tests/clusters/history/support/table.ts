/** What came of all faults, as a table with the reasons that the history gives. */
import { type Row, VERDICTS } from "./judge.ts";

export function tableOf(rows: readonly Row[]): string {
  const lines = rows.map(({ system, fault, elections, differences, verdict, reasons }) => {
    const agrees = differences.length === 0 ? "agrees" : "DIFFERS";
    const head = `${system.padEnd(24)} ${fault.padEnd(42)} ${elections}  ${agrees}  ${verdict}`;
    return [head, ...differences, ...reasons].join("\n    ");
  });

  const systems = [...new Set(rows.map(({ system }) => system))];
  const sums = [...systems, ""].map((system) => {
    const own = rows.filter((row) => system === "" || row.system === system);
    const agreeing = own.filter(({ differences }) => differences.length === 0).length;
    const counts = VERDICTS.map(
      (verdict) => `${own.filter((row) => row.verdict === verdict).length} ${verdict}`,
    );
    const name = (system || "all").padEnd(24);
    return `${name} ${own.length} faults, ${agreeing} agree; reasons: ${counts.join(", ")}`;
  });

  return [...lines, "", ...sums].join("\n");
}
