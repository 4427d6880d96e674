/** Judges exporters that leave roles unreported: blank ones, old leaders' and new leaders'. */
import { describe, expect, it } from "vitest";
import { verdictAt, verdictsOf } from "../../support/verdicts.ts";
import { END_MS, Mock, TURN_MS } from "./mock.ts";
import { FAULTY, SOUND } from "./scripts.ts";

const SEEDS = [1, 2, 3, 4, 5, 6];
const TIMES = [TURN_MS - 1_000, TURN_MS + 3_000, END_MS];
const everybody = (): boolean => true;

function withoutTerms({ recording }: Mock): string {
  return recording.replaceAll(/,\\"raft\\":\{\\"term\\":\d\}/g, "");
}

describe("an exporter that leaves out blank states", () => {
  /** The verdicts if blank states are sent, and if they are left out. */
  function verdictsOfBoth(mock: Mock) {
    const blank = mock.recording.replaceAll("current|follower", "current");
    return [String.raw`,\"state\":\"\"`, ""].map((field) =>
      verdictsOf(blank.replaceAll(String.raw`,\"state\":\"follower\"`, field), TIMES).map(
        ({ code, sentence }) => `${code} ${sentence}`,
      ),
    );
  }

  it.each([
    ["replies, and requests that end", SOUND],
    ["one stops", FAULTY],
    ["all stop", FAULTY],
  ])("gets the same verdicts as one that sends them: %s", { tags: "long" }, (name, scripts) => {
    for (const seed of SEEDS) {
      const mock = new Mock(seed);
      scripts[name]!(mock);
      const [sent, omitted] = verdictsOfBoth(mock);
      expect(omitted).toEqual(sent);
    }
  });

  it("is in doubt only at a leader without replies, until a handover", { tags: "long" }, () => {
    const doubt: unknown = expect.stringMatching(
      /^3 .*n0 leads, but the exporter sends no "state" for /,
    );
    for (const seed of SEEDS) {
      const mock = new Mock(seed);
      SOUND["a handover"]!(mock);
      const hasReplies = /source\\":\\"n2\\"[^}]*details\\":\\"(?!vote)/.test(mock.recording);
      const [[first, ...later] = [], omitted] = verdictsOfBoth(mock);
      expect(omitted).toEqual([mock.current === 0 && !hasReplies ? doubt : first, ...later]);
    }
  });
});

