/** Says in words when a change happened, as exactly as its source dates it. */
import type { When } from "./when.ts";

/** “at 09:14:52”, “since 09:14:52 or earlier”, “between …”; empty if it may be any time. */
export function whenText(
  word: "at" | "since" | "from" | "to",
  { earliest, latest }: When,
  time: (at: number) => string,
): string {
  if (latest === Infinity) {
    return earliest === -Infinity ? "" : `${word} ${time(earliest)} or later`;
  }
  if (earliest === -Infinity) return `${word} ${time(latest)} or earlier`;
  if (time(earliest) === time(latest)) return `${word} ${time(latest)}`;
  const between = `between ${time(earliest)} and ${time(latest)}`;
  return word === "at" ? between : `${word} some time ${between}`;
}
