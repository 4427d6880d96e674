/**
 * Watches whether every stream has a leader, at a bounded cost. Only the list of all streams in
 * `/jsz` shows that in every version: `/raftz` needs 2.11 and lists one account, and `/healthz`
 * passes a leader without a quorum and writes each failed check to the server's log.
 */
import type { ProcessClock } from "../../../shared/clock.ts";
import { TOO_LARGE } from "../client/failure.ts";
import { ANSWER_LIMIT } from "../client/http-client.ts";
import type { ClusterFacts, Symptom } from "../cluster-facts.ts";
import { HOLD_MS } from "../problems/symptoms.ts";
import type { NatsServer } from "./server.ts";
import { type LeaderlessStream, type StreamList, leaderlessIn } from "./stream-leaders.ts";

export interface StreamWatch {
  /** Lists the streams if that is due. `down`: the ids of the servers known to be down. */
  readonly poll: (down: ReadonlySet<string>) => Promise<void>;
  readonly facts: () => Pick<ClusterFacts, "symptoms" | "warning" | "unchecked">;
}

type ListedServer = Pick<NatsServer, "url" | "status" | "overview" | "failure" | "listStreams">;

/** The two paces of listing: the bytes per millisecond from one server, and the shortest interval. */
const CALM = { rate: 20, intervalMs: 2_000 };
const ALERT = { rate: 500, intervalMs: 1_000 };
/** How long the faster pace lasts after the servers change, since elections may follow. */
const ALERT_MS = 30_000;
/** The long-term limit on the bytes read, however often the servers change. */
const BUDGET = { rate: 40, bytes: 2 * ALERT_MS * ALERT.rate };
/** Viewers are warned if lists are further apart than this, since an outage may then go unseen. */
const NOTED_INTERVAL_MS = 10_000;
const NOT_LISTED = "the streams could not be listed";

export function createStreamWatch(
  servers: readonly ListedServer[],
  clock: ProcessClock,
): StreamWatch {
  let leaderless = new Map<string, LeaderlessStream & { readonly since: number }>();
  let listedAt = -Infinity;
  let alertUntil = -Infinity;
  let bytes = 0;
  let credit = BUDGET.bytes;
  let total = 0;
  let peak = 0;
  let failedRounds = 0;
  let signature = "";
  let failure = "";
  let isListing = false;

  const confirmed = (): readonly LeaderlessStream[] =>
    [...leaderless.values()].filter(({ since }) => listedAt - since >= HOLD_MS);

  const takeOver = (lists: readonly StreamList[], down: ReadonlySet<string>, at: number): void => {
    const streams = leaderlessIn(lists, down);
    // A missing stream counts as deleted only if every server has sent its list.
    const isWhole = lists.length === servers.filter((server) => server.status()).length;
    const next = new Map(isWhole ? [] : [...leaderless].filter(([key]) => !streams.has(key)));
    total = streams.size + next.size;

    for (const [key, stream] of streams) {
      if (stream === undefined) continue;
      if (!leaderless.has(key)) alertUntil = at + ALERT_MS;
      next.set(key, { ...stream, since: leaderless.get(key)?.since ?? at });
    }

    leaderless = next;
    listedAt = at;
    peak = confirmed().length === 0 ? 0 : Math.max(peak, confirmed().length);
  };

  const list = async (asked: readonly ListedServer[], down: ReadonlySet<string>): Promise<void> => {
    const at = clock.now();
    credit = Math.min(BUDGET.bytes, credit + (at - listedAt) * BUDGET.rate);
    const answers = await Promise.all(asked.map((server) => server.listStreams()));
    const lists = answers.flatMap((answer) => (answer.ok ? answer.value : []));
    const errors = answers.flatMap((answer) => (answer.ok ? [] : answer.error));
    const sizes = lists.map((each) => each.bytes);

    bytes = errors.includes(TOO_LARGE)
      ? ANSWER_LIMIT
      : sizes.length > 0
        ? Math.max(...sizes)
        : bytes;

    credit -= bytes;
    // A single failure is usually a server that has just stopped.
    failedRounds = errors.length === 0 ? 0 : failedRounds + (errors.includes(TOO_LARGE) ? 2 : 1);
    failure = failedRounds < 2 ? "" : (errors[0]?.text ?? "");
    takeOver(lists, down, at);
  };

  return {
    async poll(down) {
      const answering = servers.filter((server) => server.status() && !server.failure());
      const now = JSON.stringify([answering.map(signatureOf), [...down]]);
      if (now !== signature && bytes > 0) alertUntil = clock.now() + ALERT_MS;
      signature = now;
      const hasStreams = answering.some((server) => server.overview()?.streamCount);
      const { rate, intervalMs } = clock.now() < alertUntil && credit > 0 ? ALERT : CALM;
      const isDue = clock.now() - listedAt >= Math.max(intervalMs, bytes / rate);
      if (isListing || !isDue || (!hasStreams && leaderless.size === 0)) return;

      isListing = true;
      await list(answering, down);
      isListing = false;
    },
    facts() {
      const intervals = Math.ceil(bytes / CALM.rate / NOTED_INTERVAL_MS);
      const rarely = `Streams are checked only every ${(intervals * NOTED_INTERVAL_MS) / 1_000} s.`;
      const warning =
        failure === ""
          ? intervals > 1 && rarely
          : `A server's streams can't be checked: ${failure}.`;
      const hasStreams = servers.some((server) => server.overview()?.streamCount);

      const unchecked =
        leaderless.size > confirmed().length
          ? "a stream had no leader when it was last listed"
          : hasStreams && (listedAt === -Infinity || failedRounds > 0) && NOT_LISTED;

      const symptoms = symptomsOf(confirmed(), total, peak);
      return { symptoms, ...(warning && { warning }), ...(unchecked && { unchecked }) };
    },
  };
}

/** Values that change when streams may have lost their leaders. They need no extra request. */
function signatureOf({ status, overview }: ListedServer): unknown {
  return [status()?.identity.serverId, status()?.leader, overview()?.streamsLed];
}

function symptomsOf(
  all: readonly LeaderlessStream[],
  total: number,
  peak: number,
): readonly Symptom[] {
  const isCertain = all.some((stream) => stream.isCertain);
  const told = all.filter((stream) => stream.isCertain === isCertain);
  if (told.length === 0) return [];

  const names = told.map(({ name }) => name).toSorted();
  return [
    {
      kind: "no-majority",
      topic: isCertain ? "streams" : "streams of some",
      detail: "no leader",
      members: [],
      others: [...new Set(told.flatMap(({ informants }) => informants))],
      groups: { names, total, noun: { one: "stream", many: "streams" }, hasMetadata: false },
      amount: peak,
      effect: isCertain ? "no-leader" : "risk",
      confidence: isCertain ? "proven" : "probable",
      evidence: told.slice(0, 2).map(({ evidence }) => evidence),
    },
  ];
}
