/** Asks `status` and `history` about one watch, and marks their answers. */
import type { Report } from "#diagnosis/core/answer/index.ts";
import { verdictsOf } from "../../../support/verdicts.ts";
import { entriesOf } from "../../laws/stream.ts";
import { type Mark, claimsIn, markClaims } from "./marks.ts";
import type { Second } from "./view-run.ts";
import { type Watch, streamOf } from "./watches.ts";

/** The answer at one second, or one reign that was told. */
export interface Judged {
  readonly watch: Watch;
  readonly at: number;
  readonly marks: readonly Mark[];
  readonly truth: string;
  readonly said: string;
}

type ToldReign = Pick<Report["leaders"][number], "name" | "from" | "until">;

const REIGN_SLACK_S = 2;

export function scoreWatch(watch: Watch): readonly Judged[] {
  const { run, seconds, from, until } = watch;
  const times = new Set([...seconds.map(({ at }) => at * 1_000 - from), until - from]);
  const stream = streamOf(watch);
  const verdicts = verdictsOf(entriesOf(stream, run.start + from), times);

  const answers = seconds.map((second): Judged => {
    const moment = { watch, at: second.at, truth: truthText(second) };
    const verdict = verdicts.findLast(({ at }) => from + at <= second.at * 1_000);
    if (verdict === undefined) return { ...moment, marks: ["errors"], said: "nothing" };
    const claims = claimsIn(verdict);
    const said = `${verdict.sentence} (exit ${claims.code}, ${claims.confirmed} up, leaders: ${claims.leaders.join() || "none"})`;
    return { ...moment, marks: markClaims(claims, watch, second), said };
  });

  return [...answers, ...scoreReigns(verdicts.at(-1)?.report.leaders ?? [], watch, stream[0]?.at)];
}

/** Each reign that is told needs a real one of its own, of that member at about that time. */
export function scoreReigns(
  told: readonly ToldReign[],
  watch: Watch,
  greetedAt = 0,
): readonly Judged[] {
  const { run, hosts } = watch;
  const unused = new Set(run.reigns);

  return told.map(({ name, ...times }): Judged => {
    const begin = watch.from + times.from;
    const from = begin / 1_000;
    const until = (watch.from + (times.until ?? Infinity)) / 1_000;
    const own = run.reigns.filter((reign) => reign.name === name);

    const judged = {
      watch,
      at: Math.round(from),
      truth: `${name} led ${own.map((reign) => spanText(reign.from, reign.until)).join(", ") || "never"}`,
      said: `a reign of ${name} ${spanText(from, until)}`,
    };

    // A late viewer can't tell that the leader in its greeting is out of date.
    const isGreeting =
      times.from < greetedAt + 1_000 &&
      hosts.some((host) => host.calls(name, "leader", watch.from));
    if (isGreeting && !own.some((reign) => reign.from <= from && from <= reign.until)) {
      return { ...judged, marks: ["reigns", "unknowable"] };
    }

    // After a gap in all streams, a reign may be told again.
    const isAfterGap = hosts.every((host) =>
      host.hasReopened({ from: begin - 5_000, until: begin + 100 }),
    );
    const real = own
      .filter((reign) => isAfterGap || unused.has(reign))
      .find((reign) => reign.from - REIGN_SLACK_S <= until && from <= reign.until + REIGN_SLACK_S);
    if (real === undefined) return { ...judged, marks: ["reigns", "inventedReigns"] };

    unused.delete(real);
    return { ...judged, marks: ["reigns"] };
  });
}

function spanText(from: number, until: number): string {
  return `from ${from.toFixed(1)} s to ${until === Infinity ? "the end" : `${until.toFixed(1)} s`}`;
}

function truthText({ fault, leader, claimToLead, takePart, running, writes }: Second): string {
  const lists = Object.entries({ claiming: claimToLead, "taking part": takePart, running });
  return [
    fault ?? "calm",
    `${leader ?? "nobody"} leads`,
    ...lists.map(([what, names]) => `${what}: ${names.join() || "none"}`),
    writes === null ? "idle" : `writes ${writes ? "work" : "fail"}`,
  ].join("; ");
}
