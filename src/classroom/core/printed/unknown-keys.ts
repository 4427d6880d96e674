/** Handles a test's line that has further keys, which may as well be a line of some logger. */
import { type JsonObject, displayText, isObject, parseJson } from "#viewer/core/base/index.ts";
import { ownField } from "#viewer/core/protocol/index.ts";
import { EXTRA_FIELDS, markIn } from "./test-marks.ts";

const MARK_KEYS = ["failed", "test", "step", "start", "stop", "network", "passed", "members"];
const HAS_MARK_KEY = new RegExp(`"(?:${MARK_KEYS.join("|")})"\\s*:`);
/** The keys that make a line ordinary log output, a node's report or a message. */
const OTHER_LINES_KEYS = ["level", "msg", "role", "kind"];

function parseMark(line: string): JsonObject | undefined {
  const json = HAS_MARK_KEY.test(line) ? parseJson(line.slice(line.indexOf("{"))) : undefined;
  return isObject(json) ? json : undefined;
}

/** The line without its unknown keys, if it says why a test has failed. Otherwise the line itself. */
export function withPlainFailure(line: string): string {
  const json = line.includes('"failed"') ? parseMark(line) : undefined;
  if (json === undefined) return line;

  const { failed, ts, time, from, to } = json;
  const isOther =
    OTHER_LINES_KEYS.some((key) => Object.hasOwn(json, key)) ||
    (from !== undefined && to !== undefined);
  return typeof failed === "string" && failed !== "" && !isOther
    ? JSON.stringify({ failed, ts, time })
    : line;
}

/** Says which key made a line be skipped, if it would be a test's line without its unknown keys. */
export function whySkipped(line: string): string | undefined {
  const json = parseMark(line);
  const key = json && MARK_KEYS.find((each) => Object.hasOwn(json, each));
  if (json === undefined || key === undefined) return undefined;

  const known = { members: ownField(json, "members"), [key]: ownField(json, key) };
  const isOurs = key === "members" ? Array.isArray(known.members) : markIn(known) !== undefined;
  const unknown = Object.keys(json).find((each) => each !== key && !EXTRA_FIELDS.has(each));
  if (!isOurs || unknown === undefined) return undefined;

  return `A line with "${key}" was skipped, because it also has the key "${displayText(unknown, 40)}".`;
}
