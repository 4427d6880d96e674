/** What the page says of an exporter that gives only its own node a state. */
import { expect, it } from "vitest";
import { plainExporter } from "../support/app/told-sentences.ts";

function watch(own: string) {
  const page = plainExporter([]);
  const nodes = ["a", "b", "c"].map((name) => ({
    uuid: `id-${name}`,
    commonName: name,
    addr: `${name}:7000`,
    ...(name === "a" && { state: own }),
  }));

  page.send("state", { nodes });

  const beat = (answering: string): void => {
    for (let second = 0; second < 20; second += 1) {
      for (const peer of "bc") page.event("a", peer, "heartbeat");
      for (const peer of answering) page.event(peer, "a", "heartbeat-reply");
      page.pass(1_000);
    }
  };

  return { ...page, beat };
}

it("names the missing states until the peers answer the leader", () => {
  const { beat, sentence } = watch("current|leader");
  beat("");
  expect(sentence()).toContain('the exporter sends no "state" for b and c, and no reply has been');

  beat("bc");
  expect(sentence()).not.toContain("not confirmed");
});

it("names them at a follower, which can't say who leads", () => {
  const { pass, sentence } = watch("current");
  pass(10_000);
  expect(sentence()).toMatch(/^Leader not known.*sends no "state" for b and c\.$/);
});

it("says that nobody leads once its own leader is reported down", () => {
  const { beat, change, pass, sentence } = watch("current|leader");
  beat("bc");
  change("update", "a", "current|inactive");
  pass(4_000);
  expect(sentence()).toMatch(/^No leader/);
});
