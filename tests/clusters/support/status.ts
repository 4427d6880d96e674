/** Asks a real cluster with `raftglass status`. */
import { expect } from "vitest";
import { runCommand } from "../../support/server/run-command.ts";

/** On a busy machine it may say less, and is asked again. It must never call trouble healthy. */
export async function expectAnswer(words: readonly string[], code: number, says: RegExp) {
  const codes: number[] = [];
  const ask = async () => {
    const ran = await runCommand(["status", ...words]);
    codes.push(ran.code);
    return { ...ran, out: ran.out.replaceAll(/\s+/g, " ") };
  };
  await expect.poll(ask).toEqual({ code, out: expect.stringMatching(says) as unknown, err: "" });
  expect(codes.includes(0)).toBe(code === 0);
}
