import { expect, it } from "vitest";
import {
  SEED,
  decodeHostileFrames,
  mutatedJson,
  prototypes,
  seededRandom,
  wireTexts,
} from "#tests/support/core/index.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const FRAMES = shortOrLong(12_000, 150_000);

const texts = await wireTexts(SEED);

function* broken(seed: number): Generator<string> {
  const random = seededRandom(seed);
  for (let i = 0; i < FRAMES; i++) yield mutatedJson(random.oneOf(texts), random);
}

it(
  `endures ${FRAMES} frames with broken shapes (RAFTGLASS_SEED=${SEED})`,
  { timeout: 240_000 },
  () => {
    const before = prototypes();
    const { understood, refused } = decodeHostileFrames(broken(SEED));
    expect(prototypes()).toBe(before);
    // Both ways were walked: many frames lived through their wounds, and many did not.
    expect(understood).toBeGreaterThan(FRAMES / 5);
    expect(refused).toBeGreaterThan(FRAMES / 5);
  },
);
