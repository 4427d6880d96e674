import { expect, it } from "vitest";
import {
  SEED,
  decodeHostileFrames,
  mutatedBytes,
  prototypes,
  seededRandom,
  wireTexts,
} from "#tests/support/core/index.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const FRAMES = shortOrLong(20_000, 250_000);

const texts = await wireTexts(SEED);

function* broken(seed: number): Generator<string> {
  const random = seededRandom(seed);
  for (let i = 0; i < FRAMES; i++) {
    yield mutatedBytes(random.oneOf(texts), random.oneOf(texts), random);
  }
}

it(
  `endures ${FRAMES} frames with broken text (RAFTGLASS_SEED=${SEED})`,
  { timeout: 240_000 },
  () => {
    const before = prototypes();
    const { understood, refused } = decodeHostileFrames(broken(SEED));
    expect(prototypes()).toBe(before);
    // Both ways were walked: many frames lived through their wounds, and many did not.
    expect(understood).toBeGreaterThan(FRAMES / 20);
    expect(refused).toBeGreaterThan(FRAMES / 3);
  },
);
