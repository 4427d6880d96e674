import { expect, test } from "vitest";
import { endToBlame } from "./failing-links.ts";

const ALONE = { runs: true, isWithLeader: false, lost: 1 };
const LED = { ...ALONE, isWithLeader: true };

test.each([
  ["a peer whose log stops, though it led", ALONE, { ...LED, runs: false }, "peer"],
  ["a peer that the leader can't reach", { ...LED, lost: 2 }, ALONE, "peer"],
  ["an informant that can't reach the leader", ALONE, LED, "informant"],
  ["both with the leader", { ...LED, lost: 2 }, LED, "link"],
  ["neither with the leader", ALONE, ALONE, "link"],
  ["an informant that has lost others too", { ...ALONE, lost: 2 }, ALONE, "informant"],
  ["a peer that others have lost too", ALONE, { ...ALONE, lost: 2 }, "peer"],
])("rule 4: %s", (_, informant, peer, expected) => {
  expect(endToBlame(informant, peer)).toBe(expected);
});
