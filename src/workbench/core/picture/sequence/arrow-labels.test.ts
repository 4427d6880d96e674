import { expect, it } from "vitest";
import { createSequenceFixture } from "#tests/support/core/sequence-fixture.ts";
import { ArrowLabels } from "./arrow-labels.ts";

it.each(["a", "c"])("the label of %s's replies stands between the lanes of its arrow", (sender) => {
  const fixture = createSequenceFixture();
  fixture.state(0, { a: "follower", b: "leader", c: "follower" });

  for (let at = 520; at < 544; at++) {
    fixture.send(at, sender, "b", { details: "install-snapshot-reply" });
  }

  const scene = fixture.scene(0, 1_000, { orientation: "down" });
  const labels = new ArrowLabels(scene);
  labels.add(scene.arrows);
  const { x, text } = labels.list[0] ?? { x: 0, text: "" };
  const ends = [scene.arrows.x1[0] ?? 0, scene.arrows.x2[0] ?? 0];
  expect(text).toMatch(/^24/);
  expect(x).toBeGreaterThan(Math.min(...ends));
  expect(x + 6 * text.length).toBeLessThan(Math.max(...ends));
});
