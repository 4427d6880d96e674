import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type EmbedRequest, TEXT_LIMIT, readRequest } from "./embed-request.ts";

const asked = (message: object) => readRequest({ raftglass: 1, ...message })?.request;
const done = (value: EmbedRequest) => ({ ok: true, value });

describe("what the page around asks for", () => {
  test.each<[object, EmbedRequest]>([
    [{ type: "ping" }, { type: "ping" }],
    [{ type: "play", more: "is ignored" }, { type: "play" }],
    [{ type: "pause" }, { type: "pause" }],
    [{ type: "next" }, { type: "next" }],
    [{ type: "previous" }, { type: "previous" }],
    [
      { type: "seek", at: 12.5 },
      { type: "seek", at: 12.5 },
    ],
    [
      { type: "speed", speed: -2 },
      { type: "speed", speed: -2 },
    ],
    [
      { type: "load", recording: "[0,{}]", title: "one" },
      { type: "load", load: { type: "recording", title: "one", value: "[0,{}]" } },
    ],
    [
      { type: "load", sample: true },
      { type: "load", load: { type: "sample" } },
    ],
    [
      { type: "load", lesson: "election/votes" },
      { type: "load", load: { type: "lesson", value: "election/votes" } },
    ],
    [
      { type: "load", run: "abc" },
      { type: "load", load: { type: "run", value: "abc" } },
    ],
    [
      { type: "load", simulation: { voters: 3, seed: 9 } },
      { type: "load", load: { type: "simulation", value: { voters: 3, seed: 9 } } },
    ],
    [
      { type: "load", simulation: true },
      { type: "load", load: { type: "simulation", value: {} } },
    ],
    [
      { type: "load", recording: "", title: 7 },
      { type: "load", load: { type: "recording", title: "a recording", value: "" } },
    ],
    [
      { type: "load", exporter: "host" },
      { type: "load", load: { type: "exporter", value: "host" } },
    ],
  ])("%j", (message, ask) => {
    expect(asked(message)).toEqual(done(ask));
  });

  test.each([
    [{ type: "steal" }, "The types that are understood"],
    [{}, "The types that are understood"],
    [{ type: "seek" }, "at is the instant"],
    [{ type: "seek", at: Number.NaN }, "at is the instant"],
    [{ type: "seek", at: "0" }, "at is the instant"],
    [{ type: "speed" }, "speed is a number"],
    [{ type: "speed", speed: 0 }, "speed is a number"],
    [{ type: "speed", speed: 1e9 }, "speed is a number"],
    [{ type: "load" }, "load names one of"],
    [{ type: "load", sample: true, run: "a" }, "load names one of"],
    [{ type: "load", recording: 7 }, "recording is a text"],
    [{ type: "load", exporter: "h".repeat(3_000) }, "at most 2048"],
    [{ type: "load", simulation: { voters: 99 } }, "voters is"],
    [{ type: "load", simulation: { seed: 1.5 } }, "seed is"],
  ])("is answered with what is wrong: %j", (message, sentence) => {
    const ask = asked(message);
    expect(ask?.ok === false && ask.error).toContain(sentence);
  });

  test("a recording is bounded", () => {
    const ask = asked({ type: "load", recording: "x".repeat(TEXT_LIMIT + 1) });
    expect(ask?.ok).toBe(false);
  });

  test("another version is refused with the supported one", () => {
    const ask = readRequest({ raftglass: 2, type: "ping" })?.request;
    expect(ask?.ok === false && ask.error).toContain("version 1");
  });

  test("what is not meant for us is none of our business, and nothing throws", async () => {
    for (const data of [undefined, null, 1, "raftglass", [], {}, { type: "ping" }]) {
      expect(readRequest(data)).toBeUndefined();
    }
    await fc.assert(
      fc.property(fc.object(), fc.anything(), (message, id) => {
        const parsed = readRequest({ ...message, raftglass: 1, id });
        expect(["string", "number", "undefined"]).toContain(typeof parsed?.id);
      }),
    );
  });
});
