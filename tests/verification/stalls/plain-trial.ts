/**
 * The law: a stall makes the page say nothing false of an exporter without `ts`. The truth is
 * the script's, and all that the whole app shows is read, also between the frames that have waited.
 */
import { randomFrom } from "#viewer/core/base/random.ts";
import { AlarmMonitor } from "#workbench/app/incidents/alarms/alarm-monitor.ts";
import { watchExporter } from "../../support/app/watched-exporter.ts";

/** In a `split`, the old leader goes on calling one follower. In a `handover`, nobody fails. */
const STORIES = ["crash", "split", "handover"] as const;

interface Script {
  readonly story: (typeof STORIES)[number];
  /** How the exporter lists a leader that has crashed. */
  readonly listed: "inactive" | "follower" | "leader";
  readonly hasTerms: boolean;
  readonly hasReplies: boolean;
  readonly beatMs: number;
  /** This and the stall's beginning count from the old leader's last heartbeat to all. */
  readonly winAt: number;
  readonly stall: { readonly from: number; readonly ms: number };
  /** How many frames are read after the stall before the timers fire and the page paints. */
  readonly readFirst: number;
  /** For `ms` after the stall, reading a frame takes `frameMs`, and the timers queue behind it. */
  readonly slowness?: { readonly ms: number; readonly frameMs: number };
}

interface Outcome {
  readonly mistakes: readonly string[];
  readonly cards: readonly string[];
}

type Line = readonly [at: number, type: string, data: object];

const NAMES = ["a", "b", "c", "d", "e"];
const WARM_MS = 12_000;
const AFTER_MS = 9_000;
const LOOK_MS = 250;
const LISTED_AFTER_MS = 600;
/** The time for which an outage may last without an alarm. */
const PATIENCE_MS = 4_000;
/** A page may call itself behind from this delay on, and must from twice as much. */
const BEHIND_MS = 5_000;
/** A frame that is read with less delay may pass for punctual. */
const PUNCTUAL_MS = 750;
const LENGTH = /No leader for (?:about )?([\d.]+)\s(ms|s)(?: (or longer|or less))?/g;

export function drawScript(seed: number): Script {
  const random = randomFrom(seed);
  const pick = <Each>(list: readonly Each[]): Each => list[Math.floor(random() * list.length)]!;
  const story = pick(["crash", "crash", ...STORIES] as const);
  const beatMs = pick([100, 250, 500, 1_000]);
  const winAt = story === "handover" ? 50 : Math.round(3 * beatMs + 700 + 3_000 * random());
  const ms = Math.round(1_000 + 3_900 * random());

  return {
    story,
    listed: pick(["inactive", "follower", "leader"] as const),
    hasTerms: random() < 0.3,
    hasReplies: random() < 0.7,
    beatMs,
    winAt,
    stall: { from: Math.round((winAt + ms) * random() - ms), ms },
    readFirst: pick([0, 1, 1, Infinity]),
  };
}

/** A stall of up to 9 s on a busy machine, which then takes seconds to read what has waited. */
export function drawSlowScript(seed: number): Script {
  const script = drawScript(seed);
  const random = randomFrom(-seed);
  const ms = Math.round(1_000 + 8_000 * random());

  return {
    ...script,
    stall: { from: Math.round((script.winAt + ms) * random() - ms), ms },
    slowness: { ms: Math.round(2_000 + 12_000 * random()), frameMs: Math.round(300 * random()) },
  };
}

/** When the page is quick again. */
function endOf({ stall, slowness }: Script): number {
  return stall.from + stall.ms + (slowness?.ms ?? 0);
}

function linesOf(script: Script): readonly Line[] {
  const { story, listed, hasTerms, hasReplies, beatMs, winAt } = script;
  const lines: Line[] = [];
  const event = (at: number, source: string, target: string, details: string): void =>
    void lines.push([at, "event", { source: `id-${source}`, target: `id-${target}`, details }]);
  const change = (at: number, name: string, state: string, term: number): void => {
    const node = { uuid: `id-${name}`, state, ...(hasTerms && { raft: { term } }) };
    lines.push([at, "nodechange", { action: "update", node }]);
  };
  const call = (at: number, caller: string, details: string, targets: string): void => {
    for (const target of targets) event(at, caller, target, details);
    if (hasReplies) for (const target of targets) event(at + 1, target, caller, `${details}-reply`);
  };

  const end = Math.max(winAt + 5_000, endOf(script)) + AFTER_MS;
  for (const name of NAMES) change(-WARM_MS, name, name === "a" ? "leader" : "follower", 1);
  for (let at = -WARM_MS; at <= 0; at += beatMs) call(at, "a", "heartbeat", "bcde");

  if (story === "split") {
    for (let at = beatMs; at < end; at += beatMs) call(at, "a", "heartbeat", "e");
  } else if (story === "handover") {
    change(winAt - 5, "a", "follower", 2);
  } else if (listed === "inactive" || (listed === "follower" && !hasTerms)) {
    change(LISTED_AFTER_MS, "a", listed, 1);
  }

  const voters = { crash: "cde", split: "cd", handover: "acde" }[story];
  change(winAt - 4, "b", "candidate", 2);
  call(winAt - 3, "b", "request-vote", voters);
  change(winAt, "b", "leader", 2);
  for (const name of hasTerms ? voters : "") change(winAt, name, "follower", 2);
  for (let at = winAt; at < end; at += beatMs) call(at, "b", "heartbeat", voters);
  return lines.toSorted(([a], [b]) => a - b);
}

