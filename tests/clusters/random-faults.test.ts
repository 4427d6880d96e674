/** The runner of `npm run verify -- faults` works. Its verdicts depend on timing, and aren't judged. */
import { expect, it, onTestFinished } from "vitest";
import { ExportedRaft } from "../support/exporter/exported-raft.ts";
import { verdictAt } from "../support/verdicts.ts";
import { buildMember, runReal } from "../verification/faults/real-cluster.ts";
import { textOf } from "../verification/faults/score.ts";
import { trueSeconds } from "../verification/faults/truth.ts";

it("records real members while one is killed, and the truth has its death", async () => {
  const builder = new ExportedRaft();
  onTestFinished(() => builder.remove());
  const faults = [
    { kind: "kill", from: 1_000, until: 60_000, target: "follower", choice: 0 },
  ] as const;
  const spells = [{ from: 0, writesPerSecond: 3 }];
  const schedule = { voters: 3, spells, faults, lengthMs: 6_000 };
  const observed = await runReal(schedule, await buildMember(builder));

  const victim = observed.schedule.find(({ kind }) => kind === "kill")?.on;
  expect(trueSeconds(observed).flatMap(({ why }) => why)).toContain(`${victim} out`);
  const members = verdictAt(textOf(observed.lines))?.answer.members ?? [];
  expect(members.map(({ name }) => name).toSorted()).toEqual(["n1", "n2", "n3"]);
});
