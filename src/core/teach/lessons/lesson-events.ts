/** What happens during a lesson's step: a sentence for each event, and the clients' requests. */
import type { NodeId } from "../raft/index.ts";
import {
  type Fact,
  type FactListener,
  type Microseconds,
  type Operation,
  type StatusCause,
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

export interface ClientRequest {
  readonly client: number;
  readonly node: NodeId;
  readonly calledAt: Microseconds;
  /** "x = red" for a write, "x?" for a read. */
  readonly text: string;
  /** Absent while the client waits, or when it has given up. */
  readonly answer?: { readonly at: Microseconds; readonly text: string };
}

/** The requests after `fact` has happened. */
export function withFact(requests: readonly ClientRequest[], fact: Fact): readonly ClientRequest[] {
  if (fact.type === "called") {
    const { client, node, kind, key, value } = fact.operation;
    const text = kind === "write" ? `${key} = ${value}` : `${key}?`;
    return [...requests, { client, node, calledAt: fact.at, text }];
  }
  if (fact.type !== "returned") return requests;
  const { client, kind, key, result } = fact.operation;
  const text = kind === "write" ? "✓ saved" : `${key} = ${result ?? "nothing"}`;
  const answered = requests.findIndex(
    (each) => each.client === client && each.answer === undefined,
  );
  return requests.map((each, index) =>
    index === answered ? { ...each, answer: { at: fact.at, text } } : each,
  );
}
