import { expect, test } from "vitest";
import { EXERCISES } from "../../../core/teach/exercises/index.ts";
import { actionsText, nodeActionText } from "../simulation.text.ts";

const LABELS = [...Object.values(nodeActionText), ...Object.values(actionsText)].flatMap((text) =>
  typeof text === "object" && "label" in text ? [text.label] : [],
);

test("hints name buttons as the page does", () => {
  const named = EXERCISES.flatMap(({ hints }) => hints.join(" ").match(/(?<=“)[^”]+/g) ?? []);
  expect(named.length).toBeGreaterThan(0);
  for (const name of named) expect(LABELS).toContain(name);
});
