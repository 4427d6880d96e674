/** Describes the connection while the past is in view. */
import type { Connection } from "../../store/index.ts";

/** `then`: the connection at the instant in view. */
export function pastConnection(then: Connection, playing: boolean, speed: number): Connection {
  const badge = badgeOf(playing, speed);
  return {
    state: "past",
    badge: then.badge === "simulation" ? `simulation ${badge}` : badge,
    sentence: "The picture is of the past.",
    advice: "",
    canRetry: false,
    retryLabel: then.retryLabel,
    isStale: then.isStale,
  };
}

function badgeOf(playing: boolean, speed: number): string {
  if (!playing) return "paused";
  return speed < 0 ? "rewinding" : "replay";
}
