/** Random tables in the forms that people paste, with titles and empty rows, read back the same. */
import { describe, expect, test } from "vitest";
import { RandomGenerator } from "../world/random-generator.ts";
import { readLogTable, writeLogTable } from "./log-table.ts";

interface Form {
  readonly row: (name: string, cells: readonly string[]) => string;
  /** It pads short rows, titles too, with empty cells. */
  readonly hasCells?: boolean;
  readonly rules?: readonly string[];
}

const separated = (by: string): Form => ({
  row: (name, cells) => [name, ...cells].join(by),
  hasCells: true,
});
const FORMS: readonly Form[] = [
  { row: (name, cells) => `${name}: ${cells.join(" ")}` },
  { row: (name, cells) => `${name} = [${cells.join(", ")}]` },
  { row: (name, cells) => `${name}  ${cells.join(" ") || "-"}` },
  separated(","),
  separated(";"),
  separated("\t"),
  { row: (name, cells) => `"${[name, ...cells].join('","')}"`, hasCells: true },
  {
    row: (name, cells) => `| ${[name, ...cells].join(" | ")} |`,
    hasCells: true,
    rules: ["|---|---|", "|-|-|", "| - | - |", "|:-:|:-:|", "|:-|-:|"],
  },
];
const NAMINGS: readonly ((server: number) => string)[] = [
  (server) => `S${server + 1}`,
  (server) => `Server ${server + 1}`,
  (server) => `Knoten ${server + 1}`,
  (server) => `node-${server}`,
  (server) => "abcdefg".charAt(server),
];
const TITLES = [
  "Figure 7",
  "Figure 8 (c)",
  "Exercise 3.2",
  "# Problem 1",
  "# Exported: 2016-08-26",
  "Question 4:",
  "Question 2 (10 points)",
  "Quiz 3 / 10",
  "Aufgabe 2:",
  "Logs after the crash",
  "Who can win the next election?",
  "Table 2: the logs in term 8",
  "Exported on 2024-05-01",
];

function pick<T>(random: RandomGenerator, choices: readonly T[]): T {
  const choice = random.oneOf(choices);
  if (choice === undefined) throw new Error("There is nothing to pick from.");
  return choice;
}

/** Parts of one leader's log, some with an entry of a term of their own. The first has it all. */
function randomLogs(random: RandomGenerator): readonly (readonly number[])[] {
  const whole = Array.from({ length: random.between(1, 6) }, () => random.between(1, 4));
  whole.sort((a, b) => a - b);
  return Array.from({ length: random.between(2, 7) }, (_, server) => {
    const shared = server === 0 ? whole : whole.slice(0, random.between(0, whole.length));
    return random.happens(200) ? [...shared, 5 + server] : shared;
  });
}

test.each([1, 2, 3])("random tables of seed %i read back, and skipped lines are told", (seed) => {
  const random = new RandomGenerator(seed);
  for (let round = 0; round < 200; round += 1) {
    const logs = randomLogs(random);
    const naming = pick(random, NAMINGS);
    const names = logs.map((_, server) => naming(server));
    const form = pick(random, FORMS);
    const width = Math.max(...logs.map((log) => log.length));

    const row = (name: string, terms: readonly number[]): string => {
      const length = form.hasCells ? width : terms.length;
      const cells = Array.from({ length }, (_, at) => String(terms[at] ?? ""));
      return form.row(name, cells);
    };

    const titles = (most: number): string[] =>
      Array.from({ length: random.between(0, most) }, () => {
        const title = pick(random, TITLES);
        return form.hasCells && !form.rules ? row(title, []) : title;
      });

    const above = [...new Set(titles(2))];
    const lines = [...above];
    if (form.rules || random.happens(500)) {
      const indexes = Array.from({ length: width }, (_, at) => at + 1);
      lines.push(row("index", indexes));
    }

    if (form.rules) lines.push(pick(random, form.rules));
    for (const [server, log] of logs.entries()) {
      lines.push(row(naming(server), log));
      if (random.happens(150)) lines.push(form.hasCells ? row("", []) : "");
    }

    const text = lines.join(pick(random, ["\n", "\r\n"]));
    const table = readLogTable(text);
    expect({ text, table }).toMatchObject({ text, table: { value: { names, logs } } });
    if (table.ok && above.length > 0) expect(table.value.note).toMatch(/^Lines? 1\b.* skipped/);
  }
});

