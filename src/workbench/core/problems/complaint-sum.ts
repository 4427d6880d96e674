/** Adds up the complaints that several members have logged about one. */
import type { Complaints } from "./finding.ts";

/** The number and the times of all these complaints. Undefined if there are none. */
export function sumOfComplaints(all: readonly Complaints[]): Complaints | undefined {
  return all.reduce<Complaints | undefined>(
    (sum, each) =>
      sum === undefined
        ? each
        : {
            count: sum.count + each.count,
            from: Math.min(sum.from, each.from),
            until: Math.max(sum.until, each.until),
            fault: sum.fault === each.fault ? sum.fault : undefined,
          },
    undefined,
  );
}
