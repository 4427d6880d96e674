/** Tells the logs of a cluster's members from the other files of a folder or an archive. */
import { entryOf } from "#viewer/core/base/index.ts";
import type { LoggedFact } from "./log-fact.ts";
import { MARK, LineBlock, systemsMarked, wordSearch } from "./search/line-block.ts";
import { RAFT_ONLY_WORDS } from "./search/raft-words.ts";
import { signsIn } from "./signs/signs-in-line.ts";
import { SYSTEMS, factsIn } from "./systems/index.ts";
import { Fingerprints } from "./warnings/fingerprints.ts";
import { unwrap } from "./wrappers/unwrap.ts";

/** A program that has written facts to a file. */
interface Writer extends Pick<LoggedFact, "file" | "system" | "program"> {
  isOfRaft: boolean;
  isClient: boolean;
  /** True if the program has logged nothing but starts and shutdowns. */
  isBare: boolean;
}

export class MembersLogs {
  readonly #writers = new Map<string, Writer>();
  #seen = 0;

  /**
   * Returns the writers that are members (rule 9 of the diagnosis). `facts` may only grow between
   * calls.
   *
   * Any program may log a start or a shutdown. So if some writers log roles or votes, another
   * writer counts only if it has the same system and program and isn't a client. If it logs only
   * starts and shutdowns, its file must also be near theirs.
   */
  choose(facts: readonly LoggedFact[]): readonly Writer[] {
    let writer: Writer | undefined;
    for (; this.#seen < facts.length; this.#seen += 1) {
      const { file, system, program, fact } = facts[this.#seen] as LoggedFact;
      if (writer?.file !== file || writer.system !== system || writer.program !== program) {
        const fresh = { file, system, program, isOfRaft: false, isClient: false, isBare: true };
        writer = entryOf(this.#writers, `${file}\n${system}\n${program}`, () => fresh);
      }
      writer.isOfRaft ||= ["role", "follows", "voted", "pinged"].includes(fact.type);
      writer.isClient ||= fact.type === "client";
      writer.isBare &&= fact.type === "started" || fact.trouble === "shutdown";
    }

    const all = [...this.#writers.values()];
    const sure = all.filter((each) => each.isOfRaft);

    const isAlike = ({ file, system, program, isClient, isBare }: Writer): boolean =>
      !isClient &&
      sure.some(
        (each) =>
          each.system === system &&
          (program ?? each.program) === each.program &&
          (!isBare || areNearby(file, each.file)),
      );

    return sure.length === 0 ? all : all.filter((each) => each.isOfRaft || isAlike(each));
  }
}

/** Whether the two paths differ in at most one folder. */
function areNearby(...files: readonly [string, string]): boolean {
  const [one = [], other = []] = files.map((file) => file.split(/[/\\]/).slice(0, -1));
  return one.filter((folder) => !other.includes(folder)).length <= 1;
}

const HAS_TIME = /\d:\d\d:\d\d|\b1\d{9}/;
/** The source file and line in a klog header, which identify the logging statement. */
const KLOG_SITE = /[IWE]\d{4} [\d:.]{15} +\d+ (\w+\.go:\d+)\]/;
const KNOWN_LIMIT = 200_000;

/** Returns a quick test of whether some lines could be from a member's log. */
export function logProbe(year: number): (lines: Uint8Array) => boolean {
  const search = wordSearch();
  /** The fingerprints and source locations of the lines that have already been rejected. */
  const known = new Set<number | string>();

  return (lines) => {
    const block = new LineBlock(lines, search);
    const fingerprints = new Fingerprints(block.bytes);

    return block.found.marked.some((marked) => {
      const { from, to, marks } = marked;
      if ((marks & MARK.raft) === 0) return false;

      const fingerprint = fingerprints.of(marked);
      if (known.has(fingerprint)) return false;

      const text = block.text(from, to);
      if (RAFT_ONLY_WORDS.test(text)) return true;

      const site = KLOG_SITE.exec(text)?.[1];
      const statement = site === undefined ? fingerprint : `${marks} ${site}`;
      if (!known.has(statement) && tells(text, marks, year)) return true;

      if (known.size < KNOWN_LIMIT) known.add(fingerprint).add(statement);
      return false;
    });
  };
}

function tells(text: string, marks: number, year: number): boolean {
  if (!HAS_TIME.test(text)) return false;
  const line = unwrap(text, year);
  if (line.time === undefined) return false;
  if (factsIn(line, systemsMarked(marks, SYSTEMS))?.facts?.length) return true;
  return signsIn({ text, marks }, line, [], undefined)?.system !== undefined;
}
