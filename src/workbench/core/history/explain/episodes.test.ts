/** What the cards say of known streams: each sentence is compared with what is true of it. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { type Origin, decode } from "#viewer/core/protocol/index.ts";
import { captureFrames, createClusterFixture } from "#tests/support/core/index.ts";
import { episodesOf } from "./index.ts";
import { episodeSentence, episodeSteps, episodeTitle } from "../tell/cards/index.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";
import { toldHandover, toldOthersElected, toldStep, toldWin } from "#tests/support/core/wins.ts";
import { EventLogHistory } from "../intake/index.ts";

type Fixture = ReturnType<typeof createClusterFixture>;

function cardsOf(cluster: Fixture, until: number) {
  const now = instant(until);
  const { eventLog } = cluster;
  const nameOf = (uuid: string): string => cluster.nameOf(uuid) || uuid;
  const lossesOf = new EventLogHistory(eventLog).losses.count;

  return episodesOf(cluster.incidentsUntil(until)).map((group) => ({
    title: episodeTitle(group, { now, nameOf }),
    sentence: episodeSentence(group, { now, nameOf, lossesOf }),
    steps: episodeSteps(group, nameOf).map(
      ({ at, status, text }) =>
        `${at === undefined ? "now" : ((at - group.begin) / 1_000).toFixed(1)} ${status}: ${text}`,
    ),
  }));
}

function streamCards(name: string) {
  const file = new URL(`../../../../../tests/support/core/streams/${name}.ndjson`, import.meta.url);
  const recording = parseRecording(readFileSync(file, "utf8"));
  if (!recording.ok) throw new Error(recording.error);
  return framesCards(recording.value.frames);
}

function framesCards(frames: ReturnType<typeof captureFrames>) {
  const cluster = createClusterFixture();
  for (const { at, wire } of frames) {
    for (const message of decode(wire)) if (message.ok) cluster.receive(at, message.value);
  }
  return cardsOf(cluster, (frames.at(-1)?.at ?? 0) + 1);
}

const FIVE = { a: "leader", b: "follower", c: "follower", d: "follower", e: "follower" };

it("the first election of a cluster and a failure right after it are two cards", () => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "follower", b: "follower", c: "follower" });
  cluster.become(300, "a", "candidate");
  cluster.become(400, "a", "leader");
  cluster.become(900, "a", "inactive");
  cluster.become(1_500, "b", "leader");

  expect(cardsOf(cluster, 3_000).map(({ sentence }) => sentence)).toEqual([
    `There was no leader when Raftglass started watching. ${toldWin("a", { hasAsked: true })}.`,
    `a went down while it was leader. ${toldWin("b")}.`,
  ]);
});

it("a leader that comes back and still claims to lead was elected by nobody", () => {
  const cluster = createClusterFixture();
  cluster.state(0, FIVE);
  cluster.become(1_000, "a", "inactive");
  cluster.become(3_000, "b", "leader");
  cluster.become(9_000, "a", "leader");
  cluster.become(9_500, "a", "follower");
  const card = cardsOf(cluster, 12_000).at(-1);
  expect(card?.sentence).toBe("a came back and still claimed to lead, though b led by then.");

  expect(card?.steps).toEqual([
    "0.0 leader: a is back, and claims to lead",
    "0.5 follower: a no longer leads",
  ]);
});

describe("the cards of known streams", () => {
  it("tell of the capture's first election and its three failovers", () => {
    const cards = framesCards(captureFrames());
    expect(cards.map(({ title }) => title)).toEqual([
      "No leader for 6.9 s or longer",
      "No leader for 8.2 s",
      "No leader for 6.4 s",
      "No leader for 9.6 s",
    ]);

    expect(cards.map(({ sentence }) => sentence)).toEqual([
      "There was no leader when Raftglass started watching. " +
        `${toldWin("node-1", { rounds: 2 })}.`,
      `node-1 went down while it was leader. ${toldWin("node-3", { rounds: 2 })}.`,
      `node-3 went down while it was leader. ${toldWin("node-4", { rounds: 2 })}.`,
      `node-4 went down while it was leader. ${toldWin("node-3", { rounds: 2 })}.`,
    ]);

    expect(cards[1]?.steps).toEqual([
      "0.0 inactive: node-1, the leader, goes down",
      "2.8 candidate: node-3 starts an election",
      "3.5 candidate: node-4 starts one, too, and later node-5 and node-2",
      "8.1 candidate: node-3 tries again",
      `8.2 leader: ${toldStep("node-3", { shownBy: "change" })}`,
    ]);
  });

  it("name who handed the lead to whom", () => {
    expect(streamCards("leadership-transfer")).toEqual([
      {
        title: "Lead handed over",
        sentence: `${toldHandover("node-1", "node-3")}.`,
        steps: [
          "-0.5 leader: node-1 asks node-3 to take over",
          "-0.3 candidate: node-3 starts an election",
          "0.0 follower: node-1, the leader, steps down",
          `0.3 leader: ${toldStep("node-3", { shownBy: "change" })}`,
        ],
      },
    ]);
  });

  it("claim nothing that nobody reported", () => {
    for (const name of ["empty-state", "all-unknown"]) {
      expect(streamCards(name)).toEqual([]);
    }

    expect(streamCards("ghost-majority")).toEqual([
      {
        title: "Leader changed",
        sentence:
          `alpha, the leader, went down. ${toldWin("beta", { hasAsked: true })}. ` +
          "How long there was no leader is not known.",
        steps: [
          "-4.0 inactive: alpha, the leader, goes down",
          "-0.0 candidate: beta starts an election",
          `0.0 leader: ${toldStep("beta", { shownBy: "change" })}`,
        ],
      },
    ]);

    expect(streamCards("silent-after-leader")).toMatchObject([
      {
        title: "No leader",
        sentence: "alpha went down while it was leader. How it ended was not seen.",
      },
    ]);
  });
});

describe("the cause", () => {
  /** Two leaders, while `lost` of 10 messages to and from the old one are lost. */
  function twoLeaders(state: string, lost: number): Fixture {
    const cluster = createClusterFixture();
    cluster.state(0, FIVE);
    if (state !== "leader") cluster.become(1_000, "a", state);
    if (state === "leader") cluster.become(1_000, "b", "leader");

    for (let count = 0; count < 10; count += 1) {
      const outcome = count < lost ? "dropped" : "delivered";
      const [source, target] = count % 2 === 0 ? ["a", "c"] : ["c", "a"];
      const event = { type: "event", source, target, details: "heartbeat", outcome } as const;
      cluster.receive(1_100 + count, event);
    }

    if (state !== "leader") cluster.become(2_000, "b", "leader");
    cluster.become(5_000, "a", "follower");
    cluster.receive(5_100, { type: "event", source: "b", target: "a", details: "heartbeat" });
    return cluster;
  }

  it("is that the leader was cut off, where that is reported, with the lost messages", () => {
    const [card] = cardsOf(twoLeaders("leader|isolated", 10), 9_000);
    expect(card).toEqual({
      title: "Two leaders for 3.0 s",
      sentence: `a, the leader, was cut off: 10 of 10 messages lost. ${toldOthersElected("b")}`,
      steps: [
        "0.0 leader: a, the leader, is cut off",
        `1.0 leader: ${toldStep("b", { shownBy: "change" })}`,
        "4.0 follower: a no longer leads",
      ],
    });

    expect(cardsOf(twoLeaders("leader|isolated", 0), 9_000)[0]?.sentence).toBe(
      `a, the leader, was cut off. ${toldOthersElected("b")}`,
    );
  });

  it("is not known where no partition is found", () => {
    expect(cardsOf(twoLeaders("leader", 9), 5_050)[0]?.sentence).toBe(
      `${toldWin("b", { shownBy: "change" })} while a still claimed to lead. The cause is unknown.`,
    );
    expect(cardsOf(twoLeaders("leader", 3), 9_000)[0]?.sentence).toBe(
      `${toldWin("b", { shownBy: "change" })} while a still claimed to lead. The cause is unknown.`,
    );
  });

  it("is a higher term, if the leader reported it as it stepped down", () => {
    const stepDown = (term: number): string | undefined => {
      const cluster = createClusterFixture();
      const report = (at: number, state: string, raft: { readonly term: number }): void =>
        cluster.receive(at, {
          type: "nodechange",
          action: "update",
          node: { uuid: "a", state, raft },
        });

      cluster.state(0, FIVE);
      report(10, "leader", { term: 4 });
      report(1_000, "follower", { term });
      cluster.become(1_500, "b", "leader");

      return cardsOf(cluster, 2_000)[0]?.sentence;
    };

    expect(stepDown(5)).toBe(`a, the leader, stepped down for the higher term 5. ${toldWin("b")}.`);
    expect(stepDown(4)).toBe(`a, the leader, stepped down. The cause is unknown. ${toldWin("b")}.`);
  });

  it("of a lost majority are the nodes that were down", () => {
    const cluster = createClusterFixture();
    cluster.state(0, FIVE);
    cluster.become(1_000, "b", "inactive");
    cluster.become(5_000, "c", "inactive");
    cluster.become(8_000, "a", "leader|inactive");
    const [first, second, lost] = cardsOf(cluster, 20_300);

    expect(first).toMatchObject({
      title: "1 of 5 voters down for 4.0 s",
      sentence: "b was down: 4 of 5 voters were up. The cluster tolerated 1 more failure.",
    });

    expect(second?.title).toBe("2 of 5 voters down for 3.0 s");
    expect(lost).toEqual({
      title: "No majority for 12 s or longer",
      sentence: "a (the leader), b and c are down: 2 of 5 voters are up. Nothing can be committed.",
      steps: [
        "0.0 inactive: a, the leader, goes down",
        "0.0 inactive: a, b and c are down: 2 of 5 voters left",
        "now candidate: nobody has started an election yet",
      ],
    });
  });
});

