import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { createTemporary } from "./stored-bytes.ts";

it("reads ahead into memory that was given back, never into a block that is in use", async () => {
  const stored = createTemporary();
  const bytes = randomBytes(17_000_000);
  stored.write(bytes);
  const spare: ArrayBufferLike[] = [];
  const used: ArrayBufferLike[] = [];
  const copies: Buffer[] = [];
  for await (const block of stored.blocksAhead(spare)) {
    copies.push(Buffer.from(block));
    spare.push(block.buffer);
    used.push(block.buffer);
  }

  stored.close();
  expect(Buffer.concat(copies).equals(bytes)).toBe(true);

  // Two blocks take turns.
  expect([used.length, new Set(used).size]).toEqual([33, 2]);
});
