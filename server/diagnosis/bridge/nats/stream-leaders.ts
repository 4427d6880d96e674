/** Finds the streams without a working leader in the lists that servers gave at the same time. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { Evidence } from "#viewer/core/protocol/index.ts";
import { type StreamGroup, peerOf } from "./nats-responses.ts";
import { CONTACT_LOST_MS } from "./reachability.ts";

/** The streams that have a replica on one server. */
export interface StreamList {
  /** The server's id in Raft groups. */
  readonly id: string;
  readonly url: string;
  readonly streams: readonly StreamGroup[];
}

export interface LeaderlessStream {
  /** The stream's name as the server logs it, such as “ACCOUNT > ORDERS”. */
  readonly name: string;
  /** False if the replicas that we can't ask may have a leader. */
  readonly isCertain: boolean;
  /** The ids of the servers that list the stream. */
  readonly informants: readonly string[];
  readonly evidence: Evidence;
}

type StreamView = Omit<StreamList, "streams"> & { readonly stream: StreamGroup };

/**
 * Maps every listed stream to its lack of a leader, or to undefined if it has one. `down` has the
 * servers that are known to be down.
 */
export function leaderlessIn(
  lists: readonly StreamList[],
  down: ReadonlySet<string>,
): ReadonlyMap<string, LeaderlessStream | undefined> {
  const views = lists.flatMap(({ id, url, streams }) =>
    streams.map((stream) => ({ id, url, stream })),
  );
  const asked = new Set([...lists.map(({ id }) => id), ...down]);
  const byStream = groupBy(views, ({ stream }) => `${stream.account} ${stream.name}`);

  return new Map(
    [...byStream].map(([key, own]) => {
      const works = own.some((view) => hasLeader(view, own, asked));
      return [key, works ? undefined : described(own, asked)];
    }),
  );
}

/**
 * Whether one server's view shows a working leader. A follower is not believed about a leader in
 * `asked`, which has answered itself or is known to be down.
 */
function hasLeader(
  view: StreamView,
  all: readonly StreamView[],
  asked: ReadonlySet<string>,
): boolean {
  const { id, stream } = view;
  if (stream.leader === "") return false;

  const leader = peerOf(stream.leader);
  const others = stream.replicas.filter((replica) => replica.id !== id);
  const heard = others.filter(({ contact }) => (contact?.ago ?? Infinity) <= CONTACT_LOST_MS);
  if (leader !== id) return !asked.has(leader) && heard.some((replica) => replica.id === leader);

  // A server that has just started reports a stream as if it had the only replica and led it.
  if (others.length === 0) {
    return all.every((each) => each === view || stream.pending?.includes(each.id));
  }

  // A leader without a quorum keeps its role for up to 20 s, so count its contacts.
  return 2 * (heard.length + 1) > others.length + 1;
}

function described(
  views: readonly [StreamView, ...StreamView[]],
  asked: ReadonlySet<string>,
): LeaderlessStream {
  const informants = views.map(({ id }) => id);
  const named = views.flatMap(({ stream }) => stream.replicas.map(({ id }) => id));
  const replicas = new Set([...informants, ...named]);
  const unasked = [...replicas].filter((id) => !asked.has(id));
  const claimant = views.find(({ id, stream }) => peerOf(stream.leader) === id);
  const { url, stream } = views.find((view) => view.stream.leader === "") ?? claimant ?? views[0];
  const name = `${stream.accountName} > ${stream.name}`;
  const unheard = stream.leader === "" ? "" : " (not in contact with a majority)";

  return {
    name,
    isCertain: claimant !== undefined || 2 * unasked.length <= replicas.size,
    informants,
    evidence: { text: `cluster.leader: "${stream.leader}"`, note: `${url}/jsz, ${name}${unheard}` },
  };
}
