/** What a running picture shows of an election and a write that take a few milliseconds. */
import { describe, expect, it } from "vitest";
import { watch } from "#tests/support/app/watched-cluster.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { openPlayhead } from "#workbench/app/playback/past-playhead.ts";
import { Drawing } from "#workbench/app/store/drawing.ts";
import { instant } from "#viewer/core/base/index.ts";
import { leadersOf } from "#viewer/core/cluster/index.ts";

describe("an election", () => {
  it.each([1, 0])("fills the ring before the crown, if a message takes %i ms", (gapMs) => {
    const { elect, film } = watch({ gapMs });
    elect();
    expect(film(3_000, ({ roleOf, votes }) => `${roleOf("b")} ${votes}`)).toEqual([
      "candidate 1",
      "candidate 2",
      "candidate 3",
      "candidate 4",
      "leader 4",
    ]);
  });

  it("has one kind of packet in flight at a time", () => {
    const { elect, film } = watch();
    elect();
    expect(film(3_500, ({ flying, roleOf }) => flying && `${roleOf("b")}: ${flying}`)).toEqual([
      "candidate: request-vote",
      "candidate: vote-granted",
      "leader: heartbeat",
      "leader: heartbeat-reply",
    ]);
  });

  it("gives a packet its arrow when it leaves", () => {
    const { elect, film } = watch();
    elect();
    const kinds = film(2_950, ({ scene }) =>
      [...new Set(scene.arrows.map(({ kind }) => kind))].toSorted().join(),
    );
    expect(kinds).toEqual(["request-vote", "vote-granted", "heartbeat"]);
  });

  it("is told by header and sentence as it is drawn, while the store has the winner at once", () => {
    const { elect, film, drawn, page } = watch();
    elect();
    expect(leadersOf(page.store.getState().cluster)).toMatchObject([{ uuid: "b" }]);
    expect(
      film(3_000, ({ roleOf }) => `${roleOf("b")}: ${drawn.header().words} | ${drawn.sentence()}`),
    ).toEqual([
      "candidate: No leader for 1 s · 4 of 5 voters up | a went down. b is asking for votes, and needs 3.",
      `leader: b leads · 4 of 5 voters up · tolerates 1 more failure | ${toldWin("b")} with 4 of 5 votes, after a went down.`,
    ]);
  });

  it("spreads the winner's ring with the crown", () => {
    const { elect, film } = watch();
    elect();
    const sweeps = film(3_500, ({ scene, roleOf }) => (scene.sweeps.length > 0 ? roleOf("b") : ""));
    expect(sweeps).toEqual(["leader"]);
  });

  it("can be drawn from the frames that the scene asks for", () => {
    const { elect, look, pass, now } = watch();
    elect();
    const seen = new Set<string>();
    for (const end = now() + 3_000; now() < end;) {
      const { roleOf, votes, nextChangeAt } = look();
      seen.add(`${roleOf("b")} ${votes}`);
      pass(nextChangeAt - now());
    }
    expect([...seen].slice(-3)).toEqual(["candidate 3", "candidate 4", "leader 4"]);
  });

  it("lets the votes of 15 members land within 3 s", () => {
    const { elect, film, look } = watch({ names: "abcdefghijklmno", gapMs: 0 });
    elect();
    const seen = film(3_000, ({ roleOf, votes }) => `${roleOf("b")} ${votes}`);
    expect(seen.slice(0, 4)).toEqual([1, 2, 3, 4].map((votes) => `candidate ${votes}`));
    expect(look().picture.held).toBeUndefined();
  });

  it("shows the candidate of a source that reports no messages", () => {
    const { become, film } = watch();
    become("a", "inactive");
    become("b", "candidate");
    become("b", "leader");
    expect(film(1_500, ({ roleOf }) => roleOf("b"))).toEqual(["candidate"]);
    expect(film(500, ({ roleOf }) => roleOf("b")).at(-1)).toBe("leader");
  });

  it("lets a request that is reported after the win fly with the others", () => {
    const { become, call, film } = watch();
    become("a", "inactive");
    film(1_500, () => "");
    become("b", "candidate");
    call("b", "cd", "request-vote", "vote-granted");
    become("b", "leader");
    call("b", "e", "request-vote", "vote-refused");
    expect(film(3_500, ({ flying, roleOf }) => flying && roleOf("b"))).toEqual(["candidate"]);
  });

  it("lands a vote that is reported after the win last", () => {
    const { become, say, film } = watch({ gapMs: 0 });
    become("a", "inactive");
    film(1_500, () => "");
    become("b", "candidate");
    for (const voter of "cde") say("b", voter, "request-vote");
    for (const voter of "cd") say(voter, "b", "vote-granted");
    become("b", "leader");
    say("e", "b", "vote-granted");

    const voters = film(3_000, ({ scene: { arrows, nodes } }) => {
      const replies = arrows.filter(({ isReply }) => isReply);
      return replies
        .map(({ from }) => nodes.name[from]!)
        .toSorted()
        .join("");
    });
    expect(voters).toEqual(["c", "cd", "cde"]);
  });

  it("draws the vote of a former candidate as a reply", () => {
    const { become, call, film, look } = watch();
    become("a", "inactive");
    become("c", "candidate");
    call("c", "bde", "request-vote", "vote-refused");
    film(1_200, () => "");
    become("b", "candidate");
    call("b", "cde", "request-vote", "vote-granted");
    film(2_000, () => "");

    const { arrows, nodes } = look().scene;
    const ofRival = arrows.filter(({ from }) => nodes.name[from] === "c");
    expect(ofRival).toMatchObject([{ kind: "vote-granted", isReply: true }]);
  });

  it("removes the arrows of a failed round when the next begins", () => {
    const { become, call, film, look } = watch();
    become("a", "inactive");
    become("c", "candidate");
    call("c", "bde", "request-vote", "vote-refused");
    film(1_500, () => "");
    become("b", "candidate");
    call("b", "cde", "request-vote", "vote-granted");
    film(900, () => "");

    const { arrows, nodes } = look().scene;
    expect(arrows.map(({ from }) => nodes.name[from])).toEqual(["b", "b", "b"]);
  });
});