describe("an exporter that gives only its own node a state", () => {
  function withoutFollowers(recording: string): string {
    return recording.replaceAll(String.raw`,\"state\":\"follower\"`, "");
  }

  function verdictAfter(seed: number, script: (mock: Mock) => void) {
    const mock = new Mock(seed);
    mock.current = 0;
    script(mock);
    return verdictAt(withoutFollowers(mock.recording));
  }

  it.each(SEEDS)("is not healthy if one peer has never answered (seed %i)", (seed) => {
    const verdict = verdictAfter(seed, (mock) => mock.beats((member) => member !== 2));
    expect(verdict?.code).toBe(3);
    expect(verdict?.sentence).toContain("no answer is heard from n2");
  });

  it.each(SEEDS)("knows nothing of its peers once it has stepped down (seed %i)", (seed) => {
    const verdict = verdictAfter(seed, (mock) => {
      mock.beats(everybody, TURN_MS - 200);
      mock.every(1_000, (at) => mock.update(at, 0, "follower", 2), END_MS, TURN_MS);
    });
    expect(verdict).toMatchObject({ code: 3, state: "unknown", leaders: [] });
  });

  /** The exporter writes a bare `current` for a follower, so it may be leaving out blanks. */
  function verdictWithBlanks(seed: number, script: (mock: Mock) => void) {
    const mock = new Mock(seed, { usualNames: true });
    mock.current = 0;
    script(mock);
    const recording = withoutTerms(mock).replaceAll("current|follower", "current");
    return verdictAt(withoutFollowers(recording));
  }

  function stepDown(mock: Mock): void {
    mock.beats(everybody, TURN_MS - 200);
    mock.every(1_000, (at) => mock.update(at, 0, "follower"), END_MS, TURN_MS);
  }

  it.each(SEEDS)("may omit blanks: it has no leader once it steps down (seed %i)", (seed) => {
    const verdict = verdictWithBlanks(seed, stepDown);
    expect(verdict).toMatchObject({ code: 4, leaders: [] });
    expect(verdict?.sentence).toMatch(/^Seen from n0: no leader .* The others may have one/);
  });

  it.each(["election timeout", "connection refused", "read-request", "MsgAppResp"])(
    "may omit blanks: a peer's %j doesn't end that outage",
    (details) => {
      const verdict = verdictWithBlanks(1, (mock) => {
        stepDown(mock);
        mock.event(TURN_MS + 4_000, 1, 0, details);
      });
      expect(verdict).toMatchObject({ code: 4, leaders: [] });
    },
  );

  it.each(SEEDS)("may omit blanks: a peer's calls end that outage (seed %i)", (seed) => {
    const verdict = verdictWithBlanks(seed, (mock) => {
      stepDown(mock);
      mock.leader = 1;
      mock.beats(everybody, END_MS, TURN_MS + 2_000);
    });
    expect(verdict).toMatchObject({ code: 3, state: "unknown", leaders: [] });
  });

  it.each(SEEDS)("is calm after three answers of any name (seed %i)", (seed) => {
    const verdict = verdictAfter(seed, (mock) => mock.beats(everybody, 3.5 * mock.beatMs));
    expect(verdict?.isCalm).toBe(true);
  });

  it.each(SEEDS)("takes three complaints for no answers (seed %i)", (seed) => {
    const verdict = verdictAfter(seed, (mock) => {
      const complain = (at: number): void => {
        mock.callAll(at, "beat", () => false);
        for (const peer of mock.followers) mock.event(at + 2, peer, 0, "connection refused");
      };
      mock.every(mock.beatMs, complain, 3.5 * mock.beatMs);
    });
    expect(verdict?.code).toBe(3);
  });
});

describe("an exporter that announces only the winner", () => {
  /** Member 0 leads until the turn, and member 1 from then on. Nothing has a term. */
  function verdictAfter(seed: number, script: (mock: Mock) => void) {
    const mock = new Mock(seed);
    mock.beats(everybody, TURN_MS);
    mock.update(TURN_MS + 200, 1, "leader");
    script(mock);
    return verdictAt(withoutTerms(mock));
  }

  const lead = (mock: Mock, leader: number, answers: (member: number) => boolean): void => {
    mock.leader = leader;
    mock.beats(answers, END_MS, TURN_MS + 200);
  };

  it.each(SEEDS)("has one leader if the old one answers it (seed %i)", (seed) => {
    const verdict = verdictAfter(seed, (mock) => lead(mock, 1, everybody));
    expect(verdict).toMatchObject({ state: "healthy", leaders: ["n1"] });
  });

  it.each(SEEDS)("has two if the old one doesn't, or calls too (seed %i)", (seed) => {
    const isDeaf = verdictAfter(seed, (mock) => lead(mock, 1, (member) => member !== 0));
    const bothCall = verdictAfter(seed, (mock) => {
      lead(mock, 0, everybody);
      lead(mock, 1, everybody);
    });
    const isRefused = verdictAfter(seed, (mock) => lead(mock, 0, everybody));
    expect([isDeaf, bothCall, isRefused].map((each) => each?.code)).toEqual([4, 4, 4]);
  });

  it.each(SEEDS)("invents no win if it repeats the old claim (seed %i)", (seed) => {
    const verdict = verdictAfter(seed, (mock) => {
      lead(mock, 1, everybody);
      mock.update(END_MS - 10_000, 0, "leader");
    });
    expect(verdict).toMatchObject({ state: "healthy", leaders: ["n1"] });
    expect(verdict?.report.leaders.map(({ name }) => name)).toEqual(["n0", "n1"]);
  });

  it.each(SEEDS)("takes a repeated claim for a win if the other leader goes (seed %i)", (seed) => {
    const verdict = verdictAfter(seed, (mock) => {
      lead(mock, 1, everybody);
      mock.update(END_MS + 500, 0, "leader");
      mock.update(END_MS + 510, 1, "follower");
    });
    expect(verdict?.leaders).toEqual(["n0"]);
  });

  it.each(SEEDS)("believes the old claim again if the old leader calls again (seed %i)", (seed) => {
    const verdict = verdictAfter(seed, (mock) => {
      mock.leader = 1;
      mock.beats(everybody, END_MS - 15_000, TURN_MS + 200);
      mock.leader = 0;
      mock.beats((member) => member !== 1, END_MS, END_MS - 15_000);
    });
    expect(verdict?.leaders).toContain("n0");
    expect(verdict?.code).toBe(4);
  });
});

