/** What a step leaves behind, in a form in which Figure 2 and the simulator can be compared. */
import {
  NOBODY,
  type NodeId,
  type RaftMessage,
  type RaftNode,
  type RaftRole,
  type StepInput,
  type StepOutput,
  lastIndex,
  lastTerm,
} from "../raft/index.ts";

export type NameOf = (node: NodeId) => string;
export type MessageWith<Field extends string> = Extract<RaftMessage, Record<Field, unknown>>;

export interface Step {
  readonly before: RaftNode;
  readonly input: StepInput;
  readonly output: StepOutput;
}

/** A field is compared only if both sides define it. A leader has no timer, for example. */
export interface Outcome {
  reply: boolean | "none" | undefined;
  role: RaftRole;
  currentTerm: number;
  votedFor: NodeId;
  votes: number | undefined;
  voteRequest: string | undefined;
  lastEntry: string;
  lastIncludedIndex: number;
  commitIndex: number;
  timer: "restarted" | "left running" | undefined;
  /** Whether currentTerm, votedFor and the log are saved before anything is sent. */
  disk: "up to date" | "behind";
  nextIndex: Map<NodeId, number>;
  matchIndex: Map<NodeId, number>;
}

export interface Difference {
  readonly field: keyof Outcome;
  /** The field in words, with its follower if it has one. */
  readonly label: string;
  readonly actual: string;
  readonly expected: string;
}

const LABELS: Partial<Record<keyof Outcome, string>> = {
  reply: "the reply",
  role: "the role",
  votes: "the count of votes",
  voteRequest: "the request",
  lastEntry: "the last entry",
  timer: "the timer",
  disk: "the disk",
};

export function indexAndTerm(index: number, term: number): string {
  return `${index} of term ${term}`;
}

export function voteRequestText(index: number, term: number): string {
  return `lastLogIndex ${index}, lastLogTerm ${term}`;
}

/** The outcome of a step that leaves the server as it is. */
export function unchanged(node: RaftNode): Outcome {
  const { role, log } = node;
  const followers = node.progress.filter((member) => member.node !== node.id);

  return {
    reply: "none",
    role,
    currentTerm: node.term,
    votedFor: node.vote,
    votes: role === "candidate" ? node.votes.filter(({ granted }) => granted).length : undefined,
    voteRequest: undefined,
    lastEntry: indexAndTerm(lastIndex(log), lastTerm(log)),
    lastIncludedIndex: log.snapshot.index,
    commitIndex: node.commitIndex,
    timer: role === "leader" ? undefined : "left running",
    disk: "up to date",
    nextIndex: new Map(followers.map((member) => [member.node, member.nextIndex])),
    matchIndex: new Map(followers.map((member) => [member.node, member.matchIndex])),
  };
}

/** What the simulator did. */
export function outcomeOf(step: Step): Outcome {
  const { node, write, messages } = step.output;
  const request = messages.find((message) => "lastLogTerm" in message);
  const isVoteSaved = write === undefined || (write.term === node.term && write.vote === node.vote);

  return {
    ...unchanged(node),
    reply: replyOf(step),
    voteRequest: request && voteRequestText(request.lastLogIndex, request.lastLogTerm),
    timer: timerOf(step),
    disk: isVoteSaved && node.writtenTo === lastIndex(node.log) ? "up to date" : "behind",
  };
}

export function replyOf({ output }: Step): boolean | "none" {
  for (const message of output.messages) {
    if ("granted" in message) return message.granted;
    if ("success" in message) return message.success;
  }
  return "none";
}

function timerOf({ before, input, output: { node } }: Step): Outcome["timer"] {
  if (node.role === "leader") return undefined;
  if (node.electionElapsed > 0) return "left running";
  // If the timer had only just started, a restart shows only if a new timeout was drawn.
  const hadRun = before.electionElapsed > 0 || input.type === "tick";
  return hadRun || node.random !== before.random ? "restarted" : undefined;
}

export function differencesOf(expected: Outcome, actual: Outcome, name: NameOf): Difference[] {
  const differences: Difference[] = [];
  const compare = (field: keyof Outcome, label: string, wanted?: Value, found?: Value): void => {
    if (wanted === undefined || found === undefined || wanted === found) return;
    differences.push({ field, label, expected: `${wanted}`, actual: `${found}` });
  };
  for (const field of Object.keys(expected) as (keyof Outcome)[]) {
    if (field === "nextIndex" || field === "matchIndex") {
      for (const [id, index] of expected[field]) {
        compare(field, `${field}[${name(id)}]`, index, actual[field].get(id));
      }
    } else if (field === "votedFor") {
      compare(field, field, voteText(expected[field], name), voteText(actual[field], name));
    } else {
      compare(field, LABELS[field] ?? field, expected[field], actual[field]);
    }
  }

  return differences;
}

type Value = string | number | boolean;

export function voteText(votedFor: NodeId, name: NameOf): string {
  return votedFor === NOBODY ? "null" : name(votedFor);
}
