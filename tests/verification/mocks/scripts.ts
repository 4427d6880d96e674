/** What the mocks of sound and of faulty clusters send. */
import { END_MS, type Mock, TURN_MS } from "./mock.ts";

export type Scripts = Readonly<Record<string, (mock: Mock) => void>>;

const nobody = (): boolean => false;
const everybody = (): boolean => true;
const oneStops = (member: number, at: number): boolean => member !== 2 || at < TURN_MS;
const allStop = (_: number, at: number): boolean => at < TURN_MS;

export const SOUND: Scripts = {
  "random events": (m) => m.around(() => m.random.oneOf(m.all)),
  "random, at the leader": (m) => m.around(() => 0),
  "random, at a follower"(m) {
    m.current = 1;
    m.around(() => 1);
  },
  "no replies": (m) => m.beats(nobody),
  "one requester": (m) => m.requests(),
  "no replies, one requester"(m) {
    m.beats(nobody);
    m.requests(TURN_MS);
  },
  "no replies, any requester"(m) {
    m.beats(nobody);
    m.requests(TURN_MS, () => m.random.oneOf(m.followers));
  },
  "no replies, random events"(m) {
    m.beats(nobody);
    m.around(() => m.random.oneOf(m.all));
  },
  "replies only to writes"(m) {
    m.beats(nobody);
    m.writes(everybody, TURN_MS);
  },
  "forwarded writes that end"(m) {
    m.beats(nobody);
    m.requests(TURN_MS, () => m.random.oneOf(m.followers));
    m.writes(everybody, TURN_MS);
  },
  "heartbeats after writes"(m) {
    m.writes(everybody, TURN_MS);
    m.beats(nobody, END_MS, TURN_MS);
  },
  "writes to one follower"(m) {
    m.beats(nobody);
    m.every(m.otherMs, (at) => m.call(at, 1, "write", true));
  },
  "a follower's writes end"(m) {
    m.current = 1;
    m.requests(TURN_MS);
    m.every(m.otherMs, (at) => m.event(at + 20, 0, 1, "write"), TURN_MS);
    m.every(1_000, (at) => m.update(at, 1, "follower"));
  },
  "requests cause calls"(m) {
    m.requests();
    m.writes(nobody);
  },
  "one call at a time": (m) =>
    m.every(m.otherMs, (at) => m.call(at, m.random.oneOf(m.followers), "beat", true)),
  "a sample of replies"(m) {
    const tenths = m.random.oneOf([2, 5, 8]);
    m.beats(() => m.random.below(10) < tenths);
  },
  "a random follower replies": (m) =>
    m.every(m.beatMs, (at) => {
      const chosen = m.random.oneOf(m.followers);
      m.callAll(at, "beat", (member) => member === chosen);
    }),
  "calls seconds apart": (m) =>
    m.every(m.random.oneOf([3_000, 6_000, 10_000]), (at) => m.callAll(at, "beat", everybody)),
  "replies, and requests that end"(m) {
    m.beats(everybody);
    m.requests(TURN_MS);
  },
  "a handover"(m) {
    const answers = m.random.oneOf([nobody, everybody]);
    m.beats(answers, TURN_MS - 200);
    m.update(TURN_MS + 100, 0, "follower", 2);
    m.update(TURN_MS + 100, 1, "candidate", 2);

    for (const voter of m.all.filter((member) => member !== 1)) {
      m.event(TURN_MS + 110, 1, voter, "request-vote");
      m.update(TURN_MS + 120, voter, "follower", 2);
      m.event(TURN_MS + 130, voter, 1, "vote");
    }

    m.update(TURN_MS + 200, 1, "leader", 2);
    m.leader = 1;
    m.beats(answers, END_MS, TURN_MS + 200);
  },
};

/** In each, a member has answered and stops, or the exporter reports that its calls fail. */
export const FAULTY: Scripts = {
  "one stops": (m) => m.beats(oneStops),
  "all stop": (m) => m.beats(allStop),
  "one stops, only arrivals": (m) =>
    m.every(m.beatMs, (at) => {
      for (const from of m.followers) if (oneStops(from, at)) m.answer(at, from, "beat");
    }),
  "one stops, after odd reports"(m) {
    m.update(100, 2, m.random.oneOf(["unknown", "unreachable"]));
    m.update(600, 2, "follower");
    m.event(5_000, 1, 2, "gossip");
    m.beats(oneStops);
  },
  "one stops answering writes"(m) {
    m.beats(nobody);
    m.writes(oneStops);
  },
  "all stop during writes"(m) {
    m.beats(allStop);
    m.writes(allStop);
  },
  "the requester stops"(m) {
    m.beats(oneStops);
    m.requests(TURN_MS, () => 2);
  },
  "one stops beside a requester"(m) {
    m.beats(oneStops);
    m.requests();
  },
  "calls are refused": (m) =>
    m.every(m.beatMs, (at) => {
      for (const to of m.followers) {
        m.event(at, 0, to, "ping", oneStops(to, at) ? undefined : "refused");
      }
    }),
  "a deaf one asks for votes"(m) {
    const name = m.random.oneOf(["pre-vote", "MsgPreVote"]);
    m.beats(oneStops);
    m.every(1_700, (at) => m.event(at, 2, 0, name), END_MS, TURN_MS);
  },
};
