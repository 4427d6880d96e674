/** Collects what Raftglass says of a stream. No other file of the grid uses the product's rules. */
import { instant } from "#viewer/core/base/index.ts";
import { AlarmMonitor } from "#workbench/app/incidents/alarms/alarm-monitor.ts";
import { lineWithCause } from "#workbench/app/incidents/alarms/use-explained-line.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { SentenceTeller } from "#workbench/app/summary/sentence-teller.ts";
import { wordsOf } from "#workbench/app/summary/wordings.ts";
import { connectionOf } from "#workbench/app/ui/status/index.ts";
import { shownIn } from "../../support/app/exporter-runs.ts";
import { fakePage } from "../../support/app/fake-session.ts";
import { verdictAt, verdictsOf } from "../../support/verdicts.ts";
import type { Frame } from "./wire.ts";

/** What a viewer is told at one instant. */
export interface Look {
  readonly leaders: readonly string[];
  /** The exit code of `status`: 0 for healthy, 3 for not known, 4 for wrong. */
  readonly code: number;
  readonly up: readonly string[];
  /** The members that are not well, each with the words for its state. */
  readonly unwell: readonly { readonly name: string; readonly state: string }[];
  readonly alarms: readonly string[];
  readonly text: string;
}

export interface Told {
  readonly looks: readonly Look[];
  /** When it said "Two leaders", by an alarm or on a card that stays. */
  readonly twoLeaders: readonly { readonly at: number; readonly text: string }[];
  /** The times without a leader or a majority, on the last cards. */
  readonly outages: readonly {
    readonly ms: number;
    readonly bound: string;
    readonly text: string;
  }[];
  readonly cards: readonly string[];
  /** Each card, step of a card and sentence that the page has had, and when it first did. */
  readonly said: ReadonlyMap<string, number>;
  /** What `status` says at the end if the exporter writes `down` for `inactive`. */
  readonly withUnknownState: string;
}

const OUTAGE =
  /^No (?:(?:working )?leader|majority)[^:]*? for ([\d.]+)\s(ms|s)(?: (or longer|or less))?/;

/** Shows the frames to `status` and to a live page, and looks at both at each of the rising times. */
export function watch(frames: readonly Frame[], times: readonly number[]): Told {
  const entries = frames.map(({ at, text }) => ({ type: "frame", at: instant(at), text }) as const);
  const verdicts = verdictsOf(entries, times);
  const page = fakePage(undefined, 16_384);
  const monitor = new AlarmMonitor(page.store);
  const twoLeaders: Told["twoLeaders"][number][] = [];
  const readPage = createReader(page);
  const said = new Map<string, number>();
  let next = 0;
  let now = 0;

  const looks = times.map((time, index): Look => {
    // The page checks for alarms once a second.
    while (now < time) {
      now = Math.min(time, Math.floor(now / 1_000 + 1) * 1_000);
      for (; (entries[next]?.at ?? Infinity) <= now; next += 1) {
        page.inbox.onFrame({ at: entries[next]!.at, wire: entries[next]!.text });
      }
      page.advance(now);
      monitor.check();
      const alarm = monitor.get().active.find(({ type }) => type === "two-leaders");
      if (alarm) twoLeaders.push({ at: alarm.begin, text: "the alarm “Two leaders”" });
      for (const text of readPage()) if (!said.has(text)) said.set(text, now);
    }

    const { leaders, code, sentence, answer, report } = verdicts[index] ?? verdicts.at(-1)!;
    const well = answer.members.filter(({ isWell }) => isWell).map(({ name }) => name);
    const up = well.filter((name) => !report.unheard?.includes(name));
    const alarms = monitor.get().active.map(({ type }) => `the alarm ${type}`);
    const unwell = answer.members.filter(({ isWell }) => !isWell);
    return { leaders, code, up, unwell, alarms, text: sentence };
  });

  const cards = shownIn(page).cards.map(({ text }) => text);
  for (const text of cards) if (text.startsWith("Two leaders")) twoLeaders.push({ at: now, text });
  const outages = cards.flatMap((text) => {
    const [, length, unit, bound = ""] = OUTAGE.exec(text) ?? [];
    return length ? { ms: Number(length) * (unit === "s" ? 1_000 : 1), bound, text } : [];
  });

  const respelt = entries.map((each) => ({
    ...each,
    text: each.text.replaceAll("inactive", "down"),
  }));
  const isRespelt = frames.some(({ text }) => text.includes("inactive"));
  const withUnknownState = (isRespelt ? verdictAt(respelt) : verdicts.at(-1))!.sentence;

  return { looks, twoLeaders, outages, cards, said, withUnknownState };
}

/** Returns a function that reads the sentence after any incident, and the cards if they are new. */
function createReader(page: ReturnType<typeof fakePage>): () => readonly string[] {
  const teller = new SentenceTeller();
  let lastCards: unknown;

  return () => {
    const { incidents, cards } = sessionHistory(page.live);
    if (incidents.length === 0) return [];
    const newCards = cards === lastCards ? [] : shownIn(page).cards;
    lastCards = cards;

    const state = page.store.getState();
    const now = page.live.liveTime();
    const connection = connectionOf(state, now);
    const sentence = teller.tell(state, now, lineWithCause(state, now, connection), connection);
    return [wordsOf(sentence), ...newCards.flatMap(({ text, steps }) => [text, ...steps])];
  };
}
