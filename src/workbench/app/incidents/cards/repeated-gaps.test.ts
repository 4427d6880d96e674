/** The card of repeated short gaps, on servers with an idle timeout and on those that crash. */
import { expect, it } from "vitest";
import { instant, randomFrom } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { proposedTitle } from "../../share/proposed-title.ts";
import { sessionHistory } from "../../store/index.ts";
import { countCards } from "../../summary/recent-past.ts";
import { cardAt, cardSentence, incidentCards, isGapPassing } from "./incident-cards.ts";

const ledBy = (leader: string): string =>
  encode({
    type: "state",
    nodes: ["a", "b", "c"].map((uuid) => ({
      uuid,
      state: uuid === leader ? "leader" : "follower",
    })),
  });
const WRITE = encode({ type: "event", source: "a", target: "b", details: "write-request" });

/** One connection, and the gap after it. */
interface Round {
  readonly lastsMs: number;
  /** An event comes each second for this long. */
  readonly busyMs?: number;
  readonly gapMs?: number;
  readonly leaderAfter?: string;
}

function watch(rounds: readonly Round[]) {
  const page = fakePage(undefined, 8_192);
  const { live, inbox, advance } = page;
  let now = 0;
  let leader = "a";
  advance(now, ledBy(leader));

  for (const { lastsMs, busyMs = 0, gapMs = 400, leaderAfter = leader } of rounds) {
    for (let at = 1_000; at <= busyMs; at += 1_000) {
      inbox.onFrame({ at: instant(now + at), wire: WRITE });
    }
    advance(now + lastsMs, "lost");
    now += lastsMs + gapMs;
    leader = leaderAfter;
    inbox.onStatus({ type: "open", at: instant(now) });
    advance(now, ledBy(leader));
  }

  advance(now + 3_000);
  const cards = incidentCards(live, String);
  const sentences = cards.map((card) => cardSentence(live, card, String)).join(" ");
  return { ...page, now, cards, titles: cards.map(({ title }) => title), sentences };
}

const times = (count: number, round: () => Round): Round[] => Array.from({ length: count }, round);
const IDLE: Round = { lastsMs: 60_000 };

it("merges the card, and keeps each gap for the band and the reports", () => {
  const { live, titles, sentences } = watch(times(5, () => IDLE));
  expect(titles).toEqual(["5 short gaps, 2.0 s in all"]);
  expect(sentences).toBe(
    "The connection was lost briefly, and what happened meanwhile is not known. " +
      "The cluster looked the same after each gap. " +
      "Each came about 60 s into a connection, so the server or a proxy may have an idle timeout.",
  );
  const { incidents, episodes } = sessionHistory(live);
  expect([incidents.length, episodes.length]).toEqual([5, 5]);
});

it.each<[string, Round, string]>([
  ["is long", { ...IDLE, gapMs: 11_000 }, "No connection for 11.0 s"],
  ["hides a change of leader", { ...IDLE, leaderAfter: "b" }, "No connection for 400 ms"],
])("a gap that %s keeps its own card", (_, odd, title) => {
  const { titles } = watch([IDLE, IDLE, odd, IDLE]);
  expect(titles.filter((each) => /connection|gaps/.test(each))).toEqual([
    "3 short gaps, 1.2 s in all",
    title,
  ]);
});

it("merges no gaps that are hours apart", () => {
  expect(watch([IDLE, { lastsMs: 7_200_000 }]).titles).toHaveLength(2);
});

it("names the silence, if that is what the connections have in common", () => {
  const rounds = [20_000, 5_000, 44_000].map((busyMs) => ({ busyMs, lastsMs: busyMs + 60_000 }));
  expect(watch(rounds).sentences).toContain("Each came about 60 s into a silence");
  expect(watch(rounds.slice(1)).sentences).not.toContain("idle timeout");
  const mostlyIdle = [IDLE, IDLE, IDLE, ...rounds.slice(0, 1)];
  expect(watch(mostlyIdle).sentences).toContain("Each came about 60 s into a silence");
});

