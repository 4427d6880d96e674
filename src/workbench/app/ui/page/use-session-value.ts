/** Selects what a component shows of the session, whose history and journal change in place. */
import { type Instant, memoizeWeak } from "#viewer/core/base/index.ts";
import type { AppState } from "../../store/index.ts";
import { useSampled } from "./use-sampled.ts";

/**
 * Returns what `select` copies from the session; that copy must never change afterwards. It runs at
 * the pace of the tables and each second, and does not follow the fields in `FAST_FIELDS`.
 */
export function useSessionValue<T>(select: (state: AppState, now: Instant) => T): T {
  return useSampled(select, Object.is, undefined, slowFieldsOf);
}

/** These may change with every animation frame. The tables follow them within 200 ms. */
const FAST_FIELDS = {
  lastFrameAt: 0,
  lastMessageAt: 0,
  usualInterval: 0,
  drawn: 0,
  drawnPartition: 0,
  simulation: 0,
  hint: 0,
  loading: 0,
} satisfies Partial<Record<keyof AppState, 0>>;

/** Of the cluster, only an outage counts at once, so that cards begin and end with the header's. */
const slowFieldsOf = memoizeWeak((state: AppState): readonly unknown[] =>
  Object.values({ ...state, ...FAST_FIELDS, cluster: state.cluster.leaderlessSince }),
);
