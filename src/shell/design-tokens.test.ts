import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PROBLEM_COLORS } from "#workbench/core/picture/problems/problem-look.ts";
import {
  ENTRY_FILL,
  GOLD,
  PALETTES,
  TERM_TINT,
  inkOn,
  termColor,
} from "#viewer/core/picture/theme/index.ts";
import { TIMELINE_COLORS } from "#workbench/app/timeline/canvas/text-painter.ts";

const css = readFileSync(new URL("../workbench/app/ui/styles/tokens.css", import.meta.url), "utf8");

/** The colours of a token in the light and in the dark theme. */
function token(name: string): readonly (string | undefined)[] {
  const found = new RegExp(`--${name}: light-dark\\((#\\w+), (#\\w+)\\);`).exec(css);
  return [found?.[1], found?.[2]];
}

test("the style sheet and the picture have the same colours, in both themes", () => {
  const { status, text, paleGold: _onlyOnCanvas, ...rest } = PALETTES.light;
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
  const parts = readFileSync(
    new URL("../workbench/app/ui/log-grid/log-grid.css", import.meta.url),
    "utf8",
  );
  expect(parts).toContain(`--term-tint: ${100 * TERM_TINT}%;`);
  for (const fill of Object.values(ENTRY_FILL)) {
    expect(parts).toContain(`var(--term) ${100 * fill}%, var(--background)`);
  }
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
    for (const color of Object.values(palette.status)) {
      expect(contrast(color, ground)).toBeGreaterThan(3);
    }

    expect(contrast(inkOn("leader", palette), rgb(GOLD))).toBeGreaterThan(4.5);
    expect(contrast(inkOn("leader", palette), rgb(palette.paleGold))).toBeGreaterThan(4.5);
    expect(contrast(GOLD, ground)).toBeGreaterThan(1.3 * contrast(palette.paleGold, ground));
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

test.each(["light", "dark"] as const)(
  "in the %s theme, a committed entry is legible, and differs from a hollow one in grey",
  (theme) => {
    const { background, surface, ink } = PALETTES[theme];
    const ground = rgb(background);
    for (const term of TERMS) {
      const fill = term.map((c, i) => c * ENTRY_FILL[theme] + ground[i]! * (1 - ENTRY_FILL[theme]));
      expect(contrast(ink, fill)).toBeGreaterThan(4.5);
      expect(contrast(surface, fill)).toBeGreaterThan(1.4);
    }
  },
);

function hueOf(term: number): number {
  const [r = 0, g = 0, b = 0] = rgb(termColor(term));
  return (Math.atan2(Math.sqrt(3) * (g - b), 2 * r - g - b) * 180) / Math.PI;
}

test("terms that meet in Figures 7 and 8 differ in hue", () => {
  const figure7 = ["1114455666", "11144556666", "111445566677", "1114444", "11122233333"];
  const neighbours = figure7.flatMap((log) => log.match(/(\d)(?!\1)\d/g) ?? []);
  const columns = Array.from({ length: 12 }, (_, at) => figure7.map((log) => log[at]).join(""));
  for (const group of [...neighbours, ...columns, "1234", "235", "45"]) {
    const terms = [...new Set(Array.from(group, Number))];
    for (const [at, one] of terms.entries()) {
      for (const other of terms.slice(at + 1)) {
        const angle = Math.abs(hueOf(one) - hueOf(other));
        expect(Math.min(angle, 360 - angle), `${one} and ${other}`).toBeGreaterThan(40);
      }
    }
  }
});

test("no term has nearly the colour of a role", () => {
  const roles = Object.values(PALETTES).flatMap(({ status }) => [
    status.leader,
    status.candidate,
    status.follower,
  ]);
  for (const role of roles.map(rgb)) {
    for (const term of TERMS) {
      expect(Math.hypot(...term.map((c, i) => c - role[i]!))).toBeGreaterThan(0.25);
    }
  }
});
