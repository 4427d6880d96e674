/** How every bridge starts: asks each URL, collects the failures, and refuses mixed clusters. */
import { type Result, fail, listOf, ok } from "#viewer/core/base/index.ts";
import { type RequestFailure, type RequestFailureKind, faultOf } from "./client/failure.ts";

export interface ClusterSearch<Target, Found> {
  /** One for each URL that the user gave. */
  readonly targets: readonly Target[];
  readonly ask: (target: Target) => Promise<Result<Found, RequestFailure>>;
  /** Why two servers can't be watched together: the rest of a sentence that starts "A and B". */
  readonly conflictOf: (a: Found, b: Found) => string | undefined;
  /** The first sentence if no URL can be used. */
  readonly notFound: string;
  /**
   * The advice if no URL can be used, by kind of failure. The first entry that applies is printed.
   */
  readonly advice: AdviceByKind;
  /** The advice if no entry of `advice` applies. */
  readonly checkAddress: string;
  /** One of the URLs is known to be right. */
  readonly hasAnswered?: boolean | undefined;
  /** Asks again after a timeout, if no URL can be used: this machine may be the slow one. */
  readonly triesTwice?: boolean;
}

type AdviceByKind = Readonly<Partial<Record<RequestFailureKind, string>>>;

export interface FoundCluster<Found> {
  /** What was found at each usable URL, in the order of the URLs. */
  readonly found: readonly [Found, ...Found[]];
  /** A sentence for each URL that can't be used. */
  readonly complaints: readonly string[];
}

export const DIFFERENT_CLUSTERS = "belong to different clusters. Give the URLs of only one.";

const ALL_DOWN =
  "If the address is right, the servers that were asked are down, or cut off from this machine.";
const READ_LOGS = "The servers' logs may say why: raftglass history LOG...";

const SLOW = "The address is right, but the server or this machine is slow. Try again.";
const ETCDCTL_FILES = ["ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY"];

const ACCESS_ADVICE: AdviceByKind = {
  certificate: "Pass the CA certificate with --cacert, or a client certificate with --cert.",
  "client-port": "Use the monitoring port of NATS, usually 8222 (nats-server -m 8222).",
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
  if (first === undefined) {
    return search.triesTwice === true && failures.some(({ kind }) => kind === "timeout")
      ? findCluster({ ...search, triesTwice: false, hasAnswered: isAddressRight(search, failures) })
      : fail(notFoundText(search, failures));
  }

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

type SearchWords = Pick<
  ClusterSearch<unknown, unknown>,
  "notFound" | "advice" | "checkAddress" | "hasAnswered"
>;

function isAddressRight(search: SearchWords, failures: readonly FailedUrl[]): boolean {
  return [search, ...failures].some(({ hasAnswered }) => hasAnswered);
}

export function notFoundText(search: SearchWords, failures: readonly FailedUrl[]): string {
  const isTls = failures.some(({ kind }) => kind === "certificate");
  const ignored = isTls ? ETCDCTL_FILES.filter((name) => process.env[name]) : [];
  return [
    search.notFound,
    ...failures.map(complaintOf),
    adviceOn(search, failures),
    ...(ignored.length > 0 ? [`Raftglass doesn't read ${listOf(ignored)}.`] : []),
  ].join(" ");
}

function adviceOn(search: SearchWords, failures: readonly FailedUrl[]): string {
  const withKind = (kind: string) => failures.find((failure) => failure.kind === kind);
  const advice = Object.entries({ ...ACCESS_ADVICE, ...search.advice }).find(([kind]) =>
    withKind(kind),
  );
  if (advice !== undefined) return advice[1];
  if (isAddressRight(search, failures)) return withKind("timeout") ? SLOW : READ_LOGS;

  const wrong = withKind("scheme");
  const lost = withKind("lost");
  if (wrong !== undefined) return `Use ${withOtherScheme(wrong)}.`;

  // If the scheme is wrong, etcd just closes the connection.
  const check = lost
    ? `The scheme may be wrong: try ${withOtherScheme(lost)}.`
    : search.checkAddress;
  return failures.every((failure) => faultOf(failure))
    ? `${check} ${ALL_DOWN} ${READ_LOGS}`
    : check;
}

function withOtherScheme({ url }: FailedUrl): string {
  return url.replace(/^https?/, (scheme) => (scheme === "http" ? "https" : "http"));
}
