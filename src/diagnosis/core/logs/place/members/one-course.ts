/**
 * Checks whether one pfsd member could have written these lines in this order. Where time goes back
 * its clock may have jumped, but the member would have continued in the same state.
 */
import type { LoggedFact } from "../../read/log-reader.ts";
import { JUMP_MS, NOTICE_MS, PING_ROUND_MS, REPEAT_MS } from "../../read/times.ts";
import { hostOf } from "./addresses.ts";

type Run = readonly LoggedFact[];

/**
 * Whether the writer does something impossible without a restart: it campaigns while leading, its
 * term goes back, or it logs after exiting.
 */
export function breaksItsCourse(facts: readonly LoggedFact[]): boolean {
  return coursesOf(facts).some((runs) => {
    let leads = false;
    let term = 0;
    let stopped = Infinity;
    let stood = Infinity;

    return runs.some((run) => {
      if (stopped < Infinity) stopped = beginOf(run);
      return run.some(({ fact, term: own, time: { at } }) => {
        if (fact.type === "started") {
          leads = false;
          term = 0;
          stopped = Infinity;
        }

        if (fact.trouble === "shutdown") stopped = at;
        if (fact.role === "follower") leads = false;

        // A deposed leader may campaign once before it logs that it has stopped leading.
        if (fact.role === "candidate" && leads) {
          if (at > stood + JUMP_MS) return true;
          stood = at;
        }

        if (fact.type !== "role" || own === undefined) return at > stopped + NOTICE_MS;
        const isBroken = own < term || (leads && own > term);
        leads = true;
        term = own;
        stood = Infinity;

        return isBroken;
      });
    });
  });
}

/** Whether one peer is replaced by another where time goes back, as between two members' logs. */
export function changesPeers(facts: readonly LoggedFact[]): boolean {
  return coursesOf(facts).some((runs) =>
    runs.slice(1).some((later, index) => {
      const earlier = runs[index] ?? [];
      if ([earlier, later].some((run) => endOf(run) - beginOf(run) < REPEAT_MS)) return false;

      // Compare hosts if they differ, because a member that restarts may get another port.
      const hosts = new Set([...earlier, ...later].flatMap(addressIn).map(hostOf));
      const peersIn = (run: Run): readonly string[] =>
        run.flatMap(addressIn).map((address) => (hosts.size > 1 ? hostOf(address) : address));

      const hasStranger = (run: Run, seam: number, other: Run): boolean => {
        const known = new Set(peersIn(other));
        const near = run.filter(
          ({ fact, time }) => fact.type === "pinged" && Math.abs(time.at - seam) <= PING_ROUND_MS,
        );
        return peersIn(near).some((peer) => !known.has(peer));
      };

      return (
        hasStranger(earlier, endOf(earlier), later) && hasStranger(later, beginOf(later), earlier)
      );
    }),
  );
}

/**
 * Whether three runs cover the same period with coinciding pings. Clock jumps can't explain that.
 */
export function hasThreeLogs(facts: readonly LoggedFact[]): boolean {
  const pingsIn = (run: Run): ReadonlySet<string> =>
    new Set(run.flatMap(({ fact, time }) => (fact.type === "pinged" ? fact.other + time.at : [])));
  return coursesOf(facts).some((runs) =>
    runs.slice(2).some((third, index) => {
      const [first = [], second = []] = runs.slice(index, index + 2);
      const pings = [first, second, third].flatMap((run) => [...pingsIn(run)]);
      return differ(first, third) && new Set(pings).size < pings.length;
    }),
  );
}

/** Splits the facts where time goes back, or forward by more than `gapMs`. */
export function runsOf(facts: readonly LoggedFact[], gapMs: number): readonly Run[] {
  const runs: LoggedFact[][] = [];
  for (const logged of facts) {
    const run = runs.at(-1);
    const step = logged.time.at - endOf(run ?? []);
    if (run !== undefined && step >= -JUMP_MS && step <= gapMs) {
      run.push(logged);
    } else {
      runs.push([logged]);
    }
  }

  return runs;
}

/**
 * Splits a log into parts without missing or repeated lines, and each part where time goes back.
 */
function coursesOf(facts: readonly LoggedFact[]): readonly (readonly Run[])[] {
  // Without pings, the log may have been filtered.
  if (!facts.some(({ fact }) => fact.type === "pinged")) return [];
  const runs = runsOf(facts, PING_ROUND_MS);
  const courses: Run[][] = [];

  runs.forEach((run, index) => {
    if (differ(runs[index - 1] ?? [], run)) {
      courses.at(-1)?.push(run);
    } else {
      courses.push([run]);
    }
  });

  return courses;
}

/** Whether two runs cover the same period with different lines. */
function differ(one: Run, other: Run): boolean {
  const from = Math.max(beginOf(one), beginOf(other));
  const until = Math.min(endOf(one), endOf(other));
  const told = (run: Run): string =>
    JSON.stringify(
      run.flatMap(({ fact, term, time: { at } }) =>
        at > from && at < until ? [at, fact, term] : [],
      ),
    );
  return told(one) !== told(other);
}

function beginOf(run: Run): number {
  return run[0]?.time.at ?? Infinity;
}

function endOf(run: Run): number {
  return run.at(-1)?.time.at ?? -Infinity;
}

function addressIn({ fact }: LoggedFact): readonly string[] {
  return fact.isAddress === true && fact.other !== undefined ? [fact.other] : [];
}
