/** What came of the outages: a row for each moment and source, and the score. */
import type { JudgedOutage, OutageRow } from "./judge.ts";
import { type TriedStep, stateAt } from "./truth.ts";

const HIDDEN = { cause: "the API can't show the cause", all: "the API can't show it; not counted" };

export function scoreOf(rows: readonly OutageRow[]): { right: number; of: number } {
  const counted = rows.filter(({ hidden }) => hidden !== "all");
  return {
    right: counted.filter(({ mistakes }) => mistakes.length === 0).length,
    of: counted.length,
  };
}

/** Those with that result, each with its outage and what it printed. */
export function stepsOf(rows: readonly OutageRow[], wanted: TriedStep["result"]): string[] {
  return rows
    .filter(({ source }) => source === "logs")
    .flatMap(({ outage, moment: { steps = [] } }) =>
      steps.flatMap(({ command, result, output }) =>
        result === wanted ? `${outage}: ${command}\n${output}` : [],
      ),
    );
}

export function outageTable(judged: readonly JudgedOutage[]): string {
  const rows = judged.flatMap((each) => each.rows);
  const sums = [...new Set(judged.map(({ system }) => system))].flatMap((system) => {
    const own = judged.filter((each) => each.system === system).flatMap((each) => each.rows);
    return [...new Set(own.map(({ source }) => source))].map((source) =>
      totalsLine(
        `${system}, ${source}`,
        own.filter((row) => row.source === source),
      ),
    );
  });

  const instants = judged.reduce((sum, each) => sum + each.instants, 0);
  const healthy = judged.flatMap(({ falselyHealthy }) => falselyHealthy);

  return [
    columns("outage", "moment", "source", "truth", "Raftglass", ""),
    ...rows.map(lineOf),
    "",
    ...sums,
    totalsLine(`all ${judged.length} runs`, rows),
    `"healthy" at ${healthy.length} of ${instants} instants of failing writes`,
    ...healthy,
    ...(["worked", "failed", "not run"] as const).map(
      (result) => `advised commands, ${result}: ${stepsOf(rows, result).length}`,
    ),
  ].join("\n");
}

function lineOf({ outage, moment, source, answer, mistakes, hidden }: OutageRow): string {
  const { kinds: [kind = ""] = [], members = [] } = moment.cause ?? {};
  const [first] = answer.problems;
  const said = first && `${first.kind} ${first.members.join(",")}`.trim();
  const ended = (text: string, isEnded: boolean): string => (isEnded && text ? `(${text})` : text);

  return columns(
    outage,
    moment.name,
    source,
    `${stateAt(moment)} ${ended(`${kind} ${members.join(",")}`.trim(), !moment.isBroken)}`,
    `${answer.state} ${ended(said ?? "", first?.until !== undefined)}`,
    [mistakes.length === 0 ? "right" : `WRONG: ${mistakes.join(", ")}`, hidden && HIDDEN[hidden]]
      .filter(Boolean)
      .join("; "),
  );
}

function columns(...cells: readonly string[]): string {
  const widths = [29, 7, 6, 42, 38];
  return cells.map((cell, index) => cell.padEnd(widths[index] ?? 0)).join(" ");
}

function totalsLine(name: string, rows: readonly OutageRow[]): string {
  const { right, of } = scoreOf(rows);
  return `${name.padEnd(24)} ${right} of ${of} right, ${((100 * right) / of).toFixed(1)} %`;
}