describe("incidents of one outage", () => {
  it("are one card when they are less than a second apart", () => {
    const titles = (pause: number): readonly string[] => {
      const cluster = createClusterFixture();
      cluster.state(0, FIVE);

      for (const [at, from, to] of [
        [1_000, "a", "b"],
        [3_000 + pause, "b", "c"],
      ] as const) {
        cluster.become(at, from, "follower");
        cluster.become(at + 2_000, to, "leader");
      }

      return cardsOf(cluster, 20_000).map(({ title }) => title);
    };

    expect(titles(999)).toEqual(["No leader for 4.0 s"]);
    expect(titles(1_000)).toEqual(["No leader for 2.0 s", "No leader for 2.0 s"]);
  });

  it("are one card when nodes go down one after the other", () => {
    const cardsWith = (pause: number) => {
      const cluster = createClusterFixture();
      cluster.state(0, FIVE);
      cluster.become(1_000, "b", "inactive");
      cluster.become(1_000 + pause, "c", "inactive");
      cluster.become(9_000, "b", "follower");
      cluster.become(12_000, "c", "follower");
      return cardsOf(cluster, 20_000);
    };

    expect(cardsWith(14)).toMatchObject([
      {
        title: "2 of 5 voters down for 8.0 s",
        sentence:
          "b and c were down: 3 of 5 voters were up. The cluster tolerated no more failures.",
      },
    ]);

    expect(cardsWith(1_000).map(({ title }) => title)).toEqual([
      "1 of 5 voters down for 1.0 s",
      "2 of 5 voters down for 7.0 s",
    ]);
  });

  it("are not joined by a node that stays down, or over a time without a connection", () => {
    const cluster = createClusterFixture();
    cluster.connection(0, "open");
    cluster.state(0, FIVE);
    cluster.become(1_000, "a", "leader|inactive");
    cluster.become(2_000, "b", "leader");
    cluster.become(60_000, "b", "follower");
    cluster.become(61_000, "c", "leader");
    cluster.connection(70_000, "lost");

    expect(cardsOf(cluster, 72_000).map(({ title }) => title)).toEqual([
      "No leader for 1.0 s",
      "No leader for 1.0 s",
      "No connection for 2 s",
    ]);
  });
});

