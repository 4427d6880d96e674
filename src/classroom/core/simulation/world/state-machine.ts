/**
 * The replicated state machine: keys and values, and each client's last command, so that a command
 * that was sent twice is applied once (dissertation, section 6.3).
 */

import type { LogEntry, LogIndex, Snapshot } from "../../raft/index.ts";
import { type Command, commandIn } from "./operation.ts";

export interface StateMachine {
  /** The last entry that was applied. */
  readonly applied: LogIndex;
  /** Sorted by key. */
  readonly values: readonly Pick<Command, "key" | "value">[];
  /** The most recent clients, newest last; at most SESSION_LIMIT. */
  readonly sessions: readonly ClientSession[];
}

/**
 * A client and its newest applied command. The client's older commands are skipped from then on.
 */
type ClientSession = Pick<Command, "client" | "sequence">;

/** How many clients the state machine remembers. */
const SESSION_LIMIT = 256;

export const EMPTY_MACHINE: StateMachine = { applied: 0, values: [], sessions: [] };

export function storedValue(machine: StateMachine, key: string): string | undefined {
  return machine.values.find((pair) => pair.key === key)?.value;
}

/** The state machine after it has applied the entry. */
export function applyEntry(machine: StateMachine, entry: LogEntry): StateMachine {
  const applied = entry.index;
  const command = commandIn(entry);
  if (command === undefined || isKnown(machine, command)) return { ...machine, applied };

  const { client, sequence, key, value } = command;
  const others = machine.sessions.filter((session) => session.client !== client);
  const values = [...machine.values.filter((pair) => pair.key !== key), { key, value }];

  return {
    applied,
    values: values.toSorted((a, b) => (a.key < b.key ? -1 : 1)),
    sessions: [...others.slice(-SESSION_LIMIT + 1), { client, sequence }],
  };
}

/** Converts the state machine to the text that a snapshot stores. */
export function machineText({ values, sessions }: StateMachine): string {
  return JSON.stringify({ values, sessions });
}

/** Restores a state machine from a snapshot, whose text `machineText` has written. */
export function machineFrom({ index, data }: Snapshot): StateMachine {
  if (data === "") return { ...EMPTY_MACHINE, applied: index };
  const { values, sessions } = JSON.parse(data) as Pick<StateMachine, "values" | "sessions">;
  return { applied: index, values, sessions };
}

function isKnown(machine: StateMachine, { client, sequence }: Command): boolean {
  const session = machine.sessions.find((known) => known.client === client);
  return session !== undefined && session.sequence >= sequence;
}
