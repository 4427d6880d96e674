/**
 * Writes a random stream without terms in which leaders are replaced while they still claim to
 * lead. Some are listed as inactive meanwhile, and so return as the last to report the role.
 */
import { seededRandom } from "../../support/core/seeded-random.ts";
import { hashOf } from "../faults/views/habits.ts";
import type { Line } from "../laws/stream.ts";
import type { Moment } from "./claims.ts";
import type { Trial } from "./judge.ts";

const NAMES = ["n1", "n2", "n3", "n4", "n5"];
const REIGNS = 3;
const PAUSES_MS = [2_000, 8_000, 20_000];

/** In a sound cluster, the old leader steps down before the election. */
export function overlappingTrial(seed: number, isSound: boolean): Trial {
  const random = seededRandom(hashOf(`overlap ${seed}`));
  const roles = new Map(NAMES.map((name) => [name, name === "n1" ? "leader" : "follower"]));
  const reportOf = (name: string) => ({ uuid: name, commonName: name, state: roles.get(name)! });
  const namesWith = (role: string) => NAMES.filter((name) => roles.get(name) === role);
  const stream: Line[] = [{ at: 0, messages: [{ type: "state", nodes: NAMES.map(reportOf) }] }];
  const moments: Moment[] = [];
  const everAway = new Set<string>();
  let newest = "n1";
  let at = 0;

  const noteMoment = (): void => {
    const away = namesWith("inactive");
    for (const name of away) everAway.add(name);
    moments.push({
      at,
      members: NAMES,
      voterCounts: [NAMES.length],
      running: NAMES.filter((name) => !away.includes(name)),
      away,
      everAway: [...everAway],
      claimants: namesWith("leader"),
      replaced: namesWith("leader").filter((name) => name !== newest),
      canCommit: roles.get(newest) === "leader",
      candidates: namesWith("candidate"),
    });
  };

  const change = (name: string, role: string, afterMs = random.oneOf(PAUSES_MS)): void => {
    at += afterMs;
    roles.set(name, role);
    stream.push({ at, messages: [{ type: "nodechange", action: "update", node: reportOf(name) }] });
    noteMoment();
  };

  noteMoment();
  for (let reign = 0; reign < REIGNS; reign += 1) {
    const old = newest;
    const isFrozen = !isSound && random.below(3) === 0;
    if (isSound || isFrozen) change(old, isSound ? "follower" : "inactive");

    const winner = random.oneOf(namesWith("follower"));
    change(winner, "candidate");
    newest = winner;
    change(winner, "leader", 200);

    if (isFrozen) change(old, "leader");
    if (!isSound) change(old, "follower");
  }

  return { stream, moments, delayMs: 0 };
}
