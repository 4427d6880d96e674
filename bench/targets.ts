/** Judges figures against their targets, and collects them for the table that ends a run. */
import { FORM } from "./form.ts";
import { whole } from "./table.ts";

export interface Result {
  readonly what: string;
  readonly figure: string;
  readonly ratio: string;
  readonly target: string;
  /** Absent if the figure was not judged. */
  readonly isMet?: boolean;
}

type Figure = readonly [value: number, unit: string];
/** A peer or a bare limit, measured in the same run and in the figure's unit. */
export type Peer = readonly [value: number, name: string];
export type Target = readonly [sign: "<" | "≤" | "≥", limit: number];

/** Everything that this process has judged. */
export const results: Result[] = [];

function format(value: number): string {
  return value >= 100 ? whole(value) : String(Number(value.toPrecision(3)));
}

function judge(value: number, [sign, limit]: Target) {
  const holds = { "<": value < limit, "≤": value <= limit, "≥": value >= limit }[sign];
  return { target: `${sign} ${format(limit)}`, isMet: Number.isFinite(value) && holds };
}

/** Every timing is judged here. Without a target, the ratio is only reported. */
export function judgeRatio(
  what: string,
  [ours, unit]: Figure,
  [peer, name]: Peer,
  target?: Target,
) {
  results.push({
    what,
    figure: `${format(ours)} ${unit}`,
    ratio: `${format(ours / peer)} × ${name}`,
    ...(target === undefined ? { target: "none" } : judge(ours / peer, target)),
  });
}

/** For sizes, memory and counts, which don't depend on the speed of the machine. */
export function judgeAmount(what: string, [ours, unit]: Figure, target: Target): void {
  results.push({ what, figure: `${format(ours)} ${unit}`, ratio: "", ...judge(ours, target) });
}

export function judgeFact(what: string, isMet: boolean): void {
  results.push({ what, figure: isMet ? "yes" : "no", ratio: "", target: "yes", isMet });
}

/** The table is not padded, so that it fits into the README. */
export function formatResults(byBench: ReadonlyMap<string, readonly Result[] | "crashed">): string {
  const rows = [...byBench].flatMap(([name, all]) =>
    all === "crashed"
      ? [[`\`${name}\``, "", "", "", "", "**crashed**"]]
      : all.map(({ what, figure, ratio, target, isMet }, row) => [
          row === 0 ? `\`${name}\`` : "",
          what,
          figure,
          ratio,
          target,
          isMet === undefined || FORM === "tiny" ? "" : isMet ? "met" : "**missed**",
        ]),
  );
  const head = ["benchmark", "what", "figure", "ratio", "target", "result"];
  return [head, head.map(() => "---"), ...rows].map((row) => `| ${row.join(" | ")} |`).join("\n");
}
