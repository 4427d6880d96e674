/** How every bridge starts: asks each URL, collects the failures, and refuses mixed clusters. */
import { type Result, fail, ok } from "../../src/core/base/index.ts";
import { type RequestFailure, type RequestFailureKind, faultOf } from "./client/failure.ts";

export interface ClusterSearch<Target, Found> {
  /** One for each URL that the user gave. */
  readonly targets: readonly Target[];
  readonly ask: (target: Target) => Promise<Result<Found, RequestFailure>>;
  /** Why two servers can't be watched together: the rest of a sentence that starts "A and B". */
  readonly conflictOf: (a: Found, b: Found) => string | undefined;
  /** The first sentence if no URL can be used. */
  readonly notFound: string;
  /** What to do then, by the kind of failure. The first entry that applies is printed. */
  readonly advice: AdviceByKind;
  /** The advice if no entry applies. */
  readonly checkAddress: string;
}

type AdviceByKind = Readonly<Partial<Record<RequestFailureKind, string>>>;

export interface FoundCluster<Found> {
  /** In the order of the URLs. */
  readonly found: readonly [Found, ...Found[]];
  /** A sentence for each URL that can't be used. */
  readonly complaints: readonly string[];
}

export const DIFFERENT_CLUSTERS = "belong to different clusters. Give the URLs of only one.";

const ALL_DOWN =
  "If the address is right, the servers that were asked are down, or cut off from this machine. " +
  "Their logs may say why: raftglass history LOG...";

const ACCESS_ADVICE: AdviceByKind = {
  certificate: "Pass the CA certificate with --cacert, or a client certificate with --cert.",
  login: "Check the user name and password.",
};

export async function findCluster<Target extends { readonly url: string }, Found>(
  search: ClusterSearch<Target, Found>,
): Promise<Result<FoundCluster<Found & Target>, string>> {
  const asked = await Promise.all(
    search.targets.map(async (target) => ({ target, answer: await search.ask(target) })),
  );
  const found = asked.flatMap(({ target, answer }) =>
    answer.ok ? [{ ...target, ...answer.value }] : [],
  );
  const failures = asked.flatMap(({ target: { url }, answer }) =>
    answer.ok ? [] : [{ url, ...answer.error }],
  );
  const [first, ...others] = found;
  if (first === undefined) return fail(notFoundText(search, failures));
  for (const [index, a] of found.entries()) {
    for (const b of found.slice(index + 1)) {
      const conflict = search.conflictOf(a, b);
      if (conflict !== undefined) return fail(`${a.url} and ${b.url} ${conflict}`);
    }
  }
  return ok({ found: [first, ...others], complaints: failures.map(complaintOf) });
}

type FailedUrl = RequestFailure & { readonly url: string };

function complaintOf({ url, text }: FailedUrl): string {
  return `Can't use ${url}: ${text}.`;
}

export function notFoundText(
  search: Pick<ClusterSearch<unknown, unknown>, "notFound" | "advice" | "checkAddress">,
  failures: readonly FailedUrl[],
): string {
  const advice = Object.entries({ ...ACCESS_ADVICE, ...search.advice }).find(([kind]) =>
    failures.some((failure) => failure.kind === kind),
  );
  const outage =
    !advice && failures.every((failure) => faultOf(failure) !== undefined) ? [ALL_DOWN] : [];
  const next = advice?.[1] ?? search.checkAddress;
  return [search.notFound, ...failures.map(complaintOf), next, ...outage].join(" ");
}