describe("an unreported leader whose heartbeats have a word that is not understood", () => {
  it.each(SEEDS)("rules out an outage only if they are answered (seed %i)", (seed) => {
    const states = [true, false].map((isAnswered) => {
      const mock = new Mock(seed);
      mock.update(TURN_MS, 0, "inactive");
      const beat = (at: number): void => {
        mock.event(at, 1, 2, "heartbeat cluster=prod");
        if (isAnswered) mock.event(at + 9, 2, 1, "heartbeat-reply");
      };
      mock.every(mock.beatMs, beat, END_MS, TURN_MS);
      return verdictAt(withoutTerms(mock))?.state;
    });

    expect(states).toEqual(["unknown", "no-leader"]);
  });
});

describe("an unreported leader whose heartbeats get no replies", () => {
  const FAILED = "heartbeat to n2 failed: EOF";

  /** The leader sends `usual`, and now and then `FAILED`. After its death, n1 sends `later`. */
  function stateAfter(seed: number, usual: string, later: string, to = 2, outcome?: string) {
    const mock = new Mock(seed);
    const callAll = (at: number): void => {
      for (const follower of mock.followers) mock.event(at, 0, follower, `${usual} seq=${at}`);
    };
    mock.every(mock.beatMs, callAll, TURN_MS - 200);
    mock.every(7_000, (at) => mock.event(at, 0, 2, FAILED), TURN_MS - 200);
    mock.update(TURN_MS, 0, "inactive");
    const send = (at: number): void => mock.event(at, 1, to, later.replace("N", `${at}`), outcome);
    mock.every(mock.beatMs, send, END_MS, TURN_MS);

    return verdictAt(withoutTerms(mock))?.state;
  }

  it.each(SEEDS)("may lead if they have the dead leader's form (seed %i)", (seed) => {
    expect(stateAfter(seed, "heartbeat cluster=prod", "heartbeat cluster=prod seq=N")).toBe(
      "unknown",
    );
  });

  it.each<[string, string, string, number?, string?]>([
    ["another form", "heartbeat cluster=prod", "heartbeat cluster=test seq=N"],
    ["a complaint", "heartbeat cluster=prod", "heartbeat overdue by N ms"],
    ["a failed call", "heartbeat cluster=prod", FAILED],
    ["a failed call beside plain heartbeats", "heartbeat", FAILED],
    ["a call to the dead leader", "heartbeat cluster=prod", "heartbeat cluster=prod seq=N", 0],
    ["a lost call", "heartbeat cluster=prod", "heartbeat cluster=prod seq=N", 2, "dropped"],
  ])("is not shown by %s", (_, usual, later, to, outcome) => {
    for (const seed of SEEDS) expect(stateAfter(seed, usual, later, to, outcome)).toBe("no-leader");
  });
});

it("counts the peers without a state that answer the leader of a large cluster", () => {
  const peers = Array.from({ length: 70 }, (_, index) => `n${index + 1}`);
  const nodes = ["n0", ...peers].map((uuid) => ({
    uuid,
    commonName: uuid,
    addr: `${uuid}:7000`,
    ...(uuid === "n0" && { state: "current|leader" }),
  }));

  const replies = peers.map((source) => ({
    type: "event",
    data: { source, target: "n0", details: "heartbeat-reply" },
  }));

  const lines = [{ type: "state", data: { nodes } }, ...replies].map((message, at) =>
    JSON.stringify([at, message]),
  );
  expect(verdictAt(lines.join("\n"))?.sentence).toMatch(/^Healthy: .* 71 of 71 voters up/);
});
