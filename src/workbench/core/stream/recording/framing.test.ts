import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { anyValidMessage } from "#tests/support/core/index.ts";
import { START } from "#viewer/core/base/index.ts";
import { createLineWriter, readRecording, redactRecording } from "./index.ts";
import {
  binaryFrameText,
  decode,
  encode,
  frameParts,
  readExplanation,
  readOrigin,
  readProblem,
  redactFrame,
} from "#viewer/core/protocol/index.ts";

const EVENT = '{"type":"event","data":{"source":"a","target":"b","details":"ping"}}';
const SECRET = EVENT.replace('"ping"', '{"key":"password","value":"hunter22"}');
const MASKED = SECRET.replace("hunter22", "***");

function outcomesOf(wire: string): readonly string[] {
  return decode(wire).map((each) => (each.ok ? each.value.type : each.error.reason));
}

describe("several lines in a frame", () => {
  it("are read like separate frames, indented or not", async () => {
    const text = fc
      .tuple(anyValidMessage, fc.nat(2))
      .map(([message, indent]) => JSON.stringify(JSON.parse(encode(message)), null, indent));

    await fc.assert(
      fc.property(
        fc.array(text, { minLength: 1, maxLength: 4 }),
        fc.constantFrom("\n", "\r\n", "\n\n "),
        (texts, end) => {
          expect(decode(texts.join(end) + end)).toEqual(texts.flatMap((each) => decode(each)));
        },
      ),
    );
  });

  it("lose only the line that is cut off, wherever the cut is", () => {
    const indented = JSON.stringify(JSON.parse(EVENT), null, 2);
    for (let length = 1; length < EVENT.length; length++) {
      const wire = [EVENT, EVENT.slice(0, length), indented, `[${EVENT}]`].join("\n");
      expect(outcomesOf(wire)).toEqual(["event", "not-json", "event", "event"]);
    }
  });

  it("split into parts that add up to the frame", async () => {
    const unit = fc.constantFrom("{", "}", "[", "]", '"', "\\", "\n", " ", "x", EVENT);
    await fc.assert(
      fc.property(fc.string({ unit, maxLength: 30 }), (wire) => {
        expect(
          frameParts(wire)
            .map(({ text }) => text)
            .join(""),
        ).toBe(wire);
      }),
    );
  });

  it("share the limit of a batch", () => {
    expect(decode("{}\n".repeat(100_000))).toHaveLength(100_000);
    expect(outcomesOf("{}\n".repeat(100_001))).toEqual(["batch-too-long"]);
    expect(outcomesOf(`[${"1,".repeat(50_000)}1]\n`.repeat(2))).toEqual(["batch-too-long"]);
  });

  it("are masked one by one", () => {
    expect(redactFrame(`${SECRET}\n{"password":"hunter\n${EVENT}\r\n${SECRET}`)).toBe(
      `${MASKED}\n{"password":"***\n${EVENT}\r\n${MASKED}`,
    );
  });
});

describe("a binary frame", () => {
  it("is read if it is text in UTF-8", () => {
    expect(binaryFrameText(new TextEncoder().encode('\u{feff}["é"]'))).toBe('["é"]');
    expect(binaryFrameText(Uint8Array.of(0x7b, 0xff))).toBeUndefined();
    expect(binaryFrameText(Uint8Array.of(8, 1))).toBeUndefined();
  });

  it("loses no message and leaks no secret through a stray byte", () => {
    const latin1 = `${EVENT.replace("ping", "mkdir caf\u{e9}")}\n${SECRET}`;
    const bytes = Uint8Array.from(latin1, (character) => character.charCodeAt(0));
    expect(outcomesOf(binaryFrameText(bytes) ?? "")).toEqual(["event", "event"]);
    const text = `${EVENT.replace("ping", "mkdir caf\u{fffd}")}\n${MASKED}`;
    const line = `${JSON.stringify([0, "f", text])}\n`;
    expect(createLineWriter()(START, "b", btoa(latin1))).toBe(line);
    expect(redactRecording(`[0,"b","${btoa(latin1)}"]\n`)).toBe(line);
  });

  it("is played and masked where a recording has it in Base64", () => {
    const line = `[5,"b","${btoa(SECRET)}"]\n`;
    expect([...readRecording(line)]).toEqual([{ type: "frame", at: 5, text: SECRET }]);
    expect([...readRecording(redactRecording(line))]).toMatchObject([{ text: MASKED }]);
  });
});

describe("a numeric uuid", () => {
  it.each(["7", "10276657743932975437"])("is read as the text %s", (id) => {
    const node = '{"uuid": ID,"addr":"https://me:hunter22@host","raft":{"votedFor":ID}}';
    const origin = '{"cuts":[{"from":ID,"to":1}],"witnesses":{"own":[1, ID],"heard":[]}}';
    for (const form of [
      `{"type":"state","data":{"nodes":[${node}],"origin":${origin}}}`,
      `[{"type":"nodechange","data":{"action":"add","node":${node}}}]`,
      `${EVENT}\n{"type":"event","data":{"event":{"source":0,"target":ID}}}`,
    ]) {
      const numeric = form.replaceAll("ID", id);
      const quoted = form.replaceAll("ID", `"${id}"`);
      expect(decode(numeric)).toEqual(decode(quoted));
      expect(decode(redactFrame(numeric))).toEqual(decode(redactFrame(quoted)));
    }
  });

  it("is read in problems, explanations and origins", () => {
    const read = (a: unknown, b: unknown): readonly unknown[] => [
      readProblem({
        id: "p",
        kind: "k",
        sentence: "s",
        from: 1,
        members: [a],
        sides: [[a], [b]],
        links: [{ from: a, to: b }],
        lastSigns: [{ member: a, seenBy: b, at: 1 }],
      }),
      readExplanation({ id: "e", type: "election", at: 1, node: a, before: b, voters: [a] }),
      readOrigin({ reach: [{ from: a, hears: [a], misses: [b] }] }),
    ];

    expect(read(0, 1)).toEqual(read("0", "1"));
  });
});

it("reads null in problems and explanations as absent, at any depth", () => {
  const withValue = (value: null | undefined): string =>
    JSON.stringify({
      type: "state",
      data: { nodes: [] },
      problems: [{ id: "p", until: value, evidence: [{ at: value }] }],
      explanations: [{ id: "e", firstSeen: value }],
    });
  expect(decode(withValue(null))).toStrictEqual(decode(withValue(undefined)));
});
