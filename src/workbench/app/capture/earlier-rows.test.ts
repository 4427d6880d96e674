import { expect, it } from "vitest";
import { completeChunks, completeSession } from "./session-storage.ts";

const SESSION = { id: "s", source: "ws://a/", from: 100, until: 900 };
const packed = new Uint8Array(3);

it("measures only a session that has no size", async () => {
  const measure = (): Promise<number> => Promise.resolve(6);
  expect(await completeSession(SESSION, measure)).toEqual({ ...SESSION, bytes: 6 });
  expect(await completeSession({ ...SESSION, bytes: 0 }, measure)).toMatchObject({ bytes: 0 });
});

it("gives a chunk of 0.5.0 the times of its session", () => {
  expect(completeChunks([{ number: 4, packed }], SESSION)).toEqual([
    { number: 4, packed, letters: 0, hasKeyframe: false, wall: 100, endsAt: 900 },
  ]);
});

it("ends a chunk of 0.6.0 where the next begins, and leaves a whole one alone", () => {
  const earlier = { number: 0, packed, letters: 20, hasKeyframe: true, wall: 100 };
  const whole = { ...earlier, number: 1, wall: 400, endsAt: 700 };
  expect(completeChunks([earlier, whole], SESSION)).toEqual([{ ...earlier, endsAt: 400 }, whole]);
});
