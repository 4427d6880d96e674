import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { Program, Setup } from "./finding.ts";
import { KINDS, type ProblemKind } from "./kinds.ts";
import { problemOf } from "./problems.ts";

const PROGRAMS: readonly (Program | undefined)[] = ["etcd", "consul", "vault", "nats", undefined];
const manual = readFileSync(new URL("../../../../docs/problems.md", import.meta.url), "utf8");

const setupOf = (program: Program | undefined): Setup => ({
  program,
  members: ["a", "b", "c"],
  voters: 3,
  nameOf: (uuid) => `n-${uuid}`,
  isLearner: () => false,
  lacksLog: () => false,
  settingsOf: () => ({}),
  time: () => "09:14:52",
});

describe.each(Object.keys(KINDS) as ProblemKind[])("%s", (kind) => {
  it("has a heading in the manual", () => {
    expect(manual).toContain(`\n### ${kind}\n`);
  });

  it("has whole sentences, while it lasts and after, with and without members", () => {
    const variants = [[], ["c"]].flatMap((members) =>
      [undefined, 9].flatMap((until) => PROGRAMS.map((program) => ({ members, until, program }))),
    );
    for (const { program, ...rest } of variants) {
      const finding = {
        kind,
        from: 1,
        count: 2,
        confidence: "proven",
        evidence: [],
        ...rest,
      } as const;

      const { sentence, next } = problemOf(finding, setupOf(program));
      for (const text of [sentence, next.check]) {
        expect(text).toMatch(/^(?:[A-Z]|n-).*[.?]$/);
        expect(text).not.toMatch(/undefined|NaN| {2}| [.,]/);
      }
    }
  });
});
