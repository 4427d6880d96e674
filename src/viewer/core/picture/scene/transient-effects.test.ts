import { expect, it } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { instant } from "../../base/index.ts";
import { createTransientEffects } from "./transient-effects.ts";

it("a rewind removes the ring of an election that it undoes, and keeps an earlier one", () => {
  const { eventLog, become } = createPictureFixture(["a", "b", "c"]);
  const effects = createTransientEffects();

  const rings = (): readonly string[] => {
    effects.read(eventLog);
    return effects.sweeps(instant(1_300), () => ({ x: 0, y: 0 })).map(({ key }) => key);
  };

  become(1_000, "a", "leader");
  become(1_200, "b", "leader");
  expect(rings()).toEqual(["1000 a", "1200 b"]);
  eventLog.cut(instant(1_100));
  become(1_250, "c", "leader");
  expect(rings()).toEqual(["1000 a", "1250 c"]);
});
