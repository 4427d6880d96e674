/** The kept words of cards are always those that would be worked out afresh. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { mergeRun } from "#tests/support/pfsd-runs.ts";
import { type Session, sessionHistory } from "../../store/index.ts";
import { memberNames } from "../../ui/session-history.ts";
import { cardSentence, incidentCards } from "./incident-cards.ts";
import { wordedCards } from "./worded-cards.ts";

/** Returns the cards, after comparing them with those that are worded afresh. */
function checked(live: Session, nameOf = memberNames(live, live.journal.streamState.cluster)) {
  const cards = wordedCards(live, nameOf, sessionHistory(live).cards);
  const fresh = incidentCards(live, nameOf);

  const wordsOf = ({ id, title, titleAt, since }: (typeof fresh)[number]) => [
    id,
    title,
    titleAt,
    since,
  ];

  expect(cards.map((card) => [wordsOf(card), card.sentence])).toEqual(
    fresh.map((card) => [wordsOf(card), cardSentence(live, card, nameOf)]),
  );
  return cards;
}

const stateOf = (...states: string[]): string =>
  encode({ type: "state", nodes: states.map((state, index) => ({ uuid: `n${index}`, state })) });
const AFTER = stateOf("follower", "leader", "follower");
const BEAT = encode({ type: "event", source: "n1", target: "n2", details: "heartbeat" });

function failover() {
  const page = fakePage();
  page.advance(0, stateOf("leader", "follower", "follower"));
  page.advance(1_000, stateOf("inactive", "candidate", "follower"));
  page.advance(2_000, AFTER);
  page.advance(8_000, BEAT);
  return page;
}

it("words a finished card once, and an ongoing one each time", () => {
  const { live, advance } = failover();
  advance(20_000, stateOf("follower", "inactive", "follower"));
  advance(21_000, BEAT.replace("n1", "n0"));
  const [finished, ongoing] = checked(live);
  advance(22_500);
  expect(checked(live)[0]).toBe(finished);
  expect(checked(live)[1]?.title).not.toBe(ongoing?.title);
});

it("follows names", () => {
  const { live } = failover();
  expect(checked(live)[0]?.sentence).toContain("n0 went down");
  expect(checked(live, (uuid) => uuid.toUpperCase())[0]?.sentence).toContain("N0 went down");
});

it("follows a test's fault that is told late", () => {
  const testFaults: NonNullable<Session["testFaults"]>[number][] = [];
  const live = { ...failover().live, testFaults };
  checked(live);
  testFaults.push({ at: instant(900), cause: "The test crashed n0." });
  expect(checked(live)[0]?.sentence).toContain("The test crashed n0.");
});

it("follows gaps that join one card", () => {
  const { live, inbox, advance } = failover();
  const titles = [1, 2, 3, 4].map((round) => {
    const at = 8_000 + round * 60_400;
    advance(at - 400, "lost");
    checked(live);
    inbox.onStatus({ type: "open", at: instant(at) });
    advance(at, AFTER);
    checked(live);
    advance(at + 3_000, BEAT);
    return checked(live).map(({ title }) => title);
  });

  expect(titles.at(-1)).toHaveLength(2);
  expect(titles.at(-1)?.[1]).not.toBe(titles.at(-2)?.[1]);
});

it.each(["kill-and-catch-up", "one-link", "partition-a"])(
  "agrees after each message of pfsd's run %s, and in the silence after it",
  (run) => {
    const { live, advance } = fakePage(undefined, 65_536);
    for (const { at, wire } of mergeRun(run).frames) {
      advance(at, wire);
      checked(live);
    }
    advance(live.liveTime() + 60_000);
    expect(checked(live).length).toBeGreaterThan(0);
  },
);