describe("the true moment is drawn", () => {
  it("at a crash, after which nothing leaves the dead member", () => {
    const { elect, become, film } = watch();
    elect();
    film(300, () => "");
    become("b", "inactive");
    expect(film(3_000, ({ roleOf }) => roleOf("b"))).toEqual(["inactive"]);
    expect(film(3_000, ({ flying }) => flying)).toEqual([]);
  });

  it("but not if the election only brings the old leader's death to light", () => {
    const { elect, become, film } = watch();
    elect({ isDeathReported: false });
    become("a", "inactive");
    expect(film(3_000, ({ roleOf }) => roleOf("b"))).toEqual(["candidate", "leader"]);
  });

  it.each([
    ["with reduced motion", {}, { reducedMotion: true }],
    ["in a hidden tab", {}, { isHidden: true }],
    ["with over 15 members", { names: "abcdefghijklmnop" }, {}],
    ["with latencies", { more: { latencyMs: 1 } }, {}],
  ])("%s", (_, source, surroundings) => {
    const { elect, look, drawn } = watch(source);
    elect();
    expect(look(surroundings).roleOf("b")).toBe("leader");
    expect(drawn.sentence()).toContain(toldWin("b"));
  });

  it("in the first frame after an interruption", () => {
    const { elect, look, drawn, film } = watch();
    elect();
    expect(look().roleOf("b")).toBe("candidate");
    drawn.staged.interrupt();
    expect(film(3_000, ({ roleOf }) => roleOf("b"))).toEqual(["leader"]);
  });

  it("in a flood", () => {
    const { elect, say, look } = watch({ gapMs: 0.1 });
    elect();
    for (let count = 0; count < 1_100; count += 1) say("b", "c", "heartbeat");
    expect(look().roleOf("b")).toBe("leader");
  });
});

describe("the past", () => {
  function play(speed: number) {
    const { elect, page, now, pass, look } = watch();
    elect();
    const wonAt = now();
    pass(10_000);
    look();

    let wall = 0;
    const playhead = openPlayhead(page.store, { now: () => wall })!;
    playhead.seek(instant(wonAt - 100));
    playhead.setSpeed(speed);
    playhead.play();

    // A video follows the same playhead with a drawing of its own.
    const drawing = new Drawing(page.store.getState().session!);
    const roleAfter = (ms: number) => {
      wall += ms;
      playhead.publish(wall);
      return drawing.read(page.store.getState()).state.cluster.nodes.get("b")?.role;
    };
    roleAfter(0);
    return { playhead, roleAfter, wonAt };
  }

  it.each([0.5, 1, 4])("gets the order in its own time, at a speed of %d", (speed) => {
    const { roleAfter } = play(speed);
    expect([roleAfter(2_000 / speed), roleAfter(1_000 / speed)]).toEqual(["candidate", "leader"]);
  });

  it("is true while it is paused, and stays so when it goes on", () => {
    const { playhead, roleAfter } = play(1);
    expect(roleAfter(500)).toBe("candidate");
    playhead.pause();
    expect(roleAfter(0)).toBe("leader");
    playhead.play();
    expect(roleAfter(100)).toBe("leader");
  });
});

describe("a write", () => {
  it.each(["heartbeat", "append-entries"])(
    "is drawn in order among calls named %s",
    (heartbeat) => {
      const { write, film, pass } = watch({ heartbeat });
      pass(1_000);
      write();
      expect(film(2_000, ({ flying }) => flying)).toEqual([
        "write-request",
        "append-entries",
        "append-entries-reply",
      ]);
    },
  );

  it("labels one step after the other, and a lone request for as long as any rare event", () => {
    const { write, film, say, pass } = watch();
    const labels = (ms: number) =>
      film(ms, ({ scene }) => [...new Set(scene.plates.map(({ text }) => text))].join());

    write();
    expect(labels(3_000).filter((text) => !text.includes(","))).toEqual([
      "write-request",
      "append-entries",
      "append-entries-reply",
    ]);

    pass(1_000);
    say("c", "a", "write-request");
    pass(2_500);
    expect(labels(100)).toEqual(["write-request"]);
  });

  it("is told by its request at once, and by its answers when they have landed", () => {
    const { write, film, drawn } = watch();
    write();
    expect(film(2_500, () => drawn.sentence())).toEqual([
      "b passed a write to a, the leader.",
      "b passed a write to a, the leader. It sent entries to four followers, and they answered.",
    ]);
  });

  it("waits only if it comes 3 s after the one before", () => {
    const { write, look, pass } = watch();
    const waits = [0, 2_900, 2_900, 3_100].map((pauseMs) => {
      pass(pauseMs);
      write();
      return look().picture.held !== undefined;
    });
    expect(waits).toEqual([true, false, false, true]);
  });

  it("leaves a busy cluster true", () => {
    const { write, look, pass } = watch();
    const held = Array.from({ length: 100 }, () => {
      write();
      pass(100);
      return look().picture.held !== undefined;
    });
    expect(held.slice(20)).not.toContain(true);
  });
});