type Cells = readonly (readonly string[])[];

const joined = (rows: Cells, by: string): string[] => rows.map((cells) => cells.join(by));
const csv = (cell: string): string => (cell.includes(",") ? `"${cell}"` : cell);
const GRIDS: Record<string, (rows: Cells) => readonly string[]> = {
  "a spreadsheet": (rows) => joined(rows, "\t"),
  CSV: (rows) => rows.map((cells) => cells.map(csv).join(",")),
  "CSV with semicolons": (rows) => joined(rows, ";"),
  Markdown: (rows) =>
    joined(rows, " | ")
      .map((row) => `| ${row} |`)
      .toSpliced(1, 0, "|---|---|"),
  "aligned text": (rows) =>
    rows.map((cells) =>
      cells
        .map((cell) => cell.padEnd(24))
        .join("")
        .trimEnd(),
    ),
};
interface Cluster {
  readonly names: readonly string[];
  readonly logs: ReturnType<typeof randomLogs>;
}

/** Random clusters, each with the text that `write` makes of it and what is read from that. */
function readBack(write: (cluster: Cluster, random: RandomGenerator) => readonly string[]) {
  const random = new RandomGenerator(4);
  return Array.from({ length: 60 }, () => {
    const logs = randomLogs(random);
    const prefix = pick(random, ["S", "Server ", "node-"]);
    const cluster = { names: logs.map((_, server) => `${prefix}${server + 1}`), logs };
    const titles = random.happens(300) ? [pick(random, TITLES)] : [];
    const text = [...titles, ...write(cluster, random)].join("\n");
    return { text, cluster, table: readLogTable(text) };
  });
}

function misread(rounds: ReturnType<typeof readBack>): readonly string[] {
  return rounds.flatMap(({ text, cluster, table }) => {
    const read = table.ok ? writeLogTable(table.value) : table.error;
    return read === writeLogTable(cluster) ? [] : [`${text}\ngives\n${read}`];
  });
}

/** For each index, that index and each server's term there. */
function entriesOf({ logs }: Cluster): Cells {
  const length = Math.max(...logs.map((log) => log.length));
  return Array.from({ length }, (_, at) =>
    [at + 1, ...logs.map((log) => log[at] ?? "")].map(String),
  );
}

function serverColumns(cluster: Cluster, random: RandomGenerator): Cells {
  const rows = [
    [pick(random, ["index", "Log index", "#", ""]), ...cluster.names],
    ...entriesOf(cluster),
  ];
  return random.happens(400) ? rows.map((cells) => cells.slice(1)) : rows;
}

function serverRows(cluster: Cluster, random: RandomGenerator): Cells {
  const columns = [
    [pick(random, ["index", "Server", ""]), ...cluster.names],
    ...entriesOf(cluster),
  ];
  return ["", ...cluster.names].map((_, row) => columns.map((cells) => cells[row] ?? ""));
}

function wholeLogs({ names, logs }: Cluster, random: RandomGenerator): Cells {
  const by = pick(random, [" ", ",", ", "]);
  return [["Server", "Log"], ...logs.map((log, at) => [names[at] ?? "", log.join(by) || "-"])];
}

describe.each([
  ["a column for each server", serverColumns],
  ["a row for each server", serverRows],
  ["each log in one cell", wholeLogs],
])("random tables with %s", (_, cellsOf) => {
  test.each(Object.entries(GRIDS))("read back from %s", (_, write) => {
    expect(misread(readBack((cluster, random) => write(cellsOf(cluster, random))))).toEqual([]);
  });
});

const AFTER_NAME = [
  " ",
  ": ",
  ":",
  " - ",
  "- ",
  " – ",
  " — ",
  " -> ",
  "->",
  " → ",
  " => ",
  "=",
  " = ",
];
const LISTS: readonly ((terms: readonly number[]) => string)[] = [
  (terms) => terms.join(" ") || "-",
  (terms) => terms.join(",") || "-",
  (terms) => terms.join(", ") || "-",
  (terms) => `[${terms.join(", ")}]`,
  (terms) => `[${terms.join(" ")}]`,
  (terms) => `(${terms.join(", ")})`,
  (terms) => `{${terms.join(",")}}`,
  (terms) => `[${terms.join("][")}]`,
];
const TYPED_NAMINGS: typeof NAMINGS = [
  ...NAMINGS,
  (server) => ["Ann", "Bob", "Cem", "Dia", "Eli", "Fay", "Gus"][server] ?? "",
  (server) => (server === 0 ? "leader" : `follower (${"abcdefg".charAt(server)})`),
];

