import { expect, it } from "vitest";
import { packedStatements } from "./packed-statements.ts";
import { sourceTree } from "./source-tree.ts";

it.each([
  "const [a, b] = [1, 2];",
  "const [a, b] = [1, 2] as const;",
  "[a, b] = [b, a + b];",
  "let a = 1, b = 2;",
  "a = b = 0;",
  "const read = () => (cache ??= load());",
  "list[length++] = 1;",
  "while ((line = next())) use(line);",
  "const both = () => (first(), second());",
  "function stop() { return void close(); }",
])("refuses %s", (code) => {
  expect(packedStatements("a.ts", `\n${code}`)).toMatchObject([{ line: 2 }]);
});

it.each([
  "[a, b] = [b, a];",
  "[list[i], list[j]] = [list[j]!, list[i]!];",
  "const [value, setValue] = useState(0);",
  "const [first] = [...names];",
  "for (let i = 0; i < 3; i++) sum += i;",
  "const start = () => void load();",
])("allows %s", (code) => {
  expect(packedStatements("a.ts", code)).toEqual([]);
});

// It parses every file of the project.
it("finds none in the project", { tags: "long" }, () => {
  const found = [...sourceTree()]
    .filter(([path]) => !path.endsWith(".css"))
    .flatMap(([path, code]) =>
      packedStatements(path, code).map(({ line, advice }) => `${path}:${line}: ${advice}`),
    );
  expect(found).toEqual([]);
});
