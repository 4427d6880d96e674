/** The inputs of the scoreboard, each with the judge of its answer. */
import { createHash } from "node:crypto";
import { readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import {
  type TimedLine,
  type TrueOutage,
  byFile,
  timeOf,
  trueOutages,
} from "../support/server/true-outages.ts";
import type { Answer, Files } from "./answers.ts";
import { type CaseTruth, judgeCase } from "./judge-case.ts";
import { type Cut, judgeTimeline } from "./judge-timeline.ts";
import type { Mark } from "./marks.ts";

export interface Input {
  readonly name: string;
  readonly files: () => Files;
  readonly judge: (answer: Answer) => Iterable<Mark>;
  readonly needsText?: boolean;
  /** It counts, but is not listed, so that no rule is fitted to it. */
  readonly isHeldBack?: boolean;
}

interface TimelineInput extends Input {
  readonly cut: Cut;
}

/** Its input is `lines`, a folder of `tests/fixtures/logs`, or else the folder of its own name. */
interface Case extends CaseTruth {
  readonly lines?: readonly string[];
  readonly sample?: string;
  /** Only the first so many lines of each file. */
  readonly lineCounts?: readonly number[];
  /** Each file is an input by itself. */
  readonly each?: boolean;
}

const CORPUS = fileURLToPath(new URL("corpus/", import.meta.url));
const SAMPLES = join(CORPUS, "../../fixtures/logs");
const CUTS = 9;
const TAIL = 25;
const OWN_NAME =
  /(?:"local-member-id":"|(?:Node at|route connections on) )([^\s"]+)|\b([\da-f]{12,16}) became [cflp]/;

/** A number that looks random, and is the same in every run. */
export function lotOf(name: string): number {
  return createHash("sha256").update(name).digest().readUInt32BE();
}

export function cases(): readonly Input[] {
  const pastes = readdirSync(join(CORPUS, "pastes")).map((file) => `pastes/${file}`);
  const sets = [...readdirSync(CORPUS), ...pastes].filter((file) => file.endsWith(".json"));
  return sets.toSorted().flatMap((set) => {
    const all = JSON.parse(readFileSync(join(CORPUS, set), "utf8")) as Record<string, Case>;
    return Object.entries(all).flatMap(([name, one]) =>
      inputsOf(set.replace(".json", `/${name}`), one),
    );
  });
}

function inputsOf(name: string, one: Case): readonly Input[] {
  const { lines, sample, lineCounts } = one;
  const judged = {
    judge: (answer: Answer) => judgeCase(one, answer),
    needsText: (one.says ?? one.never) !== undefined,
  };
  if (lines !== undefined) {
    return [{ ...judged, name, files: () => ({ "log.txt": textOf(lines) }) }];
  }

  const folder = sample === undefined ? join(CORPUS, name) : join(SAMPLES, sample);
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => !path.endsWith(".DS_Store") && statSync(join(folder, path)).isFile())
    .toSorted();

  const read = (path: string, index: number): readonly [string, Files[string]] => {
    const bytes = readFileSync(join(folder, path));
    if (!/\.(?:log|txt)(?:\.gz)?$/.test(path)) return [path, bytes];
    const text = (path.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
    return [plain(path), lineCounts ? textOf(text.split("\n", lineCounts[index])) : text];
  };

  return (one.each ? paths.map((path) => [path]) : [paths]).map((some) => ({
    ...judged,
    name: one.each ? `${name}/${some[0]}` : name,
    files: () => Object.fromEntries(some.map(read)),
  }));
}

export function timelineCuts(): readonly TimelineInput[] {
  return trueOutages(join(SAMPLES, "truths")).flatMap((outage) => Array.from(cutsOf(outage)));
}

function* cutsOf({ name, truth, lines: whole }: TrueOutage): Generator<TimelineInput> {
  const writers = new Map(
    Object.entries(truth.members).map(([member, { file }]) => [file, member]),
  );
  const aliases = new Map<string, string>();
  for (const { file, text } of whole) {
    const match = OWN_NAME.exec(text);
    if (match !== null) aliases.set(match[1] ?? match[2]!, writers.get(file)!);
  }

  const known = [truth.knownFrom, truth.awayKnownFrom].map((time) => timeOf(time, 0));
  const first = Math.max(whole.find(({ at }) => at > 0)!.at, ...known);
  const seen = new Set<string>();
  for (let cut = 1; cut <= CUTS; cut += 1) {
    const instant = Math.ceil(first + ((whole.at(-1)!.at - first) * cut) / CUTS);
    const all = whole.filter(({ at }) => at <= instant);
    const logs = [...writers.keys()].map((own) => all.filter(({ file }) => file === own));
    const one = logs[lotOf(`${name} ${cut}`) % logs.length]!;
    const tails = logs.flatMap((log) => log.slice(-TAIL)).toSorted((a, b) => a.at - b.at);
    for (const [form, lines] of Object.entries({ all, one, tail: one.slice(-TAIL), tails })) {
      // Quiet or short logs give the same lines more than once.
      const key = JSON.stringify([lines.length, lines[0], lines.at(-1)]);
      if (seen.has(key) || (lines.at(-1)?.at ?? 0) < first) continue;

      seen.add(key);
      yield {
        name: `timelines/${name}/${cut}/${form}`,
        cut: { truth, aliases, lines },
        files: () => filesOf(lines),
        judge: ({ said }) => judgeTimeline({ truth, aliases, lines }, said),
        isHeldBack: (lotOf(name) + cut) % 3 === 0,
      };
    }
  }
}

export function filesOf(lines: readonly TimedLine[]): Files {
  const logs = byFile(lines);
  const paths = Object.keys(logs).toSorted();
  return Object.fromEntries(paths.map((path) => [plain(path), textOf(logs[path]!)]));
}

const plain = (path: string): string => path.replace(/\.gz$/, "");
const textOf = (lines: readonly string[]): string => `${lines.join("\n")}\n`;
