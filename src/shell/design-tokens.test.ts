import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PROBLEM_COLORS } from "../core/picture/problems/problem-look.ts";
import { GOLD, PALETTES, TERM_TINT, inkOn, termColor } from "../core/picture/theme/index.ts";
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
  expect(css).toContain(`--gold: ${GOLD};`);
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
  expect(parts).toContain(`--term-tint: ${100 * TERM_TINT}%;`);
  const colors = [...parts.matchAll(/--term: (#\w+);/g)].map(([, color]) => color);
  expect(Array.from({ length: 16 }, (_, n) => termColor(n + 1))).toEqual([...colors, ...colors]);
});

const TERMS = Array.from({ length: 8 }, (_, n) => rgb(termColor(n + 1)));

function rgb(hex: string): readonly number[] {
  return [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16) / 255);
}

function luminance(color: readonly number[]): number {
  const [r = 0, g = 0, b = 0] = color.map((c) =>
    c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(ink: string, ground: readonly number[]): number {
  const ratio = (luminance(rgb(ink)) + 0.05) / (luminance(ground) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

test.each(["light", "dark"] as const)(
  "roles and terms have AA contrast in the %s theme",
  (theme) => {
    const palette = PALETTES[theme];
    const ground = rgb(palette.background);
    for (const color of Object.values(palette.status))
      expect(contrast(color, ground)).toBeGreaterThan(3);
    expect(contrast(inkOn("leader", palette), rgb(GOLD))).toBeGreaterThan(4.5);
    expect(contrast(inkOn("candidate", palette), rgb(palette.status.candidate))).toBeGreaterThan(
      4.5,
    );
    for (const term of TERMS) {
      const tint = term.map((c, i) => c * TERM_TINT + ground[i]! * (1 - TERM_TINT));
      expect(contrast(PALETTES.light.ink, term)).toBeGreaterThan(4.5);
      expect(contrast(palette.ink, tint)).toBeGreaterThan(4.5);
    }
  },
);

test("no term has nearly the colour of a role", () => {
  const roles = Object.values(PALETTES).flatMap(({ status }) => [
    status.leader,
    status.candidate,
    status.follower,
  ]);
  for (const role of roles.map(rgb)) {
    for (const term of TERMS)
      expect(Math.hypot(...term.map((c, i) => c - role[i]!))).toBeGreaterThan(0.25);
  }
});
