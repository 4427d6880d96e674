/** Which gaps a card says that it includes. */
import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { cardSentence, incidentCards } from "./incident-cards.ts";

const ORIGIN = { kind: "pfsd", exporters: [] };
const INCLUDES_GAP = "This includes a gap of 3.0 s";

/**
 * c crashes, comes back without hearing from the leader, and deposes it. The page loses its
 * connection at one point. Returns the sentence of the card about the time without a leader.
 */
function outageSentence(gap: "while c is down" | "while nobody leads"): string | undefined {
  const { live, inbox, advance } = fakePage();
  let now = 0;
  const send = (message: Message): void => advance(now, encode(message));
  const event = (source: string, target: string, details: string, term: number): void =>
    send({ type: "event", source, target, details, payload: { term } });

  /** Reports the members' states and terms for some seconds, in which `answering` answer a. */
  const show = (seconds: number, members: string, answering = ""): void => {
    const nodes = members.split(" ").map((member, index) => {
      const [state = "", term] = member.split(":");
      return { uuid: "abc".charAt(index), state, ...(term && { raft: { term: Number(term) } }) };
    });
    for (const end = now + seconds * 1_000; now < end; now += 500) {
      send({ type: "state", nodes, origin: ORIGIN });
      for (const uuid of answering) {
        event("a", uuid, "heartbeat", 1);
        event(uuid, "a", "heartbeat-reply", 1);
      }
    }
  };

  const loseConnection = (): void => {
    advance(now - 500, "lost");
    now += 2_500;
    inbox.onStatus({ type: "open", at: instant(now) });
  };

  show(5, "leader:1 follower:1 follower:1", "bc");
  show(5, "leader:1 follower:1 inactive", "b");
  if (gap === "while c is down") loseConnection();
  show(5, "leader:1 follower:1 inactive", "b");
  show(4, "leader:1 follower:1 follower:1", "b");
  show(6, "leader:1 follower:1 candidate:2", "b");
  event("a", "c", "heartbeat", 1);
  event("c", "a", "heartbeat-reply", 2);
  show(5, "follower:2 follower:1 candidate:2");
  if (gap === "while nobody leads") loseConnection();
  show(5, "follower:2 follower:1 candidate:2");
  show(2, "follower:3 leader:3 follower:3");

  const card = incidentCards(live, String).find(({ title }) => title.startsWith("No leader"));
  return card && cardSentence(live, card, String);
}

it("an outage includes no gap that came before it, while only its cause lasted", () => {
  const sentence = outageSentence("while c is down");
  expect(sentence).toMatch(/^c was down\./);
  expect(sentence).not.toContain("gap");
});

it("an outage includes a gap through which it went on", () => {
  expect(outageSentence("while nobody leads")).toContain(INCLUDES_GAP);
});
