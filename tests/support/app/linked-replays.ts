/** For tests: a session's replays, and their steps as links number them. */
import { numberedIn } from "#workbench/app/slow-motion/step-links.ts";
import { writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import type { Session } from "#workbench/app/store/index.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import type { EntryId } from "#workbench/core/stream/replicated-log/index.ts";
import { replaysIn } from "./exporter-runs.ts";

interface LinkedReplay {
  readonly title: string;
  readonly steps: readonly ReplayStep[];
}

export function linkedReplays(session: Session, name: string): readonly LinkedReplay[] {
  const replays = [...electionsIn(session), ...writesIn(session)];
  return replays.map(({ title, steps }) => ({ title: `${name}, ${title}`, steps }));
}

/** Describes a step without its words: its kind, who changes role, and who sends to whom. */
function describeStep({ kind, write, changes, messages, cluster }: ReplayStep): string {
  const nameOf = (uuid: string): string => cluster.nodes.get(uuid)?.commonName || uuid;
  const roles = changes.map(({ node, status }) => `${nameOf(node)}=${status}`);
  const arrows = messages.map(({ source, target }) => `${nameOf(source)}>${nameOf(target)}`);
  return [write?.phase ?? kind, ...roles, ...new Set(arrows)].join(" ");
}

/** Makes one line of a replay, in which each step has the number that a link gives it. */
export function numberedSteps({ title, steps }: LinkedReplay): string {
  const numbered = numberedIn(steps);
  return `${title}: ${numbered.map((step, index) => `${index + 1} ${describeStep(step)}`).join("; ")}\n`;
}

function electionsIn(session: Session): readonly LinkedReplay[] {
  return replaysIn(session).map(({ span, replay }) => {
    // Links count the single steps, however the player folds them.
    const steps = replay?.folded.flatMap((step) => step.parts ?? step) ?? [];
    const end = span.to === undefined ? "the end" : `${Math.round(span.to)} ms`;
    return { title: `election until ${end}`, steps };
  });
}

/** Replays the first and the last entry of each term, among the committed and the overwritten. */
function writesIn(session: Session): readonly LinkedReplay[] {
  const { members, committed } = replicatedLogOf(session).logsAt(session.liveTime());
  const overwritten = [...members.values()].flatMap((log) => log.overwritten ?? []);
  const entries = new Map<string, EntryId>();
  for (const { first, last, term } of [...committed, ...overwritten]) {
    for (const index of [first, last]) entries.set(`write ${index}-${term}`, { index, term });
  }

  return [...entries].flatMap(([title, entry]) => {
    const replay = writeReplayOf(session, entry);
    return replay === undefined ? [] : { title, steps: replay.steps };
  });
}
