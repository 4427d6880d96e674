/** The published schema and types agree with each other, the decoder and the manual. */
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, it } from "vitest";
import { FieldCheck } from "#server/field-check/field-check.ts";
import { SHAPES, type ObjectShape, resolved } from "#server/field-check/shapes.ts";
import { type JsonObject, isObject } from "#viewer/core/base/index.ts";
import { decode, encode, readExplanation, readProblem } from "#viewer/core/protocol/index.ts";
import { folderOf } from "../support/server/temporary.ts";
import { EVENT, EXPLANATION, NODE_CHANGE, PROBLEM, STATE } from "./every-field.ts";
import { schemaErrors } from "./schema-errors.ts";

const FULL = [STATE, NODE_CHANGE, EVENT];

/** The messages in the manual's JSON blocks. Each begins at the start of a line. */
const EXAMPLES: readonly JsonObject[] = readdirSync("docs", { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".md"))
  .flatMap((name) => readFileSync(join("docs", name), "utf8").match(/(?<=```json\n)[^`]+/g) ?? [])
  .flatMap((block) => block.split(/^(?=\{)/m))
  .filter((text) => /^\{"(type": ?"(state|nodechange|event)|term)"/.test(text))
  .map((text) => JSON.parse(text) as JsonObject)
  .map((json) => ("type" in json ? json : { ...EVENT, data: { ...EVENT.data, payload: json } }));

function absentIn(value: unknown, shape: ObjectShape): readonly string[] {
  const { items, properties = {} } = resolved(shape);
  if (items !== undefined) return absentIn((value as unknown[])[0], items);
  return Object.entries(properties).flatMap(([name, field]) =>
    isObject(value) && name in value ? absentIn(value[name], field) : name,
  );
}

/** Every copy of the value in which one part is left out or replaced. */
function* mutationsOf(value: unknown): Generator {
  yield* [undefined, null, "", "word", "x".repeat(1_025), -2, 0.5, true, [], {}];
  if (Array.isArray(value)) for (const item of mutationsOf(value[0])) yield [item];
  if (!isObject(value)) return;
  for (const [name, field] of Object.entries(value)) {
    for (const other of mutationsOf(field)) yield { ...value, [name]: other };
  }
}

it("has exactly the fields of the types", () => {
  expect(schemaErrors(FULL)).toEqual([]);
  expect(absentIn(STATE, SHAPES.StateMessage)).toEqual([]);
  expect(absentIn(NODE_CHANGE, SHAPES.NodeChangeMessage)).toEqual([]);
  expect(absentIn(EVENT, SHAPES.EventMessage)).toEqual([]);
});

it("has only fields that the decoder keeps", () => {
  expect(readProblem(PROBLEM)).toEqual(PROBLEM);
  expect(readExplanation(EXPLANATION)).toEqual(EXPLANATION);
  const { relay: _relay, origin: _origin, ...state } = STATE;
  const kept = decode(JSON.stringify(FULL)).map(
    (each): unknown => each.ok && JSON.parse(encode(each.value)),
  );
  expect(kept).toEqual([state, NODE_CHANGE, EVENT]);
});

it("rejects whatever the decoder refuses or the commands remark on", () => {
  const wires = FULL.flatMap((message) =>
    Array.from(mutationsOf(message), (each) => JSON.stringify([each])),
  );

  const faulty = wires.filter(
    (wire) =>
      decode(wire).some((each) => !each.ok || each.hasLowNumber) ||
      new FieldCheck().add(wire).length > 0,
  );

  expect(faulty.length).toBeGreaterThan(1_000);
  expect(faulty.filter((wire) => schemaErrors(JSON.parse(wire)).length === 0)).toEqual([]);
});

it("accepts the manual's examples, as the decoder and the commands do", () => {
  const wire = JSON.stringify(EXAMPLES);
  expect(EXAMPLES.length).toBeGreaterThanOrEqual(10);
  expect(schemaErrors(EXAMPLES)).toEqual([]);
  expect(decode(wire).filter(({ ok }) => !ok)).toEqual([]);
  expect(new FieldCheck().add(wire)).toEqual([]);
});

it("has types that compile those examples in another project, but no misspelt field", async () => {
  const sourceOf = (frame: unknown): string =>
    `import type { Frame } from "raftglass";\nexport const frame: Frame = ${JSON.stringify(frame)};`;
  const misspelt = { type: "state", data: { nodes: [{ uuid: "a", raft: { currentTerm: 1 } }] } };

  const cwd = await folderOf({
    "good.mts": sourceOf([...EXAMPLES, ...FULL]),
    "bad.mts": sourceOf(misspelt),
  });
  for (const path of ["package.json", "clients/export-api"]) {
    cpSync(path, join(cwd, "node_modules/raftglass", path), { recursive: true });
  }

  const words = "--noEmit --strict --module nodenext --lib es2023 good.mts bad.mts".split(" ");
  const compiler = resolve("node_modules/typescript/bin/tsc");
  const { stdout } = spawnSync(process.execPath, [compiler, ...words], { cwd, encoding: "utf8" });
  expect(stdout.trim()).toMatch(/^bad\.mts.*currentTerm.*$/);
  expect(schemaErrors(misspelt)).not.toEqual([]);
});