describe("a member that was down", () => {
  function titleAfter(origin: Origin, down: "change" | "state", back: "change" | "state") {
    const cluster = createClusterFixture();
    const state = (at: number, e: string, from: Origin): void => {
      const nodes = Object.entries({ ...FIVE, e }).map(([uuid, text]) => ({ uuid, state: text }));
      cluster.receive(at, { type: "state", nodes, origin: from });
    };

    state(0, down === "state" ? "unknown" : "follower", origin);
    if (down === "change") {
      cluster.become(10_000, "e", "inactive");
    } else {
      state(10_000, "inactive", origin);
    }

    if (back === "change") {
      cluster.become(40_000, "e", "follower");
    } else {
      state(40_000, "follower", { kind: "pfsd" });
    }

    return cardsOf(cluster, 50_000).map(({ title }) => title);
  }

  const past = { kind: "pfsd", abridged: true } as const;

  it("has an exact duration in a live stream", () => {
    const titles = titleAfter({ kind: "pfsd" }, "change", "change");
    expect(titles).toEqual(["1 of 5 voters down for 30.0 s"]);
  });

  it.each(["change", "state"] as const)("has a bound if a %s ends it in a past", (back) => {
    expect(titleAfter(past, "change", back)).toEqual(["1 of 5 voters down for 30.0 s or less"]);
  });

  it("has no duration if a past shows both ends late", () => {
    expect(titleAfter(past, "state", "state")).toEqual(["1 of 5 voters down"]);
  });
});
