/** The source of followed logs, which begins with their whole past and may revise it. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { PAST_PARAMETER, type Past, readPast } from "#viewer/core/relay/index.ts";
import type { Source } from "./source.ts";
import type { SourceStatus } from "#viewer/app/socket/connection.ts";

/** Whether the URL asks the exporter for its past. */
export function hasPast(url: string): boolean {
  return new URL(url).searchParams.has(PAST_PARAMETER);
}

/**
 * Wraps a live source so that its past is played first, and its live frames follow on the same
 * timeline. Calls `reopen` when the past that the sink has received is no longer valid.
 */
export function sourceWithPast(
  live: Source,
  unixTime: () => number,
  reopen = (): void => {},
): Source {
  return {
    open(sink) {
      const openedAt = unixTime();
      let past: Past | undefined;

      /** How much earlier than the connection the history begins. */
      let before = 0;
      const moved = (at: Instant): Instant => instant(at + before);

      /** The latest instant passed to the sink. Later calls must not go back in time. */
      let last = 0;
      const inOrder = (at: number): Instant => {
        last = Math.max(last, at);
        return instant(last);
      };

      const opened = live.open({
        onFrame({ at, wire }) {
          const found = readPast(wire);
          if (found === undefined) {
            sink.onFrame({ at: inOrder(moved(at)), wire });
            return;
          }

          if (found.revises === "all" && past !== undefined) return reopen();
          // Skip the past after a reconnect: the page already has it.
          if (past !== undefined && found.continues !== true) return;

          // The very first lines may have been buffered since before the page opened.
          if (past?.frames.length === 0) {
            past = { ...found, start: Math.min(past.start, found.start - last) };
          }

          past ??= found;
          const start = found.start - past.start;
          before = Math.max(before, start + found.now - at);

          if (found.revises === "since") {
            if (start < 0) return reopen();
            last = start;
            sink.onCut(instant(start));
          }

          for (const frame of found.frames) {
            sink.onFrame({ at: inOrder(start + frame.at), wire: frame.wire });
          }
        },
        onRefusal: (at, ...refused) => sink.onRefusal(inOrder(moved(at)), ...refused),
        onStatus(status) {
          // The time that it takes to connect must not shorten the beginning of the past.
          const isFirst = last === 0 && status.type !== "offline";
          const at = inOrder(isFirst ? 0 : moved(status.at));
          sink.onStatus({ ...movedStatus(status, moved), at });
        },
        onCut: (at) => sink.onCut(moved(at)),
      });

      return {
        ...opened,
        close: () => opened.close(),
        retry: () => opened.retry(),
        now: () => moved(opened.now()),
        startedAt: () => past?.start ?? openedAt,
      };
    },
  };
}

/** Returns the status with all its instants converted by `moved`. */
export function movedStatus(status: SourceStatus, moved: (at: Instant) => Instant): SourceStatus {
  const at = moved(status.at);
  if (status.type === "offline" && status.retryAt !== undefined) {
    return { ...status, at, retryAt: moved(status.retryAt) };
  }
  if (status.type === "open" && status.relayed?.lastMessageAt !== undefined) {
    const lastMessageAt = moved(status.relayed.lastMessageAt);
    return { ...status, at, relayed: { ...status.relayed, lastMessageAt } };
  }
  return { ...status, at };
}
