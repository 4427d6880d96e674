/** Lists the imports of a source file, types included, as its parser reads them. */
import { Visitor, parseSync } from "oxc-parser";

export interface Import {
  /** As written: `./decode.ts`, `react`, `node:fs`. */
  readonly specifier: string;
  /** Counted from 1. */
  readonly line: number;
  /** Nothing of it is left when the types are gone. */
  readonly typeOnly: boolean;
  readonly isLater?: true;
}

/** Every import and re-export of a text, in its order. Throws where the text is no TypeScript. */
export function importsOf(path: string, text: string): readonly Import[] {
  const parsed = parseSync(path, text);
  const [error] = parsed.errors;
  if (error !== undefined) throw new Error(`${path} can't be parsed: ${error.message}`);
  const found: { specifier: string; start: number; typeOnly: boolean; isLater?: true }[] = [];
  const add = (source: Named | null, typeOnly: boolean): void => {
    // `export { name }` of an imported name points to its import once more.
    if (source === null || found.some(({ start }) => start === source.start)) return;
    found.push({ specifier: String(source.value), start: source.start, typeOnly });
  };
  for (const { moduleRequest, entries } of parsed.module.staticImports)
    add(moduleRequest, entries.length > 0 && entries.every(({ isType }) => isType));
  for (const { entries } of parsed.module.staticExports) {
    const typeOnly = entries.every(({ isType }) => isType);
    for (const { moduleRequest } of entries) add(moduleRequest, typeOnly);
  }
  const calls = new Visitor({
    TSImportType: (node) => add(node.source, true),
    ImportExpression({ source, start }) {
      const literal = source.type === "Literal" && typeof source.value === "string";
      const specifier = literal ? source.value : COMPUTED;
      found.push({ specifier, start, typeOnly: false, isLater: true });
    },
  });
  // Building the syntax tree takes ten times as long as all the rest.
  if (text.includes("import(")) calls.visit(parsed.program);
  found.sort((a, b) => a.start - b.start);
  return found.map(({ start, ...entry }) => ({ ...entry, line: lineOf(text, start) }));
}

interface Named {
  readonly value: unknown;
  readonly start: number;
}

/** Stands for `import(variable)`: nobody can tell by reading what it imports. */
export const COMPUTED = "(computed)";

function lineOf(text: string, offset: number): number {
  return text.slice(0, offset).split("\n").length;
}
