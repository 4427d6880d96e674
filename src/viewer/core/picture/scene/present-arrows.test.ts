/** An arrow tells of the present: a label or a cross leaves when what it stands for is over. */
import { describe, expect, it } from "vitest";
import { arrowsOf, createPictureFixture, textsOf } from "#tests/support/core/picture-fixture.ts";
import { type PictureInput, createSceneComposer } from "./compose-scene.ts";

function cluster() {
  const fixture = createPictureFixture(["a", "b", "c"]);
  const composer = createSceneComposer(fixture.eventLog);
  const compose = (at: number, more?: Partial<PictureInput>) => composer(fixture.at(at, more));
  return {
    ...fixture,
    compose,
    arrowsAt: (at: number) => arrowsOf(compose(at).scene),
    textsAt: (...moment: Parameters<typeof compose>) => textsOf(compose(...moment).scene),
  };
}

describe("a vote's label", () => {
  it("leaves with its colour when entries follow", () => {
    const details = "append-entries";
    const { send, arrowsAt, textsAt } = cluster();
    const latencyMs = 300;
    send(0, "a", "b", { details: "request-vote", latencyMs });
    send(300, "b", "a", { details: "vote-granted", latencyMs });
    send(600, "a", "b", { details, latencyMs });
    send(900, "b", "a", { details: `${details}-reply`, latencyMs });

    expect([599, 600, 899, 900].map((at) => textsAt(at).toSorted())).toEqual([
      ["request-vote", "vote-granted"],
      ["vote-granted"],
      ["vote-granted"],
      [],
    ]);

    expect(arrowsAt(900)).toEqual([`a → b ${details} 2`, `b ⇢ a ${details}-reply 1.5`]);
  });

  it("waits for the next packet to set out, if the source reports no latency", () => {
    const { send, compose, textsAt } = cluster();
    send(0, "a", "b", { details: "RequestVote" });
    send(1, "b", "a", { details: "VoteGranted" });
    send(2, "a", "b", { details: "append-entries" });

    expect(textsAt(990)).toContain("RequestVote");
    expect(compose(990).nextChangeAt).toBeLessThan(1_010);
    expect(textsAt(1_010)).toEqual(["VoteGranted"]);
    expect([3_599, 3_600].map((at) => textsAt(at).length)).toEqual([1, 0]);
  });

  it.each([
    [2, 400],
    [900, 900],
  ])("with a latency of %i ms stays for %i ms at least", (latencyMs, least) => {
    const { send, textsAt } = cluster();
    send(0, "a", "b", { details: "request-vote", latencyMs });
    send(5, "a", "b", { details: "append-entries", latencyMs });
    expect([textsAt(least - 1), textsAt(least)]).toEqual([["request-vote"], []]);
  });

  it("stays if the next message is hidden, or takes another arrow", () => {
    const { send, textsAt } = cluster();
    send(0, "a", "b", { details: "request-vote" });
    send(1_000, "a", "b", { details: "AppendEntries" });
    send(1_000, "a", "c", { details: "append-entries" });
    expect(textsAt(2_999, { hiddenKinds: new Set(["AppendEntries"]) })).toEqual(["request-vote"]);
  });

  it("stays if only heartbeats follow", () => {
    const { send, textsAt } = cluster();
    send(0, "a", "b", { details: "request-vote" });
    for (let at = 50; at < 3_000; at += 50) send(at, "a", "b");
    expect(textsAt(2_999)).toEqual(["request-vote"]);
  });

  it("leaves when its candidate gives up, but stays in the next campaign", () => {
    const { send, become, textsAt } = cluster();
    become(0, "a", "candidate");
    send(0, "a", "b", { details: "request-vote" });
    send(1, "b", "a", { details: "vote-refused" });
    expect(textsAt(1_499)).toHaveLength(2);

    become(1_500, "a", "follower");
    expect(textsAt(1_500)).toEqual([]);

    become(2_000, "a", "candidate");
    send(2_000, "a", "b", { details: "request-vote" });
    expect(textsAt(4_999)).toEqual(["request-vote"]);
  });

  it("keeps its 3 s if the winner gave up another campaign just before", () => {
    const { send, become, textsAt } = cluster();
    become(400, "a", "candidate");
    send(400, "a", "b", { details: "request-vote", latencyMs: 2 });
    become(600, "a", "follower");
    become(1_000, "a", "candidate");
    send(1_005, "b", "a", { details: "vote-granted", latencyMs: 2 });
    become(1_010, "a", "leader");

    expect(textsAt(4_000)).toEqual(["vote-granted"]);
  });
});

it.each(["timeout-now", "install-snapshot"])("the label of %s keeps its 3 s", (details) => {
  const { send, textsAt } = cluster();
  send(0, "a", "b", { details });
  send(100, "a", "b");
  expect([textsAt(2_999), textsAt(3_000)]).toEqual([[details], []]);
});

describe("an arrow", () => {
  it.each([
    ["leader", "heartbeat", "heartbeat-reply", 5_500],
    // The ring keeps the result of a vote, so its arrows go once it has landed.
    ["candidate", "request-vote", "vote-refused", 5_050],
  ])(
    "of a %s leaves with its answer when it becomes a follower",
    (role, request, reply, shownAt) => {
      const { send, become, arrowsAt } = cluster();
      become(0, "a", role);
      send(5_000, "a", "b", { details: request, latencyMs: 100 });
      send(5_100, "b", "a", { details: reply, latencyMs: 100 });
      become(5_500, "a", "follower");

      expect([shownAt, 6_100, 9_000].map((at) => arrowsAt(at).length > 0)).toEqual([
        true,
        false,
        false,
      ]);
    },
  );

  it("of a frozen leader turns grey and stays, though its follower campaigns", () => {
    const { send, become, arrowsAt } = cluster();
    become(0, "a", "leader");
    send(5_000, "a", "b");
    send(5_000, "a", "c");
    become(5_300, "b", "candidate");

    expect(arrowsAt(9_000)).toContain("a → b unused");
    expect(arrowsAt(30_000)).toEqual(["a → c unused"]);
  });

  it("that answers a node's next campaign stays", () => {
    const { send, become, arrowsAt } = cluster();
    become(0, "a", "candidate");
    become(600, "a", "follower");
    become(1_000, "a", "leader");
    send(1_100, "b", "a", { details: "heartbeat-reply" });

    expect(arrowsAt(3_000)).toHaveLength(1);
  });
});

describe("a cross", () => {
  it.each(["heartbeat", "request-vote"])("of a %s leaves when its node is back", (details) => {
    const { send, become, compose, arrowsAt } = cluster();
    become(0, "b", "inactive");
    send(2_000, "a", "b", { details, outcome: "refused" });
    expect(arrowsAt(2_100)).toEqual(["a → b lost"]);

    become(2_200, "b", "follower");
    for (const at of [2_200, 2_700]) {
      expect(compose(at).scene).toMatchObject({ arrows: [], plates: [], crosses: [] });
    }

    send(4_000, "a", "b", { details, outcome: "dropped" });
    expect(arrowsAt(4_000)).toEqual(["a → b lost"]);
  });

  it("of a random loss stays, though its node changes its role", () => {
    const { send, become, compose } = cluster();
    send(0, "a", "b");
    send(1_000, "a", "b", { outcome: "dropped" });
    become(1_200, "b", "candidate");
    const counts = [1_600, 2_000, 2_100].map((at) => compose(at).scene.crosses.length);
    expect(counts).toEqual([1, 1, 0]);
  });
});
