import { expect, it } from "vitest";
import { away, found, foundLate, second } from "#tests/support/core/rule-examples/example.ts";
import { episodeOf } from "../../explain/episode.ts";
import { mainIncident } from "./episode-text.ts";

it.each([
  ["a long absence that was noticed as it ended", 14, 60, "absence"],
  ["a moment out of reach as it ended", 14, 15, "problem"],
  ["an absence some time after it", 16, 60, "problem"],
])("names a silence of 4 s with %s", (_, from, to, type) => {
  const silence = found("c", 10, 14, {});
  const absence = foundLate(away("c", "unreachable", from, to));
  const episode = episodeOf(silence, [silence, absence], []);
  expect(mainIncident(episode, second(100)).type).toBe(type);
});