test.each(AFTER_NAME)("a name and its terms are read with %j between them", (sign) => {
  const random = new RandomGenerator(5);
  const rounds = LISTS.flatMap((list) =>
    TYPED_NAMINGS.flatMap((naming) =>
      [1, 2, 3].map(() => {
        const logs = randomLogs(random);
        const names = logs.map((_, server) => naming(server));
        const text = logs.map((log, at) => `${names[at]}${sign}${list(log)}`).join("\n");
        return { text, cluster: { names, logs }, table: readLogTable(text) };
      }),
    ),
  );
  expect(misread(rounds)).toEqual([]);
});

test.each([" -> ", "->", " → ", " => ", " - ", "-", " – "])(
  "terms are read with %j between them",
  (by) => {
    const random = new RandomGenerator(6);
    const rounds = [": ", ":", " ", " = ", " -> ", " - "].flatMap((sign) =>
      TYPED_NAMINGS.flatMap((naming) =>
        [1, 2, 3, 4].map(() => {
          // Logs of two entries could be ranges.
          const logs = randomLogs(random).map((log) => (log.length > 0 ? [1, 1, ...log] : log));
          const names = logs.map((_, server) => naming(server));
          const text = logs
            .map((log, at) => `${names[at]}${sign}${log.join(by) || "-"}`)
            .join("\n");
          return { text, cluster: { names, logs }, table: readLogTable(text) };
        }),
      ),
    );
    expect(misread(rounds)).toEqual([]);
  },
);

test.each([": ", " ", " = ", ", ", "\t"])("commas and spaces may be mixed after %j", (sign) => {
  const random = new RandomGenerator(7);
  const mix = (log: readonly number[]): string =>
    log
      .map((term, at) => (at > 0 ? pick(random, [" ", " ", ", ", ",", " , "]) : "") + term)
      .join("");

  const rounds = TYPED_NAMINGS.flatMap((naming) =>
    Array.from({ length: 40 }, () => {
      // Logs that begin like this can't be pairs of index and term.
      const logs = randomLogs(random).map((log) => [1, 1, 1, 1, ...log]);
      const names = logs.map((_, server) => naming(server));
      const remark = (): string => (random.happens(200) ? " (slow)" : "");
      const text = logs.map((log, at) => `${names[at]}${sign}${mix(log)}${remark()}`).join("\n");
      return { text, cluster: { names, logs }, table: readLogTable(text) };
    }),
  );
  expect(misread(rounds)).toEqual([]);
});

const SLIPS: readonly ((name: string, terms: readonly number[]) => string)[] = [
  ...["/", ".", "+", "_"].map(
    (by) => (name: string, terms: readonly number[]) => name + terms.join(by),
  ),
  (name, terms) => `${name}${terms.join(" ")} x`,
  (name, terms) => `${name}${terms.join(", ")}, 1000`,
  (name, terms) => `${name}${terms.join(" ")} 7-9`,
  (name, terms) => `${name}${terms.join(" ")} - 9`,
  () => "Current term: 3",
];

test.each([": ", " "])("a refusal names the first bad line, with %j after the names", (sign) => {
  const random = new RandomGenerator(8);
  const wrong = Array.from({ length: 600 }, () => {
    const logs = randomLogs(random).map((log) => [1, 1, 1, 1, ...log]);
    const naming = pick(random, TYPED_NAMINGS);
    const first = random.below(logs.length);
    const habit = random.happens(500) ? pick(random, SLIPS.slice(0, -1)) : undefined;

    const rows = logs.map((log, at) => {
      const name = naming(at) + sign;
      const isBad = at === first || (at > first && (habit !== undefined || random.happens(400)));
      const slip = habit ?? pick(random, at === 0 ? SLIPS.slice(0, -1) : SLIPS);
      return isBad ? slip(name, log) : name + log.join(" ");
    });

    const titles = random.happens(300) ? [pick(random, TITLES)] : [];
    const text = [...titles, ...rows].join("\n");
    const table = readLogTable(text);
    const said = table.ok ? "accepted" : table.error;
    return new RegExp(`^Line ${titles.length + first + 1}\\b`).test(said) ? [] : `${text}\n${said}`;
  });
  expect(wrong.flat()).toEqual([]);
});
