/** A card about an outage that lasts counts the voters as the header does. */
import { expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { cardSentence } from "#workbench/app/incidents/cards/incident-cards.ts";

it("counts the voters as they are now, and afterwards as they were at the worst", () => {
  const states = ["leader", "follower", "follower", "follower", "follower"];
  const { environment, session, change, cards } = watchExporter({ states });

  const after = (name: string, state: string): string => {
    change(name, state);
    environment.pass(4_000);
    return cards()
      .map((card) => cardSentence(session(), card, (uuid) => uuid.replace("id-", "")))
      .join(" ");
  };

  for (const name of ["b", "c", "d"]) after(name, "inactive");
  expect(after("e", "inactive")).toContain("b, c, d and e are down: 1 of 5 voters are up");
  expect(after("e", "follower")).toContain("b, c and d are down: 2 of 5 voters are up");
  expect(after("f", "follower")).toContain("3 of 6 voters are up");
  expect(after("d", "follower")).toContain("1 of 5 voters were up");
});
