/** Every test and long check belongs to a part of CI, and the workflow runs every part. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { PARTS, findTests, listOf, placeOf } from "./ci-parts.ts";

const NAMES = Object.keys(PARTS);

function read(path: string): string {
  return readFileSync(new URL(`../${path}`, import.meta.url), "utf8");
}

/** The checks of which `npm run verify -- all --share` runs a share, with the clock of each. */
function findChecks(): readonly { name: string; clock: string }[] {
  const entries = read("tools/verify.mjs").matchAll(/^ {2}"?([\w-]+)"?: \{\n((?: {4}.*\n)+)/gm);
  return Array.from(entries)
    .filter(([, , fields = ""]) => /^ {4}share:/m.test(fields))
    .map(([, name = "", fields = ""]) => ({
      name,
      clock: fields.includes("isVirtual: true") ? "--virtual-time" : "--real-time",
    }));
}

it("every test file belongs to a part", () => {
  const tests = findTests();
  expect(tests).toContain("tools/ci-parts.test.ts");
  expect(tests.filter((path) => placeOf(path) === undefined)).toEqual([]);
});

it.each([
  ["e2e/teach/new.spec.ts", { part: "classroom", script: "e2e" }],
  ["src/workbench/app/new/new.long.test.ts", { part: "live", script: "unit" }],
  ["tests/clusters/follow-new.test.ts", { part: "logs", script: "clusters" }],
  ["tests/clusters/new.test.ts", { part: "clusters", script: "clusters" }],
  ["tests/docs/new.test.ts", { part: "package", script: "examples" }],
  ["e2e/new/new.spec.ts", undefined],
  ["src/new/new.test.ts", undefined],
  // Its folder is known, but no script would run it.
  ["src/shell/new.spec.ts", undefined],
])("the place of %s is %j", (path, place) => {
  expect(placeOf(path)).toEqual(place);
});

it("every long check with a share belongs to one part", () => {
  const checks = findChecks();
  const astray = checks.filter(({ name, clock }) => {
    const parts = NAMES.filter((part) => {
      const others = listOf(part, "other-checks");
      const isOther = others.includes(clock) && !others.includes(name);
      return isOther || listOf(part, "checks").includes(name);
    });
    return parts.length !== 1;
  });
  expect(astray).toEqual([]);

  // Named checks run at low priority, where one in real time could fail.
  const virtual = checks.filter(({ clock }) => clock === "--virtual-time").map(({ name }) => name);
  expect(virtual).toEqual(expect.arrayContaining(NAMES.flatMap((part) => listOf(part, "checks"))));
});

it("the workflow runs every part, and the tests' README lists it", () => {
  const [, matrix = ""] = /\bpart:\s+\[([^\]]+)\]/.exec(read(".github/workflows/ci.yml")) ?? [];
  expect(matrix.match(/[\w-]+/g)).toEqual(NAMES);

  const page = read("tests/README.md");
  expect(NAMES.filter((name) => !page.includes(`\n| \`${name}\` |`))).toEqual([]);
});
