/** What happens during a lesson's step, for its transcript: a sentence for each event. */
import type { StatusCause } from "#classroom/core/simulation/world/fact.ts";
import { type PlannedStep, playStep } from "#classroom/core/lessons/index.ts";
import type { NodeId } from "#classroom/core/raft/index.ts";
import {
  type WorldFact,
  type Microseconds,
  type Operation,
  type World,
  hostOf,
} from "#classroom/core/simulation/index.ts";
import { explain } from "./explain.ts";

interface LessonEvent {
  readonly at: Microseconds;
  readonly text: string;
}

/** Plays the step again. */
export function eventsOf({ step, before }: PlannedStep): readonly LessonEvent[] {
  const events: LessonEvent[] = [];
  playStep(step.id, step, { world: before, actions: [] }, (fact, world) => {
    for (const text of sentencesOf(fact, world)) events.push({ at: fact.at, text });
  });
  return events;
}

function sentencesOf(fact: WorldFact, world: World): readonly string[] {
  const nameOf = (node: NodeId): string => hostOf(world, node)?.name ?? `node-${node}`;
  const { type } = fact;
  if (type === "stepped") return explain(fact, nameOf).map(({ text }) => text);
  if (type === "status") return [`${nameOf(fact.host)} ${CAUSES[fact.cause]}`];
  if (type !== "called" && type !== "returned" && type !== "given-up") return [];

  const { operation } = fact;
  const name = nameOf(operation.node);
  if (type === "called") return [`A client ${requestText(operation)} at ${name}.`];
  if (type === "returned") return [answerText(operation, name)];

  return [`The client at ${name} that ${requestText(operation)} gave up waiting: no answer came.`];
}

const CAUSES: Readonly<Record<StatusCause, string>> = {
  crash: "crashed.",
  restart: "restarted with what is on its disk.",
  pause: "was paused.",
  resume: "runs again.",
  wipe: "lost its disk.",
  join: "started, with an empty log.",
  removal: "was shut down: its removal is committed.",
  failure: "failed.",
};

function requestText({ kind, key, value }: Operation): string {
  return kind === "write" ? `writes ${key}=${value}` : `reads ${key}`;
}

function answerText({ kind, key, value, result }: Operation, name: string): string {
  if (kind === "write") return `${name} told its client that ${key}=${value} is done.`;
  return `${name} answered the read of ${key}: ${result ?? "no value"}.`;
}
