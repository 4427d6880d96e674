/**
 * Lets the Raft in this folder run with each of its bugs, and in sound variants, and prints what
 * `raftglass check` finds in what they report.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { check } from "#server/commands/check.ts";

/** So many of the 25 bugs must be found in a minute of faults. */
const WANTED = 20;

/** The bugs that run in a lab's tests, and the rule that must find each. */
const LAB_BUGS: Readonly<Record<string, string>> = {
  "lab-appends-repeated-entries": "unmade-entry",
  "lab-applies-each-entry-in-a-thread": "applied-out-of-order",
  "lab-does-not-count-itself": "stuck-commit",
  "lab-leader-applies-before-it-commits": "different-commands",
  "lab-refuses-with-its-old-term": "old-term-reply",
  "lab-sends-its-old-term-with-its-new-log": "contradictory-message",
  "lab-votes-twice": "two-votes",
  "lab-votes-without-looking-at-logs": "stale-vote",
  "lab-waits-for-all-votes": "failed-elections",
};

interface BrokenRule {
  readonly kind: string;
  readonly atMs: number;
  readonly level: string;
  readonly section?: string;
}

/** Returns the exit code. `words` may hold a seed, and `--some` for only a share of the runs. */
export async function main(words: readonly string[]): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), "own-raft-"));
  const seed = words.find((word) => /^\d+$/.test(word)) ?? "1";
  const which = words.includes("--some") ? "some" : "all";
  const source = new URL(".", import.meta.url);
  try {
    execFileSync("go", ["run", ".", folder, seed, which], { cwd: source, stdio: "inherit" });
    const counts = { bugs: 0, found: 0, labBugs: 0, variants: 0, reported: 0 };
    for (const file of readdirSync(folder).toSorted()) {
      const name = file.replace(".ndjson", "");
      const findings = await rulesBrokenIn(join(folder, file));
      const [first] = findings;
      const kinds = [...new Set(findings.map(({ kind }) => kind))];
      const found =
        first === undefined ? "nothing" : `${(first.atMs / 1e3).toFixed(1)} s  ${kinds.join(", ")}`;
      process.stdout.write(`${name.padEnd(42)} ${found}\n`);

      if (name.startsWith("bug-")) {
        counts.bugs += 1;
        if (first !== undefined) counts.found += 1;
      } else if (name.startsWith("sound-")) {
        counts.variants += 1;
        if (findings.some(({ level }) => level === "wrong" || !mayBeInDoubt(name))) {
          counts.reported += 1;
        }
      } else if (kinds.includes(LAB_BUGS[name] ?? "")) {
        counts.labBugs += 1;
      }
    }

    const { bugs, found, labBugs, variants, reported } = counts;
    const allLabBugs = Object.keys(LAB_BUGS).length;

    process.stdout.write(
      `${found} of ${bugs} bugs found, ${labBugs} of ${allLabBugs} in a lab's tests by their ` +
        `rule, ${reported} of ${variants} sound runs reported.\n`,
    );

    return reported > 0 || found < (WANTED / 25) * bugs || labBugs < allLabBugs ? 1 : 0;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Where lines don't say their instance, what a stopped one wrote may be noted. */
function mayBeInDoubt(name: string): boolean {
  return name.startsWith("sound-lab-") && !name.includes("instances");
}

/** Some that are only noted are no bugs: a leader that does not know yet that its term is over. */
async function rulesBrokenIn(file: string): Promise<readonly BrokenRule[]> {
  let json = "";
  const io = {
    out: (line: string) => {
      json += line;
    },
    err: () => {},
    data: () => {},
    stop: new AbortController().signal,
  };

  await check([file], { for: 0, json: true }, io);
  const { findings, notUnderstood } = JSON.parse(json) as {
    readonly findings: readonly BrokenRule[];
    readonly notUnderstood: readonly string[];
  };
  if (notUnderstood.length > 0) throw new Error(`${file}: ${notUnderstood.join()} not understood`);

  return findings.filter(({ level, section }) => level === "wrong" || section !== undefined);
}
