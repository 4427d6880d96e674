/** A cluster that tests feed with messages, and its alarms. */
import { duration, instant } from "#viewer/core/base/index.ts";
import { AlarmTracker, type AlarmInput } from "#workbench/core/history/tell/alarms/index.ts";
import { createClusterFixture } from "./cluster-fixture.ts";

export const LEADERLESS_MS = 5_000;
export const THREE_NODES = { a: "leader", b: "follower", c: "follower" };

export function createAlarmFixture() {
  const cluster = createClusterFixture();
  const tracker = new AlarmTracker(instant(0));
  let connection: AlarmInput["connection"] = "live";
  let lastMessageAt = 0;

  return {
    cluster,
    tracker,
    link(next: AlarmInput["connection"], at = lastMessageAt): void {
      connection = next;
      lastMessageAt = at;
    },
    pass: (now: number) => {
      const input = {
        connection,
        lastMessageAt: instant(lastMessageAt),
        leaderlessThreshold: duration(LEADERLESS_MS),
      };

      return tracker.update({
        now: instant(now),
        incidents: cluster.incidentsUntil(now),
        ...input,
      });
    },
    get types(): readonly string[] {
      return tracker.active.map(({ type }) => type);
    },
  };
}
