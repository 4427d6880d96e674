import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { readRun } from "./server/exporter-runs.ts";
import { runCommand } from "./server/run-command.ts";
import { verdictsOf } from "./verdicts.ts";

it.each(["pfsd-split-merged", "hashicorp-one-link"])(
  "the verdicts of %s are those of status on its first seconds",
  async (name) => {
    const { text, entries } = readRun(name);
    const verdicts = verdictsOf(text).filter((_, index) => index % 5 === 0);
    expect(new Set(verdicts.map(({ code }) => code)).size).toBeGreaterThan(1);

    for (const { at, code, state, leaders } of verdicts) {
      const lines = 1 + entries.filter((entry) => entry.at <= at).length;
      const input = Readable.from([Buffer.from(text.split("\n").slice(0, lines).join("\n"))]);
      const real = await runCommand(["status", "-", "--json"], { input });
      expect([real.code, JSON.parse(real.out)]).toMatchObject([
        code,
        { status: { state, leaders } },
      ]);
    }
  },
);
