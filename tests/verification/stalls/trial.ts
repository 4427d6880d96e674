/** The law: a page that stalls ends with the same cards as one that doesn't. */
import { readdirSync } from "node:fs";
import { ClusterConnection } from "#workbench/app/sources/cluster-source.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { SourceClock } from "#workbench/app/store/source-clock.ts";
import { entryOf } from "#viewer/core/base/index.ts";
import { randomFrom } from "#viewer/core/base/random.ts";
import {
  type Incident,
  type Leadership,
  isProblem,
} from "#workbench/core/history/detect/incidents/index.ts";
import { fakePage } from "../../support/app/fake-session.ts";
import { readMessages } from "../../support/pfsd-runs.ts";
import { type Host, type Stall, StallingBrowser } from "./stalling-browser.ts";

export const SETUPS = [
  "several hosts",
  "one host",
  "one host without ts",
  "the watched exporter dies",
  "several hosts without ts",
] as const;
export type Setup = (typeof SETUPS)[number];

/** From worst to best. `regrouped` has the same incidents, on other cards or with other causes. */
const VERDICTS = ["invented", "lost", "regrouped", "mistimed", "same"] as const;
type Verdict = (typeof VERDICTS)[number];

/** An incident on a card, timed by the browser's clock. */
interface Fact {
  readonly what: string;
  readonly cause: string;
  readonly begin: number;
  readonly end: number;
}

const TOLERANCE_MS = 500;
/** No stall comes this soon after the beginning, or this soon before the cards are compared. */
const MARGIN_MS = 3_000;
/** Shortly before an election is won, in the runs that have a partition. */
const DEATH_AT = 11_000;
const PAINT_MS = 5_000;

const RUNS = ["partition-a", "diverged", "one-link"].map(
  (name) => new URL(`../../fixtures/pfsd-runs/${name}/`, import.meta.url),
);

const recordings = new Map<URL, readonly Host[]>();
const onTime = new Map<string, ReturnType<typeof watch>>();

function hostsIn(folder: URL): readonly Host[] {
  return readdirSync(folder).flatMap((name) => {
    const host = /^host-(\d)/.exec(name)?.[1];
    if (host === undefined) return [];
    return { url: `ws://127.77.0.${host}:10100/`, lines: readMessages(new URL(name, folder)) };
  });
}

function watch(hosts: readonly Host[], setup: Setup, stalls: readonly Stall[], random = () => 0) {
  const browser = new StallingBrowser(hosts, !setup.endsWith("without ts"));
  const clock = new SourceClock(() => browser.unixTime(), browser.delay);
  const { inbox, live, advance } = fakePage(undefined, 16_384, clock);
  browser.measureDelay();
  const options = { urls: hosts.map(({ url }) => url), served: [], onWatch() {}, onNamed() {} };
  const openedAt = browser.time;
  const connection = new ClusterConnection(options, browser, inbox);

  const read = () => {
    advance(connection.now());
    return sessionHistory(live);
  };

  const paint = (): void => {
    read();
    browser.timer(PAINT_MS, paint);
  };

  paint();
  for (const { from, ms } of stalls) {
    browser.runUntil(from);
    browser.stall(ms, random);
    // A real page paints at once, too.
    read();
  }

  browser.runUntil(browser.end);
  const { nodes } = inbox.knownCluster();

  const describe = (incident: Incident): string =>
    wordsOf(incident)
      .flatMap((word) => nodes.get(word ?? "")?.commonName ?? word ?? [])
      .join(" ");

  const timeOf = (at: number): number =>
    Math.round(Math.min(browser.end, at - connection.pastMs() + openedAt));
  const { episodes, leaderships, elections } = read();

  const facts = episodes.flatMap(({ incidents, cause }) =>
    incidents.map((incident): Fact => ({
      what: describe(incident),
      cause: describe(cause),
      begin: timeOf(incident.begin),
      end: timeOf(incident.end ?? Infinity),
    })),
  );

  const reignOf = ({ uuid, term }: Leadership): string =>
    `${nodes.get(uuid)?.commonName} in term ${term}`;

  return {
    // `fakePage` begins as open, so the first connection makes a gap.
    facts: facts.filter(({ end }) => end > MARGIN_MS),
    /** Who led in which term, by the timeline and by the cards. */
    reigns: leaderships.map(reignOf),
    wins: elections.flatMap(({ leadership }) => (leadership ? reignOf(leadership) : [])),
    /** The leaders on a card about two at once, which need not say how the second came to lead. */
    rivals: episodes
      .flatMap(({ incidents }) => incidents)
      .flatMap((incident) => (incident.type === "two-leaders" ? incident.leaders : []))
      .flatMap((uuid) => leaderships.filter((each) => each.uuid === uuid).map(reignOf)),
    end: browser.end,
  };
}

