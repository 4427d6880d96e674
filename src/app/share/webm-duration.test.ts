import { expect, test } from "vitest";
import { withDuration } from "./webm-duration.ts";

/** Written by hand, as bytes: the tests must not trust our own reader. */
const hex = (text: string): number[] => [...Buffer.from(text.replaceAll(/\s/g, ""), "hex")];
const UNKNOWN = "01 ff ff ff ff ff ff ff";
const EBML = hex("1a 45 df a3 84 42 86 81 01");
/** Unit of a millisecond, and the program that wrote it: “Chrome”. */
const SCALE = "2a d7 b1 83 0f 42 40";
const PROGRAM = "57 41 86 43 68 72 6f 6d 65";
const INFO = hex(`15 49 a9 66 90 ${SCALE} ${PROGRAM}`);
/** A size of 8 bytes, as some write it. */
const TRACKS = hex("16 54 ae 6b 01 00 00 00 00 00 00 03 ae 81 00");
/** Pictures at 0 and 500 ms, and at 1,200 ms: 300 ms after its cluster begins, less 100 ms. */
const CLUSTERS = hex(`
  1f 43 b6 75 ${UNKNOWN} e7 81 00 a3 85 81 00 00 80 aa a3 85 81 01 f4 80 bb
  1f 43 b6 75 ${UNKNOWN} e7 82 05 14 a3 85 81 ff 9c 80 cc`);
const SEGMENT = hex(`18 53 80 67 ${UNKNOWN}`);

const film = (...parts: number[][]): Blob =>
  new Blob([Uint8Array.from(parts.flat())], { type: "video/webm" });
const bytesOf = async (blob: Blob): Promise<number[]> => [
  ...new Uint8Array(await blob.arrayBuffer()),
];

/** 1,233 ms as a number of 8 bytes: until the last picture was in view. */
const DURATION = hex("44 89 88 40 93 44 00 00 00 00 00");

test("the duration is added to the head, and the rest stays as it was", async () => {
  const done = await withDuration(film(EBML, SEGMENT, INFO, TRACKS, CLUSTERS));
  const head = [...hex("15 49 a9 66 10 00 00 1b"), ...DURATION, ...hex(SCALE + PROGRAM)];
  expect(await bytesOf(done)).toEqual([EBML, SEGMENT, head, TRACKS, CLUSTERS].flat());
  expect(done.type).toBe("video/webm");
});

test("a duration that is there already is replaced", async () => {
  const once = await withDuration(film(EBML, SEGMENT, INFO, TRACKS, CLUSTERS));
  expect(await bytesOf(await withDuration(once))).toEqual(await bytesOf(once));
});

test.each([
  ["no film", [hex("00 00 00 00 ff 01")]],
  ["nothing", []],
  ["no picture", [EBML, SEGMENT, INFO, TRACKS]],
  ["a length", [EBML, hex("18 53 80 67 c0"), INFO, TRACKS, CLUSTERS]],
  ["an index", [EBML, SEGMENT, hex("11 4d 9b 74 80"), INFO, TRACKS, CLUSTERS]],
])("a film with %s stays as it is", async (_, parts) => {
  const given = film(...parts);
  expect(await withDuration(given)).toBe(given);
});

test("one that is cut off has the length of what is there", async () => {
  const whole = [EBML, SEGMENT, INFO, TRACKS, CLUSTERS].flat();
  const done = await bytesOf(await withDuration(film(whole.slice(0, -1))));
  expect(Buffer.from(done).includes(Buffer.from(DURATION))).toBe(true);
});