it("takes the time between the gaps for none of them", () => {
  const { store, live, cards } = watch(times(3, () => IDLE));
  expect([90_000, 120_500].map((at) => cardAt(cards, instant(at)))).toEqual([undefined, cards[0]]);
  const range = { from: instant(119_000), to: instant(122_000) };
  expect(proposedTitle(store.getState(), live, "incident", range)).toBe("No connection for 400 ms");
});

it("lists a further gap only once it has lasted", () => {
  const { live, now, advance } = watch([IDLE]);
  advance(now + 60_000, "lost");
  expect(isGapPassing(live)).toBe(true);
  advance(now + 62_000);
  expect(isGapPassing(live)).toBe(false);
});

it("counts a further gap only once it has lasted", () => {
  const { store, inbox, now, advance } = watch([IDLE]);
  const countAt = (ms: number, wire?: string): number => {
    advance(now + ms, wire);
    return countCards(store.getState());
  };

  expect([countAt(7_000), countAt(8_000, "lost")]).toEqual([1, 1]);
  inbox.onStatus({ type: "open", at: instant(now + 8_400) });
  const after = [8_500, 9_000, 10_000, 11_000];
  expect([countAt(8_400, ledBy("a")), ...after.map((ms) => countAt(ms))]).toEqual([1, 1, 1, 1, 1]);
  expect([countAt(16_000, "lost"), countAt(18_000)]).toEqual([1, 2]);
});

type Between = (least: number, most: number) => number;
/** Draws one server, as a function that draws its next round. */
type Server = (between: Between) => () => Round;

/** On how many of 100 servers the card suggests an idle timeout, after 3 to 10 gaps. */
function suggestions(server: Server): number {
  const random = randomFrom(1);
  const between: Between = (least, most) => Math.round(least + random() * (most - least));
  const runs = Array.from({ length: 100 }, () => times(between(3, 10), server(between)));
  return runs.filter((rounds) => watch(rounds).sentences.includes("idle timeout")).length;
}

it.each<[string, Server]>([
  [
    "the viewer's silence",
    (between) => {
      const timeoutMs = between(30_000, 120_000);
      return () => ({
        lastsMs: timeoutMs + between(0, 300),
        busyMs: between(0, 20_000),
        gapMs: between(250, 700),
      });
    },
  ],
  [
    "the exporter's silence",
    (between) => {
      const timeoutMs = between(30_000, 120_000);
      return () => {
        const busyMs = 1_000 * between(0, 20);
        return { lastsMs: busyMs + timeoutMs + between(0, 300), busyMs, gapMs: between(250, 700) };
      };
    },
  ],
])("suggests an idle timeout on every server that limits %s", { tags: "long" }, (_, server) => {
  expect(suggestions(server)).toBe(100);
});

it.each<[string, number, Server]>([
  [
    "at the same age, and takes a while to restart",
    0,
    (between) => {
      const lastsMs = between(10_000, 120_000);
      return () => ({ lastsMs, gapMs: between(1_100, 6_000) });
    },
  ],
  [
    "as soon as it has started",
    0,
    (between) => () => ({ lastsMs: between(1_990, 2_010), gapMs: between(250, 1_000) }),
  ],
  // Three random lifetimes may be equal by chance.
  [
    "at any time while busy, and restarts at once",
    1,
    (between) => () => {
      const lastsMs = between(5_000, 30_000);
      return { lastsMs, busyMs: lastsMs, gapMs: between(250, 1_000) };
    },
  ],
  [
    "at any time while quiet, and restarts at once",
    1,
    (between) => () => ({ lastsMs: between(5_000, 120_000), gapMs: between(250, 1_000) }),
  ],
])(
  "takes a daemon that crashes %s for idle at most %i times in 100",
  { tags: "long" },
  (_, most, server) => {
    expect(suggestions(server)).toBeLessThanOrEqual(most);
  },
);