function wordsOf(incident: Incident): readonly (string | undefined)[] {
  if (isProblem(incident)) return [incident.problem.kind, ...incident.problem.members.toSorted()];
  if ("winner" in incident) return [incident.type, "won by", incident.winner];
  return [incident.type, "uuid" in incident ? incident.uuid : undefined];
}

/** One to three stalls of 1 to 5 s. The first covers one of `moments`. */
function drawStalls(
  moments: readonly number[],
  end: number,
  random: () => number,
): readonly Stall[] {
  const aim = moments[Math.floor(random() * moments.length)] ?? random() * end;
  const draw = (): number => Math.round(1_000 + 4_000 * random());
  const stalls: Stall[] = [];
  let ms = draw();
  let from = Math.max(MARGIN_MS, Math.min(aim - random() * ms, end - ms - MARGIN_MS - 1));
  for (let left = 3 * random(); left > 0 && from + ms < end - MARGIN_MS; left -= 1) {
    stalls.push({ from: Math.round(from), ms });
    from += ms + 4_000 * random();
    ms = draw();
  }

  return stalls;
}

function differences(expected: readonly Fact[], shown: readonly Fact[], hasTs: boolean) {
  const found: { verdict: Verdict; text: string }[] = [];
  const add = (verdict: Verdict, { what, begin, end }: Fact, more = ""): void =>
    void found.push({ verdict, text: `${verdict}: ${what} ${begin}–${end} ${more}` });
  const left = new Set(shown);
  for (const fact of expected) {
    const distance = ({ begin, end }: Fact): number =>
      Math.max(Math.abs(begin - fact.begin), Math.abs(end - fact.end));
    const [twin] = [...left]
      .filter(({ what }) => what === fact.what)
      .toSorted((a, b) => distance(a) - distance(b));
    if (twin !== undefined) left.delete(twin);
    if (!hasTs) continue;

    if (twin === undefined) {
      add("lost", fact);
    } else if (twin.cause !== fact.cause) {
      add("regrouped", fact, `under ${twin.cause}`);
    } else if (distance(twin) > TOLERANCE_MS) {
      add("mistimed", fact, `as ${twin.begin}–${twin.end}`);
    }
  }

  // Without `ts`, a page may rightly say that it saw nothing for a while.
  for (const fact of left) if (hasTs || fact.what !== "gap") add("invented", fact);
  return found;
}

export interface Trial {
  readonly verdict: Verdict;
  /** A card or the timeline has a leader and term that the punctual page doesn't have. */
  readonly inventsWin: boolean;
  /** An incident with a winner is missing, though another may tell of that leader. */
  readonly losesWin: boolean;
  /** A leader or term is missing from the timeline, or has neither a card nor a gap. */
  readonly hidesReign: boolean;
  readonly report: string;
}

export function trial(setup: Setup, seed: number): Trial {
  const random = randomFrom(seed);
  const run = RUNS[seed % RUNS.length]!;
  const all = entryOf(recordings, run, () => hostsIn(run));
  const first = all[Math.floor(seed / RUNS.length) % all.length]!;
  const dies = setup === "the watched exporter dies";
  const others = setup.startsWith("one host") ? [] : all.filter((host) => host !== first);
  const hosts = [dies ? { ...first, diesAt: DEATH_AT } : first, ...others];
  const name = `${setup}, ${run.pathname.split("/").at(-2)} from ${first.url}`;
  const punctual = entryOf(onTime, name, () => watch(hosts, setup, []));
  const { facts, end } = punctual;
  const moments = dies ? [DEATH_AT] : facts.flatMap((fact) => [fact.begin, fact.end]);
  const aims = moments.filter((at) => at < end);
  const stalls = drawStalls(aims, end, random);
  const stalled = watch(hosts, setup, stalls, random);
  const found = differences(facts, stalled.facts, !setup.endsWith("without ts"));
  const hasGap = stalled.facts.some(({ what }) => what === "gap");

  const hidden = [
    ...punctual.reigns.filter((reign) => !stalled.reigns.includes(reign)),
    ...punctual.wins.filter(
      (win) => !hasGap && ![...stalled.wins, ...stalled.rivals].includes(win),
    ),
  ];

  const when = stalls.map(({ from, ms }) => `${from}–${from + ms}`).join(", ");
  const lines = [
    `seed ${seed}, ${name}, stalled ${when}`,
    ...found.map(({ text }) => text),
    ...hidden.map((reign) => `hidden: ${reign}`),
  ];

  return {
    verdict: VERDICTS.find((kind) => found.some((each) => each.verdict === kind)) ?? "same",
    inventsWin: [...stalled.reigns, ...stalled.wins].some(
      (each) => !punctual.reigns.includes(each),
    ),
    losesWin: found.some(({ verdict, text }) => verdict === "lost" && text.includes("won by")),
    hidesReign: hidden.length > 0,
    report: lines.join("\n  "),
  };
}
