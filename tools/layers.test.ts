/** Runs the linter on a small tree of one-line files, to show which imports its layers refuse. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { expect, it, onTestFinished } from "vitest";

const LINTER = join(import.meta.dirname, "../node_modules/oxlint/bin/oxlint");
const LAYERS = join(import.meta.dirname, "../.oxlintrc.layers.json");
const PRODUCTS = [
  "src/classroom/core/a.ts",
  "src/diagnosis/core/a.ts",
  "src/shell/text-formats.ts",
];
const SERVERS = ["server/classroom/a.ts", "server/diagnosis/a.ts"];
const FORMS = [
  'import { a } from "PATH";',
  'import type { A } from "PATH";',
  'export { a } from "PATH";',
  'await import("PATH");',
];

interface Import {
  readonly folder: string;
  readonly code: string;
  readonly isTest?: boolean;
}

/** Each folder imports each file, in each form. */
function importsOf(folders: readonly string[], files: readonly string[]): readonly Import[] {
  return folders.flatMap((folder) =>
    files.flatMap((file) =>
      FORMS.map((form) => ({ folder, code: form.replace("PATH", posix.relative(folder, file)) })),
    ),
  );
}

function refusedAmong(imports: readonly Import[]): readonly Import[] {
  const root = mkdtempSync(join(tmpdir(), "raftglass-layers-"));
  onTestFinished(() => rmSync(root, { recursive: true, maxRetries: 5 }));
  copyFileSync(LAYERS, join(root, ".oxlintrc.json"));

  for (const [index, { folder, code, isTest }] of imports.entries()) {
    mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, folder, `case-${index}${isTest ? ".test" : ""}.ts`), code);
  }

  const { stdout } = spawnSync(process.execPath, [LINTER, "--format", "json"], {
    cwd: root,
    encoding: "utf8",
  });

  const { diagnostics } = JSON.parse(stdout) as {
    diagnostics: { code?: string; filename: string }[];
  };
  const refusals = diagnostics.filter(({ code }) => code?.includes("no-restricted-imports"));

  return imports.filter((_, index) =>
    refusals.some(({ filename }) => filename.includes(`case-${index}.`)),
  );
}

it("refuses imports from the viewer into the classroom and the diagnosis", () => {
  const imports = [
    ...importsOf(
      ["src/core/stream", "src/app/graph", "src/app/store", "src/app/ui/page", "server/relay"],
      PRODUCTS,
    ),
    ...importsOf(["src/app/graph"], ["src/classroom/app/a.ts", "src/diagnosis/app/a.ts"]),
    ...importsOf(["server/relay"], SERVERS),
  ];
  expect(refusedAmong(imports)).toEqual(imports);
});

it("refuses them in the tests of the viewer too, which may import their fixtures", () => {
  const inTests = (files: readonly string[]): readonly Import[] =>
    importsOf(["src/core/stream", "src/app/graph", "src/app/store"], files).map((each) => ({
      ...each,
      isTest: true,
    }));
  const refused = inTests(PRODUCTS);
  expect(refusedAmong([...refused, ...inTests(["tests/support/core/a.ts"])])).toEqual(refused);
});

it("refuses imports between those two, of an entry point, and of a later stage", () => {
  const imports = [
    ...importsOf(
      ["src/classroom/core", "src/classroom/app", "server/classroom"],
      ["src/diagnosis/core/a.ts"],
    ),
    ...importsOf(
      ["src/diagnosis/core", "src/diagnosis/app", "server/diagnosis"],
      ["src/classroom/core/a.ts"],
    ),
    ...importsOf(["src/app/graph", "src/classroom/app", "src/diagnosis/core"], ["src/shell/a.ts"]),
    ...importsOf(["server/relay", "server/diagnosis"], ["server/commands/a.ts", "src/app/a.ts"]),
    ...importsOf(["server/commands", "server/relay"], ["src/shell/a.ts"]),
    ...importsOf(["src/diagnosis/core/logs/read"], ["src/diagnosis/core/logs/causes/a.ts"]),
  ];

  expect(refusedAmong(imports)).toEqual(imports);
});

it("lets the entry points import both, and both import the viewer", () => {
  const imports = [
    ...importsOf(["src/shell"], PRODUCTS),
    ...importsOf(["server/cli", "server/commands"], [...PRODUCTS, ...SERVERS]),
    ...importsOf(["src/classroom/app", "src/diagnosis/app"], ["src/core/a.ts", "src/app/ui/a.ts"]),
  ];
  expect(refusedAmong(imports)).toEqual([]);
});
