import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { captureFrames } from "#tests/support/core/index.ts";
import { type Session, createAppStore, Attachments } from "../../store/index.ts";
import { calmSince } from "./calm-since.ts";
import { cardAt, cardSentence, cardSteps, incidentCards } from "./incident-cards.ts";
import { keepAlive } from "#tests/support/core/messages.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { Inbox } from "../../store/inbox.ts";

/** A live session that the test feeds. */
function openSession() {
  const eventLog = createEventLog();
  const inbox = new Inbox({ eventLog, store: createAppStore(), onArrival: () => undefined });
  let now = instant(0);
  inbox.onStatus({ type: "open", at: now });

  const live: Session = {
    name: { type: "live", url: "ws://127.0.0.1:10100/" },
    eventLog,
    fullEventLog: eventLog,
    journal: inbox.journal,
    playheadTime: () => now,
    liveTime: () => now,
    attachments: new Attachments(),
    setTap: () => undefined,
    showLive: () => undefined,
    retry: () => undefined,
  };

  return {
    live,
    receive(at: number, wire: string): void {
      now = instant(at);
      inbox.onFrame({ at: now, wire });
    },
    pass: (to: number): void => {
      now = instant(to);
    },
  };
}

const nameOf = (uuid: string): string => uuid;

function nodes(...states: readonly string[]): string {
  const all = states.map((state, index) => ({ uuid: `n${index + 1}`, state }));
  return JSON.stringify({ type: "state", data: { nodes: all } });
}

const change = (uuid: string, state: string): string =>
  JSON.stringify({ type: "nodechange", data: { action: "update", node: { uuid, state } } });

describe("the cards of a session", () => {
  it("say nothing of now while the source is silent", () => {
    const session = openSession();
    for (let at = 100; at < 5_000; at += 500) {
      session.receive(at, nodes("leader", "follower", "follower"));
    }

    session.receive(5_000, change("n1", "inactive"));
    session.receive(5_000, encode(keepAlive("n2")));

    const shown = (): readonly string[] => {
      const [card] = incidentCards(session.live, nameOf);
      if (card === undefined) return [];
      const steps = cardSteps(session.live, card, nameOf).map(({ text }) => text);
      return [cardSentence(session.live, card, nameOf), ...steps];
    };

    session.pass(5_500);
    expect(shown().join("; ")).toMatch(
      /enough to elect one, if they reach each other.*nobody has started an election yet/,
    );
    session.pass(60_000);
    expect(shown()[0]).toMatch(/Whether there is a new one is not known\.$/);
    expect(shown().join("; ")).not.toMatch(/can elect|yet/);
  });

  it("are one for each outage of the capture, and found by an instant", () => {
    const session = openSession();
    for (const { at, wire } of captureFrames()) session.receive(at, wire);
    const cards = incidentCards(session.live, nameOf);

    expect(cards.map(({ title }) => title)).toEqual([
      "No leader for 6.9 s or longer",
      "No leader for 8.2 s",
      "No leader for 6.4 s",
      "No leader for 9.6 s",
    ]);

    const titleAt = (at: number): string | undefined => cardAt(cards, instant(at))?.title;
    expect([18_000, 20_000, 40_000, 50_000].map(titleAt)).toEqual([
      undefined,
      "No leader for 8.2 s",
      "No leader for 6.4 s",
      undefined,
    ]);

    for (const card of cards) expect(cardAt(cards, card.begin)).toBe(card);
    // Nothing is grouped again while nothing has changed.
    const again = incidentCards(session.live, nameOf);
    expect(again.map(({ incidents }) => incidents)).toEqual(
      cards.map(({ incidents }) => incidents),
    );
    expect(again[1]?.incidents).toBe(cards[1]?.incidents);
  });

  it("count on while an outage lasts, and never back when the source is silent", () => {
    const session = openSession();
    session.receive(100, nodes("leader", "follower", "follower"));
    session.receive(5_000, change("n1", "inactive"));
    session.receive(5_000, encode(keepAlive("n2")));

    const titles = [6_500, 8_500, 12_000, 60_000].map((now) => {
      session.pass(now);
      return incidentCards(session.live, nameOf)[0]?.title ?? "";
    });

    const seconds = titles.map((title) => Number(/for (\d+) s/.exec(title)?.[1]));
    expect(seconds[0]).toBe(1);
    expect(seconds).toEqual(seconds.toSorted((a, b) => a - b));
    expect(seconds.at(-1)).toBeLessThan(10);
  });

  it("say since when there was no problem, where that is known", () => {
    const session = openSession();
    const calm = (): number | undefined => calmSince(session.live);
    expect(calm()).toBeUndefined();
    session.receive(100, nodes("leader", "follower", "follower"));
    session.pass(200);
    expect(calm()).toBe(100);
    session.receive(5_000, change("n1", "inactive"));
    session.receive(6_000, change("n2", "leader"));
    session.pass(7_000);

    // One more node may not fail.
    expect(calm()).toBeUndefined();
    session.receive(9_000, change("n1", "follower"));
    session.pass(9_500);
    expect(calm()).toBe(9_000);
    const [card] = incidentCards(session.live, nameOf);
    expect(card && cardSentence(session.live, card, nameOf)).toBe(
      `n1 went down while it was leader. ${toldWin("n2")}.`,
    );
  });
});
