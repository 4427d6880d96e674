/** Cards, alarms and reports of a source that reports problems. */
import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { NOON, problem, stateWith } from "#tests/support/core/problem-fixture.ts";
import { duration, instant } from "#viewer/core/base/index.ts";
import { AlarmTracker, alarmText, isUrgent } from "#workbench/core/history/tell/alarms/index.ts";
import { incidentRow } from "#workbench/core/history/tell/cards/index.ts";
import { sessionHistory } from "../../store/index.ts";
import { calmSince } from "./calm-since.ts";
import { cardAt, cardSentence, chosenCard, incidentCards, isFirstCard } from "./incident-cards.ts";

const UP = "leader follower follower";

function page() {
  const { live, advance, inbox } = fakePage();
  const say = (at: number, ...rest: [string, ...ReturnType<typeof problem>[]]): void =>
    advance(at, stateWith(at, ...rest));
  const cards = () => incidentCards(live, String);
  const titles = () => cards().map((card) => `${isFirstCard(card) ? "first: " : ""}${card.title}`);
  say(0, UP);
  return { live, advance, inbox, say, cards, titles };
}

it("cards that begin together keep their time, and are told apart by ids that last", () => {
  const { say, cards } = page();
  say(2_000, UP, problem("slow-disk", "b", 1_000, 2_000), problem("slow-disk", "c", 1_000, 2_000));
  const before = cards();
  expect(before.map(({ begin }) => begin)).toEqual([1_000, 1_000]);
  say(60_000, UP, problem("slow-disk", "a", 1_000, 60_000));

  for (const { id, begin, title } of before) {
    expect(chosenCard(cards(), { incidentAt: begin, cardId: id })?.title).toBe(title);
  }

  expect(new Set(cards().map(({ id }) => id)).size).toBe(3);
  expect(chosenCard(before, { incidentAt: instant(1_000), cardId: "gone" })).toBe(before[0]);
});

it("one card tells an outage and its causes, and each is an ordinary card afterwards", () => {
  const { say, titles, cards, live } = page();
  say(1_000, "leader follower inactive", problem("unreachable", "c", 1_000));
  expect(titles()).toEqual(["first: c is unreachable"]);
  say(5_000, "inactive candidate inactive", problem("disk-full", "a", 5_000));
  say(6_000, "inactive candidate inactive", problem("no-majority", "", 5_000));
  expect(titles()).toEqual(["first: No majority"]);
  expect(cards()[0]).toMatchObject({ begin: 5_000, since: 5_000 });
  expect(cardAt(cards(), instant(1_000))?.title).toBe("No majority");

  const ended = [
    problem("unreachable", "c", 1_000, 9_000),
    problem("disk-full", "a", 5_000, 9_000),
    problem("no-majority", "", 5_000, 9_000),
  ];

  say(9_000, "follower leader follower", ...ended);
  expect(titles()).toEqual([
    "c · unreachable for 8.0 s",
    "a · disk full for 4.0 s",
    "No majority for 4.0 s",
  ]);

  expect(calmSince(live)).toBe(9_000);
});

it("an outage that the source has not diagnosed names the first card, to the stream's end", () => {
  const { say, titles, inbox } = page();
  say(1_000, "inactive follower follower", problem("crash", "a", 1_000));
  say(3_000, "inactive follower follower");
  expect(titles()).toEqual(["first: No leader for 2 s"]);
  inbox.onStatus({ type: "ended", at: instant(3_000) });
  expect(titles()).toEqual(["first: No leader for 2.0 s or longer"]);
});

it("an election keeps its card beside a problem that does not explain it", () => {
  const { say, titles, live } = page();
  say(1_000, UP, problem("quota", "", 1_000));
  expect(calmSince(live)).toBeUndefined();
  say(2_000, "follower candidate follower");
  say(3_000, "follower leader follower");
  expect(titles()).toEqual(["first: The database is over its quota", "No leader for 1.0 s"]);
});

it("the problems of a lost connection are last known", () => {
  const { say, advance, titles, cards, live } = page();
  say(1_000, UP, problem("quota", "", 1_000));
  advance(2_000, "lost");
  expect(titles()).toEqual(["Over quota for 1.0 s or longer", "No connection"]);
  expect(cards().map((card) => cardSentence(live, card, String))[0]).toMatch(/^Last known: The /);
});

it("elections without a winner are one card until somebody wins", () => {
  const { advance, titles } = page();
  const explanations = Array.from({ length: 43 }, (_, index) => {
    const winner = index === 40 && { node: "b" };
    return { id: `${index}`, type: "election", at: NOON + 100 + index, ...winner };
  });
  advance(1_000, JSON.stringify({ type: "state", data: {}, ts: NOON + 1_000, explanations }));
  const episode = "Elections without a known winner";
  expect(titles()).toEqual([episode, "b elected", episode]);
});

it("that no member answers is an alarm and a row of a report, and its text stays text", () => {
  const { say, live } = page();
  const hostile = {
    ...problem("unreachable", "abc", 1_000),
    effect: "risk",
    title: "x\u202e\ny",
  } as const;
  for (const at of [1_000, 4_000]) say(at, "unknown unknown unknown", hostile);
  const { incidents } = sessionHistory(live);
  const now = instant(4_000);
  const leaderlessThreshold = duration(5_000);
  const input = { now, incidents, lastMessageAt: now, leaderlessThreshold };
  const { raised } = new AlarmTracker(instant(0)).update({ ...input, connection: "live" });
  const rows = incidents.map((incident) => incidentRow(incident, { now, nameOf: String }));
  const title = "x\ufffd\ufffdy";
  expect(raised.map((alarm) => alarmText(alarm, now, String).title)).toEqual([title]);
  expect(raised.map(isUrgent)).toEqual([true]);
  expect(rows).toEqual([{ title, sentence: hostile.sentence }]);
});
