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
  it.each([
    ["a handover", SOUND],
    ["replies, and requests that end", SOUND],
    ["one stops", FAULTY],
    ["all stop", FAULTY],
  ])("gets the same verdicts as one that sends them: %s", { tags: "long" }, (name, scripts) => {
    for (const seed of SEEDS) {
      const mock = new Mock(seed);
      scripts[name]!(mock);
      const blank = mock.recording.replaceAll("current|follower", "current");
      const [sent, omitted] = [String.raw`,\"state\":\"\"`, ""].map((field) =>
        verdictsOf(blank.replaceAll(String.raw`,\"state\":\"follower\"`, field), TIMES).map(
          ({ code, sentence }) => `${code} ${sentence}`,
        ),
      );
      expect(omitted).toEqual(sent);
    }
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
