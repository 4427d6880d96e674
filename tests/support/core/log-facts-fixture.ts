/** Builds facts of the members a, b and c without log lines, to test one step of a history. */
import { FactIndex } from "#diagnosis/core/logs/history/fact-index.ts";
import { Lives } from "#diagnosis/core/logs/history/lives.ts";
import type { LeadershipSources } from "#diagnosis/core/logs/history/open-leadership.ts";
import { Roster } from "#diagnosis/core/logs/history/roster.ts";
import type { LogEvidence } from "#diagnosis/core/logs/place/log-evidence.ts";
import type { LogMember, TimedFact } from "#diagnosis/core/logs/place/members/members.ts";
import type { Habits, LogFact } from "#diagnosis/core/logs/read/log-fact.ts";
import { keptOf } from "#diagnosis/core/logs/read/records/kept-facts.ts";
import { termIn } from "#diagnosis/core/logs/read/records/fact-record.ts";

export type Step = readonly [second: number, writer: "a" | "b" | "c", fact: LogFact];

const START = Date.UTC(2026, 0, 5, 10);
const MEMBERS = ["a", "b", "c"].map((name): LogMember => ({
  name,
  names: [name],
  files: [`${name}.log`],
}));

const timeAt = (second: number): number => START + second * 1_000;
export const secondOf = (at: number): number => (at - START) / 1_000;

export function named(name: string): LogMember {
  const member = MEMBERS.find((each) => each.name === name);
  if (member === undefined) throw new Error(`There is no member ${name}.`);
  return member;
}

/** Most users need `steps` sorted by time. Each member's log ends with its last step. */
export function createSources(steps: readonly Step[], habits: Habits = {}): LeadershipSources {
  const facts = steps.map(createFact);
  const members = { all: MEMBERS, facts, named, unowned: [], mixed: new Set<string>() };
  const ends = new Map(facts.map(({ owner, at }) => [owner, at]));
  const evidence: Partial<LogEvidence> = { members, habits, signs: [] };

  const lines = {
    facts,
    members,
    habits,
    ends,
    index: new FactIndex(facts, named),
    endUndated: new Set<LogMember>(),
    unfetched: new Set<LogMember>(),
    lacksStarts: false,
  };

  const roster = new Roster(facts, evidence as LogEvidence, ends);
  return { ...lines, lives: new Lives(lines), roster, begins: new Map(), uncovered: [], signs: [] };
}

function createFact([second, writer, fact]: Step, index: number): TimedFact {
  const at = timeAt(second);
  const file = `${writer}.log`;

  return {
    fact: keptOf(fact),
    term: termIn(fact),
    owner: named(writer),
    at,
    time: { at, precisionMs: 1, hasZone: true },
    file,
    line: index + 1,
    source: `${file}\n`,
    system: "etcd",
  };
}
