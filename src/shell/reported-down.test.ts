/** A leader that its follower's exporter reports as inactive went down, in every later sentence. */
import { expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { cardSentence } from "#workbench/app/incidents/cards/incident-cards.ts";

it("tells a reported death in the same words before and after the win", () => {
  const states = ["leader", "current|follower", "follower", "follower", "follower"];
  const { environment, send, change, seen, cards, session } = watchExporter({ states });
  const told = new Set<string>();

  const say = (ms: number, source: string, target: string, details: string): void => {
    environment.pass(ms);
    told.add(seen().sentence);
    send("event", { source: `id-${source}`, target: `id-${target}`, details });
  };

  for (let beat = 0; beat < 4; beat += 1) say(1_000, "a", "b", "heartbeat");
  change("a", "inactive");
  environment.pass(1_000);
  told.add(seen().sentence);
  change("c", "candidate");
  say(1, "c", "b", "request-vote");
  say(1, "b", "c", "vote-granted");
  change("c", "leader");
  for (let beat = 0; beat < 12; beat += 1) say(1_000, "c", "b", "heartbeat");
  for (const card of cards()) told.add(cardSentence(session(), card, (uuid) => uuid.slice(3)));

  const text = [...told].join("\n");
  expect(text).toContain("after a went down");
  expect(text).not.toContain("answering");
});
