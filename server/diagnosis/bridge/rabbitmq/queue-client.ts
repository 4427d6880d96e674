/** Reads the queue's status from whichever management API answers. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import { NO_ANSWER, type RequestFailure } from "../client/failure.ts";
import { createSingleRequest } from "../client/pacing.ts";
import type { ManagementApi, QueueFailure } from "./management-api.ts";
import type { QueueResponse } from "./management-responses.ts";

export interface QueueStatus extends QueueResponse {
  /** When the request was sent and answered, on the process clock. */
  readonly askedAt: number;
  readonly answeredAt: number;
}

/** One node's view of the queue, which differs from others' in a partition. */
export interface QueueView extends QueueStatus {
  /** When the node first named this leader, or none. -Infinity if that has never changed. */
  readonly leaderSince: number;
  /** The members that the node can't reach, each with the time at which it first said so. */
  readonly lostSince: ReadonlyMap<string, number>;
}

/**
 * How long the last status stays valid, unless every API has failed. A frozen node delays responses
 * by 2 to 4 s.
 */
const HOLDS_MS = 10_000;

/** The polling interval for the other APIs, whose views are only compared with the main one. */
const COMPARE_EVERY_MS = 1_000;

const OTHER_CLUSTER: QueueFailure = { text: "it belongs to another cluster", restMs: 5_000 };

/**
 * Whether two responses are about different queues. Members change one at a time, so two responses
 * about the same queue always share some.
 */
export function isOtherQueue({ members }: QueueResponse, known: QueueResponse): boolean {
  return !members.some((node) => known.members.includes(node));
}

function viewAfter(before: QueueView | undefined, now: QueueStatus): QueueView {
  const lost = now.members.filter((node) => !now.online.has(node));
  const since = before?.leaderSince ?? -Infinity;
  const hasChanged = before !== undefined && before.leader !== now.leader;
  return {
    ...now,
    leaderSince: hasChanged ? now.askedAt : since,
    lostSince: new Map(lost.map((node) => [node, before?.lostSince.get(node) ?? now.askedAt])),
  };
}

/** `first` is the status that the first of `apis` has already returned. */
export function createQueueClient(
  apis: readonly [ManagementApi, ...ManagementApi[]],
  first: QueueStatus,
  clock: ProcessClock,
) {
  let status = first;
  let [last] = apis;

  const sources = apis.map((api, index) => ({
    api,
    request: createSingleRequest(clock),
    hasFailed: false,
    notBefore: 0,
    askedAt: -Infinity,
    view: index === 0 ? viewAfter(undefined, first) : undefined,
  }));

  const readQueue = async (
    source: (typeof sources)[number],
    isNeeded: boolean,
  ): Promise<Result<void, RequestFailure>> => {
    const askedAt = clock.now();
    source.askedAt = askedAt;
    const answer = await source.api.queue();
    const answeredAt = clock.now();

    const fails = ({ restMs, ...why }: QueueFailure): Result<void, RequestFailure> => {
      source.hasFailed = true;
      source.notBefore = answeredAt + restMs;
      return fail(why);
    };
    if (!answer.ok) return fails(answer.error);

    // Any API but the one that gave the current status may belong to another cluster.
    if (source.api !== last && isOtherQueue(answer.value, status)) return fails(OTHER_CLUSTER);
    source.hasFailed = false;
    source.view = viewAfter(source.view, { ...answer.value, askedAt, answeredAt });

    // A response that was delayed must not replace a newer one.
    if (isNeeded && askedAt >= status.askedAt) {
      status = { ...answer.value, askedAt, answeredAt };
      last = source.api;
    }

    return ok(undefined);
  };

  return {
    /**
     * Polls the first API, and the next one while those before it are late or have failed. The others
     * are asked less often, to compare their views.
     */
    poll: () => {
      const now = clock.now();
      const asked: Promise<void>[] = [];
      let isNeeded = true;
      for (const source of sources) {
        const isFirst = isNeeded;
        const isDue = isFirst || now - source.askedAt >= COMPARE_EVERY_MS;
        if (isDue && now >= source.notBefore) {
          const answer = source.request.tryStart(() => readQueue(source, isFirst));
          if (answer !== undefined) asked.push(answer);
        }
        if (source.request.failure() === undefined) isNeeded = false;
      }

      return asked;
    },
    /** The newest status. */
    status: () => status,
    /**
     * The last view from each API that answers, in the order of the URLs. If none does, the last
     * status.
     */
    views: () => viewsOf(sources, status, clock.now()),
    /** Why the status is unknown; undefined while it is known. */
    failure: () => {
      const isHeld = clock.now() - status.answeredAt <= HOLDS_MS;
      if (isHeld && sources.some(({ hasFailed }) => !hasFailed)) return undefined;
      return (
        sources.map(({ request }) => request.failure()).find((why) => why !== undefined) ??
        NO_ANSWER
      );
    },
    /** The API that answered last, for other requests. */
    api: () => last,
    close: () => {
      for (const { api } of sources) api.close();
    },
  };
}

export type QueueClient = ReturnType<typeof createQueueClient>;

interface ViewSource {
  readonly hasFailed: boolean;
  readonly view: QueueView | undefined;
}

function viewsOf(
  sources: readonly ViewSource[],
  status: QueueStatus,
  now: number,
): readonly [QueueView, ...QueueView[]] {
  const views = sources.flatMap(({ hasFailed, view }) =>
    !hasFailed && view !== undefined && now - view.answeredAt <= HOLDS_MS ? [view] : [],
  );
  const [best = viewAfter(undefined, status), ...others] = views;
  return [best, ...others];
}
