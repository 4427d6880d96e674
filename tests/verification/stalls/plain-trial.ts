/**
 * The law: a short stall makes the page say nothing false of an exporter without `ts`. The truth is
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

function linesOf({ story, listed, hasTerms, hasReplies, beatMs, winAt }: Script): readonly Line[] {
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

  const end = winAt + 5_000 + AFTER_MS;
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

/** Plays the script, and calls `look` with the script's time whenever the page paints. */
function play(script: Script, page: ReturnType<typeof watchExporter>, look: (at: number) => void) {
  const { environment, send } = page;
  const zero = environment.time + WARM_MS;
  const { from, ms } = script.stall;
  let lookAt = from - LOOK_MS;
  let waiting: number | undefined;

  const paint = (): void => {
    environment.pass(0);
    // An animation frame begins by updating the store.
    page.session().showLive();
    look(environment.time - zero);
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
    passUntil(at);
    environment.time += 0.1;
    send(type, data);
  }
}

/** The lengths of outages in a text that can't be true, if one has lasted for `trueMs`. */
function findFalseLengths(text: string, trueMs: number, slackMs: number): readonly string[] {
  return [...text.matchAll(LENGTH)].flatMap(([words, length = "", unit, bound]) => {
    const ms = Number(length) * (unit === "s" ? 1_000 : 1);
    const roundingMs = unit === "s" && !length.includes(".") ? 1_000 : 50;
    const isTooShort = bound !== "or longer" && ms + roundingMs + slackMs < trueMs;
    const isTooLong = bound !== "or less" && ms - 100 > trueMs;
    return isTooShort || isTooLong ? `“${words}”` : [];
  });
}

export function plainTrial(script: Script): Outcome {
  const { story, winAt, beatMs, stall } = script;
  const page = watchExporter({
    states: NAMES.map((name) => (name === "a" ? "leader" : "follower")),
  });
  const monitor = new AlarmMonitor(page.app.store);
  monitor.changeSettings({ patienceMs: PATIENCE_MS });
  const mistakes = new Set<string>();
  let toldTwoLeadersAt = Infinity;

  play(script, page, (at) => {
    monitor.check();
    const { headline, sentence } = page.seen();
    const alarms = new Set(monitor.get().active.map(({ type }) => type));
    const text = [headline, sentence, ...page.cards().map(({ title }) => title)].join(" | ");
    const trueMs = story === "split" ? 0 : Math.min(at, winAt);

    // A leader may fail at any time until its next heartbeat. What is last known stops counting.
    const slackMs = headline.startsWith("Last known") ? Infinity : beatMs + LISTED_AFTER_MS;
    for (const words of findFalseLengths(text, trueMs, slackMs)) {
      mistakes.add(`${words} of “${text}”`);
    }
    if (/two leaders/i.test(text) || alarms.has("two-leaders")) {
      toldTwoLeadersAt = Math.min(toldTwoLeadersAt, at);
    }
    if (alarms.has("leaderless") && trueMs < PATIENCE_MS) mistakes.add("a slow election");
    if (page.state().greyed || /No data|No connection/.test(text)) mistakes.add("a gap");
    if (story !== "crash" && /silent|stopped answering/.test(text)) mistakes.add("a silence");
  });

  const dueAt = Math.max(winAt, stall.from + stall.ms) + beatMs + LOOK_MS;
  if (story !== "split" && toldTwoLeadersAt < Infinity) mistakes.add("two leaders");
  if (story === "split" && toldTwoLeadersAt > dueAt) mistakes.add("two leaders are told late");

  const cards = page.cards().map(({ title }) => title);
  if (story !== "split" && page.seen().headline !== "b leads") mistakes.add("b is not named");
  if (cards.length === 0) mistakes.add("no card");
  return { mistakes: [...mistakes], cards };
}
