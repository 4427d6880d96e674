import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PROBLEM_COLORS } from "../core/picture/problems/problem-look.ts";
import { PALETTES, termColor } from "../core/picture/theme/index.ts";
import { TIMELINE_COLORS } from "../app/timeline/canvas/text-painter.ts";

const css = readFileSync(new URL("../app/ui/styles/tokens.css", import.meta.url), "utf8");

/** The colours of a token in the light and in the dark theme. */
function token(name: string): readonly (string | undefined)[] {
  const found = new RegExp(`--${name}: light-dark\\((#\\w+), (#\\w+)\\);`).exec(css);
  return [found?.[1], found?.[2]];
}

test("the style sheet and the picture have the same colours, in both themes", () => {
  const { status, text, ...rest } = PALETTES.light;
  for (const name of Object.keys(rest) as (keyof typeof rest)[]) {
    expect([name, ...token(name)]).toEqual([name, PALETTES.light[name], PALETTES.dark[name]]);
  }
  for (const name of ["leader", "follower"] as const) {
    expect([name, ...token(name)]).toEqual([name, status[name], PALETTES.dark.status[name]]);
  }
  expect(token("leader-text")).toEqual([text.leader, PALETTES.dark.text.leader]);
  const { light, dark } = PROBLEM_COLORS;
  expect(token("alarm-soft")).toEqual([light.soft, dark.soft]);
  expect(token("alarm-line")).toEqual([light.line, dark.line]);
});

test("the style sheet and the timeline have the same colours, in both themes", () => {
  const { light, dark } = TIMELINE_COLORS;
  const names = {
    leaderTint: "leader-soft",
    now: "good",
    grid: "line",
    onAlarm: "on-alarm",
  } as const;
  for (const [key, name] of Object.entries(names) as [keyof typeof names, string][]) {
    expect([name, ...token(name)]).toEqual([name, light[key], dark[key]]);
  }
});

test("a term has the same colour in the graph and in the playground", () => {
  const parts = readFileSync(new URL("../app/ui/log-grid/log-grid.css", import.meta.url), "utf8");
  const colors = [...parts.matchAll(/--term: (#\w+);/g)].map(([, color]) => color);
  expect(Array.from({ length: 16 }, (_, n) => termColor(n + 1))).toEqual([...colors, ...colors]);
});
