/** A link replays the same way for ever. A hash that changes here calls for a new version. */
import { expect, test } from "vitest";
import type { RaftVariant } from "../../raft/index.ts";
import { createTrace, decodeRun, encodeRun, replay } from "../index.ts";
import { randomRun } from "../search/random-run.ts";

function hashesBy(rules: RaftVariant): string {
  const hashes = [1, 2, 3, 4].map((seed) => {
    const run = decodeRun(encodeRun(randomRun(seed, 1_200, { rules, invariants: [] }).run));
    if (!run.ok) return run.error;
    const { onFact, hash } = createTrace();
    replay(run.value, { onFact });
    return hash().slice(0, 16);
  });
  return hashes.join(" ");
}

test.each([
  [1, "etcd", "38cd8a1552cf2d20 bb19f8b05dd2ef15 011a903486fc6885 52d0be06479601c0"],
  [2, "hybrid", "e5dff5e57b1fcb27 bcdd6f8fd6018fd1 1150d89ee69eb8a0 360b063fd61cbc47"],
  [3, "paper", "ef72d0e5ac9cc1e4 9611054fd116c038 954008035034cb9b f75b7bb02457c1af"],
] as const)("links of version %i replay as they were released", (_, rules, hashes) => {
  expect(hashesBy(rules)).toBe(hashes);
});