/** Gets the script's time, and for how long the next frame has waited. */
type Look = (at: number, lateMs: number) => void;

/** Plays the script, and calls `look` whenever the page paints. */
function play(script: Script, page: ReturnType<typeof watchExporter>, look: Look): void {
  const { environment, send } = page;
  const zero = environment.time + WARM_MS;
  const { from, ms } = script.stall;
  let lookAt = from - LOOK_MS;
  let waiting: number | undefined;

  const paint = (readUntil = environment.time): void => {
    environment.fireDueBy(readUntil);
    // An animation frame begins by updating the store.
    page.session().showLive();
    look(environment.time - zero, environment.time - readUntil);
  };

  const passUntil = (at: number): void => {
    for (; lookAt <= at; lookAt += LOOK_MS) {
      if (zero + lookAt < environment.time) continue;
      environment.pass(zero + lookAt - environment.time);
      paint();
    }
    if (zero + at > environment.time) environment.pass(zero + at - environment.time);
  };

  for (const [at, type, data] of linesOf(script)) {
    if (at >= from && waiting === undefined) {
      passUntil(from);
      environment.time += ms;
      waiting = 0;
    }

    if (waiting !== undefined && waiting++ === script.readFirst) paint();
    if (waiting !== undefined && script.slowness && zero + at < environment.time) {
      environment.fireDueBy(zero + at);
      if (zero + lookAt <= environment.time) {
        paint(zero + at);
        lookAt = environment.time - zero + LOOK_MS;
      }
    } else {
      passUntil(at);
    }

    environment.time += 0.1;
    send(type, data);
    const isSlow = waiting !== undefined && environment.time < zero + endOf(script);
    if (isSlow) environment.time += script.slowness?.frameMs ?? 0;
  }
}

/** The lengths of outages in a text that can't be true, if one has lasted for `trueMs`. */
function findFalseLengths(
  text: string,
  trueMs: number,
  slackMs: number,
  excessMs: number,
): readonly string[] {
  return [...text.matchAll(LENGTH)].flatMap(([words, length = "", unit, bound]) => {
    const ms = Number(length) * (unit === "s" ? 1_000 : 1);
    const roundingMs = unit === "s" && !length.includes(".") ? 1_000 : 50;
    const isTooShort = bound !== "or longer" && ms + roundingMs + slackMs < trueMs;
    const isTooLong = bound !== "or less" && ms - excessMs > trueMs;
    return isTooShort || isTooLong ? `“${words}”` : [];
  });
}

export function plainTrial(script: Script): Outcome {
  const { story, winAt, beatMs, stall, slowness } = script;
  const page = watchExporter({
    states: NAMES.map((name) => (name === "a" ? "leader" : "follower")),
  });
  const monitor = new AlarmMonitor(page.app.store);
  monitor.changeSettings({ patienceMs: PATIENCE_MS });
  const mistakes = new Set<string>();
  let toldTwoLeadersAt = Infinity;
  let mostLateMs = slowness ? stall.ms : 0;

  play(script, page, (at, lateMs) => {
    monitor.check();
    mostLateMs = Math.max(mostLateMs, lateMs);
    const { pill, headline, sentence } = page.seen();
    const alarms = new Set(monitor.get().active.map(({ type }) => type));
    const text = [headline, sentence, ...page.cards().map(({ title }) => title)].join(" | ");
    const trueMs = story === "split" ? 0 : Math.min(at, winAt);

    // A leader may fail at any time until its next heartbeat. What is last known stops counting.
    const slackMs = headline.startsWith("Last known") ? Infinity : beatMs + LISTED_AFTER_MS;
    for (const words of findFalseLengths(text, trueMs, slackMs, slowness ? PUNCTUAL_MS : 100)) {
      mistakes.add(`${words} of “${text}”`);
    }
    if (/two leaders/i.test(text) || alarms.has("two-leaders")) {
      toldTwoLeadersAt = Math.min(toldTwoLeadersAt, at);
    }
    if (alarms.has("leaderless") && trueMs < PATIENCE_MS) mistakes.add("a slow election");
    const tellsGap = page.state().greyed || /No data|No connection/.test(text);
    if (tellsGap && mostLateMs + PUNCTUAL_MS < BEHIND_MS) mistakes.add("a gap");
    if (pill === "Live" && lateMs >= 2 * BEHIND_MS) mistakes.add("it is live");
    if (story !== "crash" && /silent|stopped answering/.test(text)) mistakes.add("a silence");
  });

  const dueAt = Math.max(winAt, endOf(script)) + beatMs + LOOK_MS;
  if (story !== "split" && toldTwoLeadersAt < Infinity) mistakes.add("two leaders");
  if (story === "split" && toldTwoLeadersAt > dueAt) mistakes.add("two leaders are told late");

  const cards = page.cards().map(({ title }) => title);
  if (story !== "split" && page.seen().headline !== "b leads") mistakes.add("b is not named");
  if (cards.length === 0) mistakes.add("no card");
  return { mistakes: [...mistakes], cards };
}
