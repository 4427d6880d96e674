/** What must hold for the answer to any logs, on seeded samples of the corpus. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { history } from "#server/commands/history.ts";
import { shortOrLong } from "../support/core/long.ts";
import { type Files, type Said, ask, differences, lasts } from "./answers.ts";
import { contradictions } from "./contradictions.ts";
import { discordsIn } from "./discords.ts";
import { type Input, cases, timelineCuts } from "./corpus.ts";
import { disagreements } from "./judge-counts.ts";

// Archives and exports have no plain lines to alter.
const inputs = [...cases(), ...timelineCuts()].filter(
  ({ name, isHeldBack }) => !isHeldBack && !name.startsWith("reading/"),
);
const named = (pattern: RegExp) => inputs.filter(({ name }) => pattern.test(name));

const UNRELATED = Object.entries({
  "pods.yaml": "kind: Pod\nmetadata:\n  name: etcd-9\n  annotations:\n    raft: leader election\n",
  "images.json": '{\n  "items": [\n    { "image": "example.test/etcd-raft:3" }\n  ]\n}\n',
  "web/access.log": '192.0.2.7 - - [10/Mar/2031:09:00:00 +0000] "GET /leader HTTP/1.1" 500 12\n',
  "shop.log": "2031-03-10T09:00:00Z [ERROR] cart: dial tcp 192.0.2.8:5432: connection refused\n",
  "notes/README.md": "# Support bundle\n\nCollected after the outage.\n",
});

/** Tries seeded inputs, each with a seeded change, and lists the faults of all of them. */
async function faultsOf<Change>(
  [pool, share]: readonly [readonly Input[], number],
  changes: fc.Arbitrary<Change>,
  check: (files: Files, change: Change) => Promise<Iterable<string>>,
): Promise<readonly string[]> {
  const size = shortOrLong(Math.min(share, pool.length), pool.length);
  const [some] = await fc.sample(fc.subarray([...pool], { minLength: size, maxLength: size }), {
    numRuns: 1,
  });
  const sampled = await fc.sample(fc.noBias(changes), { numRuns: size });
  const faults: string[] = [];
  for (const [index, change] of sampled.entries()) {
    const { name, files } = some![index]!;
    const [fault] = await check(files(), change);
    if (fault !== undefined) faults.push(`${name} with ${JSON.stringify(change)}: ${fault}`);
  }
  return faults;
}

const saidOf = async (files: Files): Promise<Said> => (await ask(history, files)).said;

function withLines(files: Files, change: (lines: string[]) => readonly string[]): Files {
  return Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      path,
      typeof text === "string" ? `${change(text.trimEnd().split("\n")).join("\n")}\n` : text,
    ]),
  );
}

/** Line numbers move, and files that are left out are counted. */
async function meaningOf(files: Files): Promise<unknown> {
  const json = JSON.stringify(await saidOf(files), (key, value: unknown) =>
    ["line", "skipped", "unusedFiles"].includes(key) ? undefined : value,
  );
  return JSON.parse(json.replaceAll(/(?<=\.(?:log|txt):|\b[Ll]ines? )\d[\d,]*/g, "N"));
}

test.each([
  ["pastes", named(/^pastes|\/tail$/), 60],
  ["whole logs", named(/^inference|^outages|\/all$/), 8],
])("blank lines change nothing in %s", async (_, ...sample) => {
  const gaps = fc.record({
    every: fc.integer({ min: 1, max: 3 }),
    blanks: fc.constantFrom(1, 7, 120),
  });

  const faults = await faultsOf(sample, gaps, async (files, { every, blanks }) => {
    const spaced = withLines(files, (lines) =>
      lines.map((line, index) => (index % every === 0 ? line + "\n".repeat(blanks) : line)),
    );
    return differences(await meaningOf(files), await meaningOf(spaced));
  });

  expect(faults).toEqual([]);
});

test("unrelated files change nothing", async () => {
  const others = fc.subarray(
    UNRELATED.map(([path]) => path),
    { minLength: 1 },
  );

  const faults = await faultsOf(
    [named(/^inference|^outages|\/tails$/), 15],
    others,
    async (files, paths) => {
      const added = Object.fromEntries(UNRELATED.filter(([path]) => paths.includes(path)));
      return differences(await meaningOf(files), await meaningOf({ ...files, ...added }));
    },
  );

  expect(faults).toEqual([]);
});

test("fewer lines may say less, but never the opposite", async () => {
  const lengths = fc.constantFrom(5, 15, 40);
  const faults = await faultsOf([named(/^outages|\/all$/), 30], lengths, async (files, length) => {
    const whole = await saidOf(files);
    const tails = Object.entries(withLines(files, (lines) => lines.slice(-length)));
    const found: string[] = [];
    for (const some of [tails, ...tails.map((one) => [one])]) {
      for (const fault of contradictions(await saidOf(Object.fromEntries(some)), whole)) {
        found.push(`${some.map(([path]) => path).join()}: ${fault}`);
      }
    }
    return found;
  });

  expect(faults).toEqual([]);
});

