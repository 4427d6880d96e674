/** What people paste: a few lines of several members, from one moment of their logs. */
import { type LogLines, readLines } from "./log-samples.ts";
import { entriesOf } from "./log-wrappers.ts";

/** The result draws 2 to 12 lines in a row, of those that say something. */
export function excerptsOf(logs: LogLines): (chance: () => number) => LogLines {
  const { facts, signs } = readLines(logs);
  const places = new Set([...facts, ...signs].map(({ file, line }) => `${file}:${line}`));

  const all = Object.entries(logs)
    .flatMap(([file, lines]) =>
      entriesOf(file, lines, false).filter(
        ({ text }, at) => places.has(`${file}:${at + 1}`) && /\d:\d\d:\d\d/.test(text),
      ),
    )
    .toSorted((a, b) => a.at - b.at);

  return (chance) => {
    const count = 2 + Math.floor(chance() ** 2 * 11);
    const from = Math.floor(chance() * Math.max(0, all.length - count));
    const excerpt: Record<string, string[]> = {};
    for (const { host, text } of all.slice(from, from + count)) {
      const file = `${host}.log`;
      excerpt[file] ??= [];
      excerpt[file].push(text);
    }
    return excerpt;
  };
}
