import { expect, it } from "vitest";
import { readLogs } from "./read-logs.ts";

it("refuses endless logs by name, once they have more facts than there is room for", async () => {
  async function* parts(count: number, role: string) {
    for (let term = 1; term <= count; term += 1) {
      yield await Promise.resolve(
        `2026-01-05 10:00:01.0 I | raft: a1 became ${role} at term ${term}\n`,
      );
    }
  }

  const read = (count: number, role = "follower") =>
    readLogs({ texts: [{ name: "a.log", parts: parts(count, role) }], notes: [] }, 2026, {
      room: 5,
    });

  expect((await read(5)).logs.facts).toHaveLength(5);
  await expect(read(Infinity)).rejects.toMatchObject({ file: "a.log", fault: "limit" });

  // An election needs more room than its line.
  await expect(read(2, "leader")).rejects.toThrow("more than 5 events");
});

it(
  "reads only the beginning of a very long line, also inside a large part",
  { tags: "long" },
  async () => {
    const line = "2026-01-05 10:00:01.0 I | raft: a1 became leader at term 2";
    const text = `${line}\n`.repeat(2_000) + `${line} ${"x".repeat(3_000_000)}\n${line}\n`;
    async function* parts() {
      yield await Promise.resolve(new TextEncoder().encode(text));
    }

    const { logs } = await readLogs(
      { texts: [{ name: "a.log", parts: parts() }], notes: [] },
      2026,
    );

    expect(logs.assumed.join()).toContain("Only the first 1 MB of each line is read");
    expect(logs.facts.at(-1)?.line).toBe(2_002);
  },
);
