/** Describes what happens during a lesson's step, with a sentence for everything worth noticing. */

import type { NodeId } from "../raft/index.ts";
import {
  type StatusCause,
  type Fact,
  type FactListener,
  type Microseconds,
  type Operation,
  type World,
  explain,
  hostOf,
} from "../simulation/index.ts";

export interface LessonEvent {
  readonly at: Microseconds;
  readonly text: string;
}

/** A listener for a world, and the events that it collects. */
export function collectEvents(): {
  readonly onFact: FactListener;
  readonly events: readonly LessonEvent[];
} {
  const events: LessonEvent[] = [];
  const onFact: FactListener = (fact, world) => {
    for (const text of sentencesOf(fact, world)) events.push({ at: fact.at, text });
  };
  return { onFact, events };
}

function sentencesOf(fact: Fact, world: World): readonly string[] {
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
