import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { positionOfGreeting } from "#tests/support/relay/client-log.ts";
import { writeGreeting } from "./greeting.ts";
import {
  readPacket,
  writeBookmark,
  writeFramesHeader,
  writeState,
  parsePosition,
  positionText,
} from "./packet.ts";

const position = fc.record({
  epoch: fc.stringMatching(/^[a-z0-9.]{1,40}$/),
  seq: fc.integer({ min: 0, max: 999_999_999_999_999 }),
});
const exporter = fc.record(
  {
    connected: fc.boolean(),
    quietMs: fc.nat(),
    usualPauseMs: fc.nat(),
    hasEvents: fc.constant(true as const),
  },
  { requiredKeys: ["connected"] },
);
const why = fc.constantFrom("joined", "resumed", "lost", "slow");

describe("a packet", () => {
  test("is read as it was written, whatever the texts hold", async () => {
    const texts = fc.array(fc.string({ unit: "binary" }), { minLength: 1 });
    await fc.assert(
      fc.property(position, texts, (at, texts) => {
        const lengths = texts.map(({ length }) => length);
        const read = readPacket(writeFramesHeader(at, lengths) + texts.join(""));
        expect(read).toEqual({ ok: true, value: { type: "frames", ...at, texts } });
      }),
    );

    await fc.assert(
      fc.property(
        position,
        why,
        fc.nat(),
        fc.string(),
        exporter,
        (at, why, dropped, text, link) => {
          const bookmark = { ...at, exporter: link };
          const state = { ...bookmark, why, dropped, text };
          expect([writeState(state), writeBookmark(bookmark)].map(readPacket)).toEqual([
            { ok: true, value: { type: "state", ...state } },
            { ok: true, value: { type: "bookmark", ...bookmark } },
          ]);
        },
      ),
    );
  });

  test("must say whether the exporter is connected, and may lack its figures", () => {
    const bookmark = (exporter: unknown): unknown =>
      readPacket(`${JSON.stringify({ type: "bookmark", epoch: "e", seq: 1, exporter })}\n`);
    const plain = { type: "bookmark", epoch: "e", seq: 1 };
    for (const none of [undefined, null, 1, {}, { connected: "yes" }, { quietMs: 1 }]) {
      expect(bookmark(none)).toEqual({
        ok: false,
        error: "The relay's frame says nothing of its exporter.",
      });
    }

    for (const quietMs of [-1, "1", null]) {
      const value = { ...plain, exporter: { connected: true } };
      expect(bookmark({ connected: true, quietMs, usualPauseMs: quietMs })).toEqual({
        ok: true,
        value,
      });
    }
  });

  test("that is none is answered with a sentence, and nothing throws", async () => {
    const whole = `${writeFramesHeader({ epoch: "e", seq: 1 }, [2, 3])}{}[1]`;
    await fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.string(), (at, other) => {
        const mutated = whole.slice(0, at) + other + whole.slice(at + 1);
        const read = readPacket(mutated);
        if (!read.ok) expect(read.error).toMatch(/^The .+\.$/);
      }),
    );
  });

  test.each([
    ["", "header"],
    ["{}", "header"],
    ["[\n", "JSON"],
    ["null\n", "JSON"],
    ['{"type":"bookmark"}\n', "epoch"],
    ['{"type":"bookmark","epoch":"E!","seq":1}\n', "epoch"],
    ['{"type":"bookmark","epoch":"e","seq":-1}\n', "epoch"],
    ['{"type":"bookmark","epoch":"e","seq":1}\nx', "long"],
    ['{"type":"frames","epoch":"e","seq":1,"lengths":[2]}\n{}}', "long"],
    ['{"type":"frames","epoch":"e","seq":1,"lengths":[1e9]}\n{}', "long"],
    ['{"type":"frames","epoch":"e","seq":1,"lengths":"2"}\n{}', "long"],
    ['{"type":"frames","epoch":"e","seq":1,"lengths":[]}\n', "kind"],
    ['{"type":"state","epoch":"e","seq":1,"why":"because","lengths":[2]}\n{}', "kind"],
    ['{"type":"other","epoch":"e","seq":1}\n', "kind"],
  ])("%j is none", (wire, hint) => {
    const read = readPacket(wire);
    expect(read.ok ? "read" : read.error).toContain(hint);
  });
});

describe("a position", () => {
  test("is read as it was written", async () => {
    await fc.assert(
      fc.property(position, (at) => {
        expect(parsePosition(positionText(at))).toEqual(at);
      }),
    );
  });

  test.each(["", "e", "e:", ":1", "e:-1", "e:01", "e:1e3", "E:1", "e:1:2", `${"e".repeat(41)}:1`])(
    "%j is none",
    (text) => {
      expect(parsePosition(text)).toBeUndefined();
    },
  );

  test("stands in a greeting, and in no exporter's frame", () => {
    const state = '{"type":"state","data":{"nodes":[]}}';
    const at = { epoch: "e.1", seq: 7 };
    const greeting = writeGreeting({
      ...at,
      dropped: 3,
      text: state,
      exporter: { connected: true },
    });
    expect(positionOfGreeting(greeting)).toEqual(at);

    expect(JSON.parse(greeting)).toEqual({
      relay: { protocol: "raftglass.v1", ...at, dropped: 3, exporter: { connected: true } },
      ...(JSON.parse(state) as object),
    });

    for (const other of [state, "{}", "no JSON", '{"relay":{"epoch":"e","seq":1}}']) {
      expect(positionOfGreeting(other)).toBeUndefined();
    }
  });
});

test("reads a packet that is exactly at a limit, and none beyond it", () => {
  const header = (frames: number): string =>
    writeFramesHeader(
      { epoch: "e", seq: 1 },
      Array.from({ length: frames }, () => 0),
    );
  const padded = (length: number): string => `${header(1).trimEnd().padEnd(length)}\n`;
  const packets = [header(65_536), header(65_537), padded(2 ** 20), padded(2 ** 20 + 1)];
  expect(packets.map((packet) => readPacket(packet).ok)).toEqual([true, false, true, false]);
});