const ORDINARY = "compact tree index";

/** A line that says nothing about Raft, some time after that instant. */
function ordinaryLine(at: string, laterMs: number): string {
  const ts = new Date(Date.parse(at) + laterMs).toISOString();
  return JSON.stringify({ level: "info", ts, msg: ORDINARY, revision: 2 });
}

test.each([
  ["a cut-off member", named(/leaderless-member/), 1],
  ["any trouble", named(/^inference|^outages|\/(?:all|tails)$/), 12],
])("an ordinary line can't turn %s into health", async (_, ...sample) => {
  // A longer silence is evidence under rule 1.
  const faults = await faultsOf(sample, fc.nat(1_000), async (given, laterMs) => {
    const files = withLines(given, (lines) => lines.filter((line) => !line.includes(ORDINARY)));
    const { status, problems } = await saidOf(files);
    const isBad = problems.some(lasts) || !["healthy", "unknown"].includes(status.state);
    if (!isBad || status.at === undefined) return [];

    // Slowness ends by not being logged again, so any later time may be the end of it.
    const fades = problems.some((each) => lasts(each) && each.kind.startsWith("slow-"));
    const line = ordinaryLine(status.at, fades ? 0 : laterMs);
    const found: string[] = [];
    for (const [path, text] of Object.entries(files)) {
      const longer = withLines({ [path]: text }, (lines) => [...lines, line]);
      const after = await saidOf({ ...files, ...longer });
      if (after.status.state === "healthy") found.push(`${path}: was "${status.sentence}"`);
    }

    return found;
  });

  expect(faults).toEqual([]);
});

test("the counts within one answer agree, wherever its logs end", async () => {
  const pool = named(/^outages.*(?:quorum|majority)|^inference.*(?:outage|elections)/);
  const faults = await faultsOf([pool, 12], fc.nat(12), async (files, dropped) => {
    const shorter = withLines(files, (lines) => lines.slice(0, lines.length - dropped));
    return disagreements(await ask(history, shorter));
  });
  expect(faults).toEqual([]);
});

test("headline, members, leaders and counts agree, whichever lines are given", async () => {
  const percent = fc.nat(100);
  const part = fc.record({
    isGiven: fc.boolean(),
    from: fc.oneof(fc.constant(0), percent),
    to: fc.oneof(fc.constant(100), percent),
  });

  const parts = fc.array(part, { minLength: 3, maxLength: 3 });
  const faults = await faultsOf([inputs, 150], parts, (files, cuts) => {
    const all = Object.entries(files).map((file, index) => ({ file, ...cuts[index % 3]! }));
    const given = all.some(({ isGiven }) => isGiven) ? all.filter(({ isGiven }) => isGiven) : all;

    const cut = given.flatMap(({ file, from, to }) =>
      Object.entries(
        withLines(Object.fromEntries([file]), (lines) =>
          lines.slice(
            Math.floor((lines.length * Math.min(from, to)) / 100),
            Math.ceil((lines.length * Math.max(from, to)) / 100),
          ),
        ),
      ),
    );

    return discordsIn(Object.fromEntries(cut));
  });

  expect(faults).toEqual([]);
});

test("no term goes back in sound logs, however they are cut and joined", async () => {
  const cuts = fc.record({
    at: fc.nat(100),
    form: fc.constantFrom("rotated", "swapped", "newest first", "gap"),
  });

  const faults = await faultsOf(
    [named(/^timelines.*\/[79]\/all$/), 12],
    cuts,
    async (files, cut) => {
      const parts = (lines: string[]) => {
        const place = Math.floor((lines.length * cut.at) / 100);
        return [lines.slice(0, place), lines.slice(place)] as const;
      };
      const older = Object.entries(withLines(files, (lines) => parts(lines)[0]));

      const altered = {
        rotated: {
          ...withLines(files, (lines) => parts(lines)[1]),
          ...Object.fromEntries(older.map(([path, text]) => [`${path}.1`, text])),
        },
        swapped: withLines(files, (lines) => parts(lines).toReversed().flat()),
        "newest first": withLines(files, (lines) => lines.toReversed()),
        gap: withLines(files, (lines) => lines.toSpliced(parts(lines)[0].length, lines.length / 4)),
      };

      const { problems } = await saidOf(altered[cut.form]);
      return problems.map(({ sentence }) => sentence).filter((text) => /went back from/.test(text));
    },
  );

  expect(faults).toEqual([]);
});
