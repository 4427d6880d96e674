import * as fc from "fast-check";
import { expect, it } from "vitest";
import { fittedLines } from "./fitted-lines.ts";
import { partsOf } from "../../commands/status.ts";

const WORD = fc.constantFrom("a", "member.", "x".repeat(95), "集群集群集群", "\u001b[2J", "\n");
const TEXT = fc.array(WORD, { maxLength: 60, size: "max" }).map((words) => words.join(" "));

it("any answer fits twelve lines, and its command is whole or absent", async () => {
  const texts = fc.record({ headline: TEXT, cause: TEXT, others: TEXT, text: TEXT, check: TEXT });
  const widths = fc.constantFrom(undefined, 60, 80, 200);

  await fc.assert(
    fc.property(texts, fc.nat(400), widths, ({ text, check, ...rest }, length, columns) => {
      const next = { check, command: `curl ${"u".repeat(length)}/` };
      const parts = partsOf({
        ...rest,
        verdict: "wrong",
        evidence: { text },
        next,
        limits: [text],
      });

      const lines = fittedLines(parts, columns).flat();
      const cells = lines.map((line) => line.replaceAll(/[集群]/g, "..").length);
      const rows = cells.reduce((sum, each) => sum + Math.ceil(each / (columns ?? 80)), 0);
      expect(rows).toBeLessThanOrEqual(12);
      expect(lines.join("")).not.toMatch(/\p{Cc}/u);
      expect(lines.join().includes("curl")).toBe(lines.join().includes(next.command));
    }),
    { numRuns: 40 },
  );
});

it("a long quote keeps its place and its error", () => {
  const text = `a.log:7  ${"some words ".repeat(50)}connection refused`;
  const [lines] = fittedLines([{ form: "quote", text, lines: [2, 2] }]);
  expect(lines?.join("\n")).toMatch(/^ {2}a\.log:7 {2}some .*….* connection refused$/s);
});
