/** Opens the samples in tests/fixtures/released/0.1.0-c. No sentence or inferred time is compared. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { inflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { KINDS } from "#workbench/core/problems/index.ts";
import { runCommand } from "#tests/support/server/run-command.ts";
import { visibleNamesIn } from "#tests/support/server/visible-names.ts";

const FOLDER = fileURLToPath(new URL("../../tests/fixtures/released/0.1.0-c/", import.meta.url));
const released = (name: string): string => readFileSync(join(FOLDER, name), "utf8");
const having = (...items: object[]): unknown =>
  expect.arrayContaining(items.map((item): unknown => expect.objectContaining(item)));
const documentsIn = (text: string): unknown[] =>
  text
    .trim()
    .split("\n")
    .map((line): unknown =>
      JSON.parse(line, (key, value: unknown) => (key === "reason" ? typeof value : value)),
    );

async function printed(command: string, expectedCode = 0, input = ""): Promise<unknown[]> {
  const words = command.split(" ").map((word) => word.replace("./", () => FOLDER));
  const { code, out } = await runCommand([...words, "--json"], { input: Readable.from([input]) });
  expect(code).toBe(expectedCode);
  return documentsIn(out);
}

test.each(["./logs-disk-full", "./export.csv", "./logs.tar.zst.xz", "./with-problems.ndjson", "-"])(
  "%s shows the full disk",
  async (file) => {
    const link = released("link-with-problems.txt").replace(/^.*#recording=/, "");
    const input = inflateRawSync(Buffer.from(link, "base64url")).toString("utf8");

    expect(await printed(`history ${file}`, 0, input)).toMatchObject([
      {
        status: { state: "degraded", leaders: ["m1"] },
        leaders: [
          { name: "m0", term: 2 },
          { name: "m1", term: 3 },
        ],
        problems: having({ kind: "disk-full", members: ["m0"] }),
      },
    ]);
  },
);

test("an exporter's own problem is shown, and a withdrawn one is not", async () => {
  const [answer] = await printed("history ./exporter-problems.ndjson");
  expect(answer).toMatchObject({
    status: { state: "no-writes", leaders: ["a"], sinceMs: 1_000, atMs: 2_000 },
    problems: having({ kind: "fan-broken", members: ["c"], fromMs: 1_000 }),
  });
  expect(answer).not.toMatchObject({ problems: having({ kind: "disk-full" }) });
});

test("streams have the same leaders", async () => {
  const answers = await printed("history ./logs-of-streams ./notes.txt ./unsupported.log.bz2");
  const groups = having({ name: "a > S0", leader: "n0" }, { name: "a > S5", state: "no-leader" });
  expect(answers).toMatchObject([{ allGroups: { groups } }]);
});

test("printed tests pass and fail as they did", async () => {
  const reports = await printed("check ./printed-tests.ndjson", 4);
  expect(reports).toMatchObject([
    {
      tests: [
        { name: "TestGood", passed: true },
        { name: "TestBad", passed: false },
      ],
      findings: having({ kind: "different-commands", level: "wrong", test: "TestBad" }),
    },
  ]);
});

test.each(visibleNamesIn(join(FOLDER, "clients")))("clients/%s has a passed test", async (file) => {
  expect(await printed(`check ./clients/${file}`)).toMatchObject([
    { refusals: 0, leaders: 1, tests: [{ passed: true }] },
  ]);
});

test("a class gets the same marks", { tags: "long" }, async () => {
  expect(await printed("sim --judge ./hand-in.csv", 4)).toMatchObject(
    documentsIn(released("json-judge.ndjson")),
  );
  expect(await printed("sim --judge ./links-solved.txt")).toHaveLength(12);
});

test("each kind of problem that its recordings may hold is known", () => {
  const { problems } = JSON.parse(released("words.json")) as { readonly problems: string[] };
  expect(Object.keys(KINDS)).toEqual(expect.arrayContaining(problems));
});
