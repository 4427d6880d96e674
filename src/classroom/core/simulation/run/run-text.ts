/**
 * Encodes a run as short text for the page's address, and decodes it.
 *
 * The run becomes `[version, changes to the default setup, actions, until]`, with each action as
 * `[time since the previous one, type, its fields …]`. The version stands for the rules. Captions
 * and their cover follow, which older releases ignore. In that JSON, characters that are not
 * allowed in an address are swapped with characters that are, and the rest is percent-encoded.
 */
import { type Result, fail, isObject, ok } from "#viewer/core/base/index.ts";
import { RAFT_RULES, type RaftVariant } from "../../raft/index.ts";
import { type Microseconds, seconds } from "../inputs/time.ts";
import { NO_COVER, readCaptions, readCover, writeCaption, writeCover } from "./captions.ts";
import { ACTION_FIELDS, checkAction, isActionType } from "../inputs/action.ts";
import type { Run, TimedAction } from "./run.ts";
import { PACES, PACE_NAMES, type SimulationSetup, checkSetup, setupOf } from "../inputs/setup.ts";

/** The most characters in a run's text. Browsers accept addresses of this length. */
export const RUN_TEXT_LIMIT = 65_536;

/** Encoded runs end with `*`, but the page's links have an "e" in its place. */
const LIST_END = /e$/;

const JSON_SIGNS = `"{}[]`;
const SAFE_SIGNS = "'()!*";

export function encodeRun(run: Run): string {
  const swapped = swap(JSON.stringify(writeRun(run)));
  return swapped.replace(/[^\w\-.~!*'(),:]/gu, (sign) => encodeURIComponent(sign));
}

/** Returns the run, or a sentence about what is wrong. The text can come from anybody. */
export function decodeRun(text: string): Result<Run, string> {
  if (text.length > RUN_TEXT_LIMIT) {
    return fail(`A run has at most ${RUN_TEXT_LIMIT} characters, but this has ${text.length}.`);
  }

  let json: unknown;
  try {
    json = JSON.parse(swap(decodeURIComponent(text.replace(LIST_END, "*"))));
  } catch {
    return fail("This is not the text of a run: it is damaged, or was cut off.");
  }

  return readRun(json);
}

/** Marks a run's text so that it opens in the student's view. Only runs with captions change. */
export function runTextForStudents(text: string): string {
  const run = decodeRun(text);
  if (!run.ok || run.value.captions === undefined) return text;
  const { cover = NO_COVER } = run.value;
  return cover.isForStudents
    ? text
    : encodeRun({ ...run.value, cover: { ...cover, isForStudents: true } });
}

/** Swaps each character of JSON_SIGNS with the one at the same position in SAFE_SIGNS. */
function swap(text: string): string {
  return text.replace(/["{}[\]'()!*]/g, (sign) => {
    const place = JSON_SIGNS.indexOf(sign);
    return place === -1 ? JSON_SIGNS.charAt(SAFE_SIGNS.indexOf(sign)) : SAFE_SIGNS.charAt(place);
  });
}

/**
 * The link version of each variant of Raft. A link must always replay the same way, so any change
 * of the rules needs a new version.
 */
const VERSIONS = { etcd: 1, hybrid: 2, paper: 3 } as const satisfies Record<RaftVariant, number>;
export const ACTIONS_LIMIT = 5_000;
/** A replay lasts at most a day. */
export const MAX_RUN_TIME: Microseconds = seconds(86_400);

function writeRun({ setup, actions, until, captions = [], cover }: Run): unknown {
  let before = 0;
  const short = actions.map(({ at, step, action }) => {
    const time = step === undefined ? at - before : [at - before, step];
    before = at;
    const values: Readonly<Record<string, unknown>> = { ...action };
    return [time, action.type, ...Object.keys(ACTION_FIELDS[action.type]).map((n) => values[n])];
  });

  const parts = [VERSIONS[setup.rules], shortSetup(setup), short, until];
  const written = captions.filter(({ at }) => at <= until).map(writeCaption);
  return written.length === 0 ? parts : [...parts, written, ...writeCover(cover)];
}

function readRun(json: unknown): Result<Run, string> {
  if (!Array.isArray(json)) return fail("A run must be a list of four.");
  const [version, options, actions, until, written = []] = json as readonly unknown[];
  const rules = RAFT_RULES.find((known) => VERSIONS[known] === version);
  if (rules === undefined) return fail("This run was written by another version of Raftglass.");
  if (!isObject(options)) return fail("The setup of the run is missing.");

  const setup = checkSetup(longSetup({ ...options, rules }));
  if (!setup.ok) return setup;
  if (!isTime(until)) return fail("The run must end within a day of its beginning.");

  if (!Array.isArray(actions) || actions.length > ACTIONS_LIMIT) {
    return fail(`The actions of a run must be a list of at most ${ACTIONS_LIMIT}.`);
  }

  const read = readActions(actions);
  if (!read.ok) return read;

  const captions = readCaptions(written, until);
  if (!captions.ok) return captions;

  const run = { setup: setup.value, actions: read.value, until };
  if (captions.value.length === 0) return ok(run);

  const cover = readCover(json.slice(5));
  if (!cover.ok) return cover;

  return ok({ ...run, captions: captions.value, ...(cover.value && { cover: cover.value }) });
}

function readActions(short: readonly unknown[]): Result<readonly TimedAction[], string> {
  const actions: TimedAction[] = [];
  let now = 0;
  for (const [index, item] of short.entries()) {
    if (!Array.isArray(item)) return fail(`Action ${index + 1} must be a list.`);
    const [time, type, ...values] = item as readonly unknown[];
    const [wait, step] = Array.isArray(time) ? (time as readonly unknown[]) : [time];
    if (!isTime(wait) || !isTime(now + wait) || !(step === undefined || isCount(step))) {
      return fail(`Action ${index + 1} has no time within a day.`);
    }

    const names = isActionType(type) ? Object.keys(ACTION_FIELDS[type]) : [];
    const fields = names.map((name, place) => [name, values[place]] as const);
    const action = checkAction({ type, ...Object.fromEntries(fields) });
    if (!action.ok) return fail(`Action ${index + 1}: ${action.error}`);

    now += wait;
    actions.push({ at: now, ...(step !== undefined && { step }), action: action.value });
  }

  return ok(actions);
}

/** Only the differences from the defaults; a predefined pace is stored by name. */
function shortSetup(setup: SimulationSetup): Readonly<Record<string, unknown>> {
  const name = PACE_NAMES.find((known) => same(PACES[known], setup.pace));
  const usual: Readonly<Record<string, unknown>> = {
    ...setupOf({ pace: setup.pace, rules: setup.rules }),
  };
  const others = Object.entries(setup).filter(([key, value]) => !same(usual[key], value));
  return { pace: name ?? setup.pace, ...Object.fromEntries(others) };
}

/** Fills in the defaults. `checkSetup` still has to validate the result. */
function longSetup(options: Readonly<Record<string, unknown>>): unknown {
  const { pace } = options;
  const isKnown = PACE_NAMES.some((name) => name === pace);
  if (!isKnown && !isObject(pace)) return { ...options, pace: undefined };
  return setupOf(options);
}

function same(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function isCount(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}

function isTime(value: unknown): value is number {
  return isCount(value) && value <= MAX_RUN_TIME;
}
