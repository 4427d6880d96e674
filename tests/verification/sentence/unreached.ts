/**
 * Writes a stream with heartbeats and replies, in which a follower may stop replying. Either the
 * heartbeats no longer reach it, so that it asks for votes, or it gets them and hangs. The exporter
 * reports each call where it arrives, as pfsd's does.
 */
import type { Message } from "#viewer/core/protocol/index.ts";
import { seededRandom } from "../../support/core/seeded-random.ts";
import { hashOf } from "../faults/views/habits.ts";
import type { Line } from "../laws/stream.ts";
import type { Moment } from "./claims.ts";
import type { Trial } from "./judge.ts";

const NAMES = ["n1", "n2", "n3", "n4", "n5"];
const LEADER = "n1";
const FAULT = { from: 12_000, until: 27_000 };
const LENGTH_MS = 32_000;
const TIMEOUT_MS = 3_000;

/** The sentence follows a heartbeat of at most a second, and the next scan of the health rule. */
const DELAY_MS = 2_000;

/** Seeds take turns with pfsd's exporter, one that reports terms, and one without extensions. */
export function unreachedTrial(seed: number, isSound: boolean): Trial {
  const random = seededRandom(hashOf(`unreached ${seed}`));
  const exporter = (["pfsd", "terms", "plain"] as const)[seed % 3];
  const members = NAMES.slice(0, random.oneOf([3, 5]));
  const beatMs = random.oneOf([200, 500, 1_000]);
  const [call, reply, request] = random.oneOf([
    ["heartbeat", "heartbeat-reply", "request-vote"],
    ["AppendEntries", "AppendEntriesResponse", "RequestVote"],
  ] as const);
  const fault = isSound ? undefined : random.oneOf(["unreached", "unreached", "hangs"]);
  const victim = members.at(-1)!;

  const nodes = members.map((name) => ({
    uuid: name,
    commonName: name,
    state: name === LEADER ? "current|leader" : "follower",
    ...(exporter !== "plain" && { raft: { term: 1 } }),
  }));
  const origin = exporter === "pfsd" && { origin: { kind: "pfsd", exporters: [] } };
  const stream: Line[] = [{ at: 0, messages: [{ type: "state", nodes, ...origin }] }];
  const moments: Moment[] = [];

  for (let at = 0; at <= LENGTH_MS; at += beatMs) {
    const now = at >= FAULT.from && at < FAULT.until ? fault : undefined;
    const unreached = now === "unreached" ? [victim] : [];
    const hanging = now === "hangs" ? [victim] : [];
    const called = members.filter((name) => name !== LEADER && !unreached.includes(name));
    const replying = called.filter((name) => !hanging.includes(name));
    const asking = at > FAULT.from && at % TIMEOUT_MS === 0 ? unreached : [];

    stream.push(
      { at: at + 1, messages: called.map((name) => eventOf(LEADER, name, call)) },
      {
        at: at + 2,
        messages: [
          ...replying.map((name) => eventOf(name, LEADER, reply)),
          ...asking.map((name) => eventOf(name, LEADER, request)),
        ],
      },
    );

    moments.push({
      at,
      members,
      voterCounts: [members.length],
      running: members,
      away: [...unreached, ...hanging],
      everAway: fault && at >= FAULT.from ? [victim] : [],
      claimants: [LEADER],
      canCommit: true,
      candidates: unreached,
      unreached,
      hanging,
    });
  }

  return { stream, moments, delayMs: DELAY_MS };
}

function eventOf(source: string, target: string, details: string): Message {
  return { type: "event", source, target, details };
}
