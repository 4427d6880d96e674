/** The connection's status in words. Renders only when they change. */
import { type Connection, connectionOf } from "../../store/index.ts";
import { useSampled } from "./use-sampled.ts";

export function useConnection(): Connection {
  return useSampled(connectionOf, isSameText);
}

function isSameText(a: Connection, b: Connection): boolean {
  return (
    a.state === b.state &&
    a.badge === b.badge &&
    a.sentence === b.sentence &&
    a.advice === b.advice &&
    a.canRetry === b.canRetry &&
    a.isStale === b.isStale &&
    (a.countdownMs === undefined) === (b.countdownMs === undefined)
  );
}
