/** Separates other programs' warnings from the members' own, in a file that holds both. */
import { entryOf } from "#viewer/core/base/index.ts";
import type { LoggedFact } from "../read/log-fact.ts";
import { stemOf } from "../read/warnings/fingerprints.ts";
import type { ShapeTally } from "../read/warnings/warning-collector.ts";

export interface MemberLines {
  readonly facts?: readonly Pick<LoggedFact, "source" | "program">[];
  /** The hosts that may be members, though none of their lines is about Raft. */
  readonly unusedHosts?: readonly string[];
}

/**
 * The stems of the host and program names on members' lines in one file. `undefined` stands for
 * lines without such a name.
 */
type Writers = Record<"hosts" | "programs", Set<string | undefined>>;

/**
 * Returns a function that names the program or host behind a warning, unless that is a member. This
 * works only for files in which all of the members' lines name their writer too.
 */
export function outsidersIn({
  facts = [],
  unusedHosts = [],
}: MemberLines): (tally: ShapeTally) => string | undefined {
  const programs = new Map<string, Set<string | undefined>>();
  const noPrograms = (): Set<string | undefined> => new Set();
  facts.forEach(({ source, program }) => {
    entryOf(programs, source, noPrograms).add(program);
  });

  const byFile = new Map<string, Writers>();
  for (const [source, own] of programs) {
    const [file = "", host] = source.split("\n");
    const writers = entryOf(byFile, file, (): Writers => ({
      hosts: new Set(),
      programs: new Set(),
    }));
    writers.hosts.add(host ? stemOf(host) : undefined);
    for (const program of own) writers.programs.add(program && stemOf(program));
  }

  return ({ file, host, program }) => {
    const writers = byFile.get(file);
    if (writers === undefined) return undefined;
    if (isOther(program, writers.programs)) return program;
    return isOther(host, writers.hosts) && !unusedHosts.includes(host ?? "") ? host : undefined;
  };
}

function isOther(name: string | undefined, stems: ReadonlySet<string | undefined>): boolean {
  return name !== undefined && !stems.has(undefined) && !stems.has(stemOf(name));
}
