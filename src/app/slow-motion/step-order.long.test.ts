/**
 * Pins the order of the steps in the replays of the recorded fixtures. A link names a step by its
 * number (`?election=…&step=3`), so a step that is added, dropped or moved sends old links to
 * another one. Steps are described by their messages and roles, so their words may change freely.
 *
 * After adding a fixture, run this file with `-u`, which must only add lines. If it changes a line,
 * restore the order, or say in the changelog which links now open at another step.
 */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { replaysIn, watchRun } from "../../../tests/support/app/exporter-runs.ts";
import type { ReplayStep } from "../../core/history/replay/index.ts";
import type { EntryId } from "../../core/stream/replicated-log/index.ts";
import type { Session } from "../store/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { writeReplayOf } from "./writes.ts";

const FIXTURES = new URL("../../../tests/fixtures/exporter-runs/", import.meta.url);
const SUFFIX = ".ndjson.gz";

/** Describes a step without its words: its kind, who changes role, and who sends to whom. */
function describeStep({ kind, write, changes, messages, cluster }: ReplayStep): string {
  const nameOf = (uuid: string): string => cluster.nodes.get(uuid)?.commonName || uuid;
  const roles = changes.map(({ node, status }) => `${nameOf(node)}=${status}`);
  const arrows = messages.map(({ source, target }) => `${nameOf(source)}>${nameOf(target)}`);
  return [write?.phase ?? kind, ...roles, ...new Set(arrows)].join(" ");
}

/** Makes one line of a replay, in which each step has the number that a link gives it. */
function describeReplay(title: string, steps: readonly ReplayStep[]): string {
  return `${title}: ${steps.map((step, index) => `${index + 1} ${describeStep(step)}`).join("; ")}`;
}

function electionLines(session: Session): readonly string[] {
  return replaysIn(session).map(({ span, replay }) => {
    // Links count the single steps, however the player folds them.
    const steps = replay?.folded.flatMap((step) => step.parts ?? step) ?? [];
    const end = span.to === undefined ? "the end" : `${Math.round(span.to)} ms`;
    return describeReplay(`election until ${end}`, steps);
  });
}

/** Replays the first and the last entry of each term, among the committed and the overwritten. */
function writeLines(session: Session): readonly string[] {
  const { members, committed } = replicatedLogOf(session).logsAt(session.liveTime());
  const overwritten = [...members.values()].flatMap((log) => log.overwritten ?? []);
  const entries = new Map<string, EntryId>();
  for (const { first, last, term } of [...committed, ...overwritten])
    for (const index of [first, last]) entries.set(`write ${index}-${term}`, { index, term });
  return [...entries].flatMap(([title, entry]) => {
    const replay = writeReplayOf(session, entry);
    return replay === undefined ? [] : describeReplay(title, replay.steps);
  });
}

test("links to a step of a recorded election or write keep their step", async () => {
  const files = readdirSync(FIXTURES).filter((file) => file.endsWith(SUFFIX));
  const lines = files.toSorted().flatMap((file) => {
    const name = file.slice(0, -SUFFIX.length);
    const { live } = watchRun(name);
    return [...electionLines(live), ...writeLines(live)].map((line) => `${name}, ${line}\n`);
  });
  await expect(lines.join("")).toMatchFileSnapshot("step-order.txt");
});
