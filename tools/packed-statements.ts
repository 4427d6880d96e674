/**
 * Finds statements that do several things at once, or that hide an effect in an expression. The
 * linter has no rule for most of these forms.
 */
import { type ESTree, parseSync } from "vite";

export interface PackedStatement {
  readonly line: number;
  readonly advice: string;
}

const ONE_A_LINE = "Write one assignment a line.";
const OWN_STATEMENT = "Give this effect a statement of its own.";

export function packedStatements(path: string, code: string): readonly PackedStatement[] {
  const found: PackedStatement[] = [];
  function visit(node: ESTree.Node, parent: ESTree.Node): void {
    const advice = adviceFor(node, parent, code);
    if (advice !== undefined) {
      const line = code.slice(0, node.start).split("\n").length;
      found.push({ line, advice });
    }
    for (const child of Object.values(node).flat()) {
      if (isNode(child)) visit(child, node);
    }
  }
  const { program } = parseSync(path, code, { preserveParens: false });
  visit(program, program);
  return found;
}

function isNode(value: unknown): value is ESTree.Node {
  return typeof value === "object" && value !== null && "type" in value;
}

function adviceFor(node: ESTree.Node, parent: ESTree.Node, code: string): string | undefined {
  if (node.type === "VariableDeclaration" && node.declarations.length > 1) return ONE_A_LINE;
  if (node.type === "SequenceExpression") return OWN_STATEMENT;
  if (node.type === "VariableDeclarator")
    return node.init !== null && isPacked(node.id, node.init, code) ? ONE_A_LINE : undefined;
  if (node.type === "AssignmentExpression" && isPacked(node.left, node.right, code))
    return ONE_A_LINE;
  if (node.type === "AssignmentExpression" || node.type === "UpdateExpression")
    return standsAlone(node, parent) ? undefined : OWN_STATEMENT;
  const returned = node.type === "ReturnStatement" ? node.argument : null;
  const isVoid = returned?.type === "UnaryExpression" && returned.operator === "void";
  return isVoid ? OWN_STATEMENT : undefined;
}

/** Whether nothing uses the value of this expression. */
function standsAlone(node: ESTree.Node, parent: ESTree.Node): boolean {
  if (parent.type === "ForStatement") return parent.test !== node;
  return parent.type === "ExpressionStatement";
}

/** Matches `[a, b] = [x, y]`, but not the swap `[a, b] = [b, a]`. */
function isPacked(left: ESTree.Node, right: ESTree.Node, code: string): boolean {
  if (right.type === "TSAsExpression") return isPacked(left, right.expression, code);
  if (left.type !== "ArrayPattern" || right.type !== "ArrayExpression") return false;
  // `[first] = [...set]` takes a collection apart.
  if (right.elements.some((element) => element?.type === "SpreadElement")) return false;
  return sortedTexts(left.elements, code) !== sortedTexts(right.elements, code);
}

function sortedTexts(elements: readonly (ESTree.Node | null)[], code: string): string {
  // `list[i]!` and `list[i]` are the same place.
  const texts = elements.map((each) => code.slice(each?.start, each?.end).replace(/!$/, ""));
  return texts.toSorted().join();
}
