import { expect, it } from "vitest";
import { fileOf, readInputs } from "#tests/support/core/index.ts";
import { FRAME_LIMIT } from "#viewer/core/protocol/index.ts";
import { RECORDING_LIMITS } from "../stream/recording/index.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";

const MESSAGE = '{"type":"state","data":{"nodes":[]}}';
const LONG = "x".repeat(RECORDING_LIMITS.lineLetters + 2_000_000);
const PAGE = '<html><title>a · Raftglass</title>\n<script type="application/x-ndjson">';

it.each([
  [
    "a recording",
    `[0,${MESSAGE}]\n`,
    `[1,"f","${"x".repeat(RECORDING_LIMITS.lineBytes + 2_000_000)}"]\n`,
  ],
  ["JSON", `${MESSAGE}\n`, `{"type":"event","data":"${LONG}"}\n`],
  ["server-sent events", `data: ${MESSAGE}\n\n`, `data: ${LONG}\n\n`],
  ["a program's output", '{"node":"S1","role":"leader","term":3}\n', `${LONG}\n`],
  ["a replay page", `[0,${MESSAGE}]\n`, `${LONG}\n`],
])("a line that is too long for %s is named, and the next is read", async (form, line, long) => {
  const read = async (middle: string) => {
    const content = (form === "a replay page" ? PAGE : "") + line + middle + line;
    const { text = "", notes } = await readInputs(fileOf("a", content, 1_000_000));
    const recording = parseRecording(text);
    if (!recording.ok) throw new Error(recording.error);
    const { frames, complaints } = recording.value;
    return { frames: frames.length, said: [...notes, ...complaints].join(" ") };
  };

  expect(await read(long)).toEqual({
    frames: (await read("")).frames,
    said: expect.stringMatching(/ \d+ MB/) as unknown,
  });
});

it.each([
  ["", "漢"],
  ["", "\\u6f22"],
  [PAGE, "\\u003c"],
])("the longest frame is read after %j, with each character written as %s", async (head, sign) => {
  const content = `${head}[0,${MESSAGE}]\n[1,"f","${sign.repeat(FRAME_LIMIT)}"]\n`;
  const { text = "" } = await readInputs(fileOf("a", content, 1_000_000));
  const recording = parseRecording(text);
  expect(recording.ok && recording.value.frames[1]?.wire.length).toBe(FRAME_LIMIT);
});
