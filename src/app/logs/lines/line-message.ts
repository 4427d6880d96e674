/** A log line in short: its message, and the values beside it, without time, level and module. */
import { displayText } from "../../../core/base/index.ts";
import { type LogHistory, unwrap } from "../../../core/logs/index.ts";

const LENGTH = 400;
/** Any year will do: the time is not wanted. */
const YEAR = 2000;
/** What every line has, and what carriers add. */
const COMMON =
  /^(?:[A-Z_@].*|level|ts|time|timestamp|msg|message|log|stream|logger|caller|stacktrace)$/;
/** Ids and addresses; a shorter word may mean something else. */
const ID = /[\da-f]{8,16}|[\w.-]+:\d+/g;

/** Members have their names in place of their ids. */
export function lineMessage(text: string, { members }: LogHistory): string {
  const { message, fields } = unwrap(text, YEAR);
  const values = Object.entries(fields)
    .filter(([key, value]) => !COMMON.test(key) && typeof value !== "object")
    .map(([key, value]) => `${key}=${String(value)}`);
  const short = displayText([message || text, ...values].join(" "), LENGTH);
  return short.replaceAll(ID, (id) => members.find(({ names }) => names.includes(id))?.name ?? id);
}
