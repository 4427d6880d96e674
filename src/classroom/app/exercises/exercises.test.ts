import { expect, test } from "vitest";
import { EXERCISES } from "#classroom/core/exercises/index.ts";
import { playgroundText } from "../playground/playground.text.ts";
import { clusterText, serverText } from "../simulation.text.ts";

const LABELS = [playgroundText, playgroundText.verbs, serverText, clusterText]
  .flatMap((texts): unknown[] => Object.values(texts))
  .map((text) => (text instanceof Object && "label" in text ? text.label : text));

test("hints name buttons as the page does", () => {
  const named = EXERCISES.flatMap(({ hints }) => hints.join(" ").match(/(?<=“)[^”]+/g) ?? []);
  expect(named.length).toBeGreaterThan(0);
  for (const name of named) expect(LABELS).toContain(name);
});
