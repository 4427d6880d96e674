/** Compares a picture of NATS with the servers' own logs: who leads, and for how long. */
import { expect } from "vitest";
import { peerOf } from "#server/diagnosis/bridge/nats/nats-responses.ts";
import { isLeading } from "#viewer/core/cluster/index.ts";
import type { LeaderView } from "./nats-log.ts";
import type { NatsCluster, NatsNode } from "./nats.ts";
import { NOTICED_MS, type Picture, WITHIN_MS, expectSeenWithin, firstWhere } from "./picture.ts";
import { sleep } from "./servers.ts";

export interface WatchedNats {
  readonly nats: NatsCluster;
  readonly picture: Picture;
  /** When the watching began: what was logged before was not to be seen. */
  readonly since: number;
}

/**
 * Every word of every server's log on the meta group from `since` to now. Fails where the picture
 * says otherwise, or says nothing of what lasted long enough to be seen. Gives the delays.
 */
export async function expectTruthOfNats(watched: WatchedNats): Promise<readonly number[]> {
  const { nats, picture, since } = watched;
  await sleep(NOTICED_MS + WITHIN_MS);
  const until = Date.now();
  const delays: number[] = [];
  for (const node of nats.nodes) {
    const views = nats.views(node);
    for (const [index, view] of views.entries()) {
      const end = Math.min(views[index + 1]?.at ?? until, until);
      const isSeen = end - view.at > NOTICED_MS && !isDownIn(node, view.at, end);
      if (view.at < since || !isSeen) continue;

      const role = ROLES[view.leader];
      const holds = firstWhere(
        picture.states,
        ({ nodes }) => role.has(nodes.get(peerOf(node.name))?.role ?? "none"),
        view.at,
      );

      const delay = (holds ?? Infinity) - view.at;
      expectSeenWithin(delay, WITHIN_MS, `${node.name} logged "${view.leader}"`);
      delays.push(delay);
    }

    expectNoFalseLeader(node, views, picture);
  }

  expect(picture.refused).toEqual([]);
  return delays;
}

/** What may be shown of a server with that view; without a leader it does not tell its role. */
const ROLES: Readonly<Record<LeaderView["leader"], ReadonlySet<string>>> = {
  self: new Set(["leader"]),
  other: new Set(["follower"]),
  none: new Set(["unknown", "follower"]),
};

function isDownIn({ down }: NatsNode, from: number, to: number): boolean {
  return down.some((span) => span.from < to && span.to > from);
}

/** As long as it is shown to lead, it said so in its own log; the bound holds on both sides. */
function expectNoFalseLeader(node: NatsNode, views: readonly LeaderView[], picture: Picture): void {
  const { states } = picture;
  for (const [index, { at, cluster }] of states.entries()) {
    const pictured = cluster.nodes.get(peerOf(node.name));
    if (pictured === undefined || !isLeading(pictured)) continue;

    const end = Math.max(at, (states[index + 1]?.at ?? at) - 1);
    for (const moment of [at, end]) {
      const isTrue = views.some(
        (view, place) =>
          view.leader === "self" &&
          view.at <= moment + NOTICED_MS &&
          (views[place + 1]?.at ?? Infinity) >= moment - NOTICED_MS,
      );
      expect(isTrue, `${node.name} was shown to lead at ${new Date(moment).toISOString()}`).toBe(
        true,
      );
    }
  }
}
