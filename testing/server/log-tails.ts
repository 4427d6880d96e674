/** The last lines of logs, as people paste them, may say less than the whole, but nothing else. */
import { accountOfLogs, answerOf } from "../../src/core/answer/index.ts";
import { wholeHistoryOf } from "../../src/core/logs/index.ts";
import { type LogLines, readLines } from "./log-samples.ts";

/** Members notice the same event this far apart. */
const APART_MS = 6_000;
const TAILS = [5, 15, 40];

function told(logs: LogLines) {
  const read = readLines(logs);
  if (read.facts.length === 0) return undefined;
  const history = wholeHistoryOf(read);
  return { ...answerOf(accountOfLogs(history, read)), reigns: history.leaders };
}

type Told = NonNullable<ReturnType<typeof told>>;

const hasExactBeginning = (sentence: string): boolean =>
  /(?:since|from|stopped at) [\d -]*\d\d:\d\d:\d\d(?! or earlier)/.test(sentence);

function contradictions(part: Told, whole: Told): readonly string[] {
  const found: string[] = [];
  const { state, since = 0, sentence, at = 0 } = part.status;
  const endsAlike = (whole.status.at ?? 0) - at < 1_000;
  const fails = ({ status }: Told): boolean => status.state.startsWith("no-");
  if (endsAlike && state !== "unknown" && whole.status.state !== "unknown")
    if (
      fails(part) !== fails(whole) ||
      (state === "healthy" &&
        whole.problems.some(({ until, effect }) => !until && effect !== "risk"))
    )
      found.push(`state: ${sentence}`);
  const isLater = since > (whole.status.since ?? Infinity) + APART_MS;
  if (state === "no-leader" && fails(whole) && isLater && hasExactBeginning(sentence))
    found.push(`beginning: ${sentence}`);
  for (const { from, until = at } of part.reigns) {
    const same = whole.reigns.findLast((reign) => reign.from <= from + 500);
    const end = same?.end?.latest ?? Infinity;
    if (until > end + APART_MS)
      found.push(`reign: ${Math.round((until - end) / 1_000)} s too long`);
  }
  for (const { kind, from, sentence: said } of part.problems) {
    const same = whole.problems.filter(
      (each) => each.kind === kind && each.from <= from + APART_MS && from <= (each.until ?? at),
    );
    const isOlder = same.length > 0 && same.every((each) => each.from < from - APART_MS);
    if (isOlder && hasExactBeginning(said)) found.push(`beginning: ${said}`);
  }
  return found;
}

/** Of all files together, and of each alone. */
export function contradictionsOfTails(logs: LogLines): readonly string[] {
  const whole = told(logs);
  const files = Object.keys(logs);
  return TAILS.flatMap((length) =>
    [files, ...files.map((file) => [file])].flatMap((some) => {
      const tails = some.map((file) => [file, logs[file]?.slice(-length) ?? []] as const);
      const part = told(Object.fromEntries(tails));
      const found = whole && part ? contradictions(part, whole) : [];
      return found.map((each) => `${length} of ${some.length > 1 ? "all" : some[0]}: ${each}`);
    }),
  );
}
