/** One example for each rule on what a local view adds to the cluster. */
import { describe, expect, it } from "vitest";
import { DaemonScript, beats, daemon } from "#tests/support/core/daemon-script.ts";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, type InterpretedChange, reduce } from "#viewer/core/cluster/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { ViewReader } from "./view-reader.ts";

/** The changes of nodes that the reader makes of the script. */
function changesOf(script: DaemonScript, reader = new ViewReader()): readonly InterpretedChange[] {
  let cluster = EMPTY_CLUSTER;
  return script.take(Infinity).flatMap(({ at, message }) => {
    const change = reader.read(message, at, cluster);
    const all = [...reader.interpret(message, at, cluster), ...(change ? [change] : [])];
    for (const each of all) cluster = reduce(cluster, each, instant(at));
    return all.filter((each) => each.type === "nodechange");
  });
}

function viewsOf(script: DaemonScript): readonly InterpretedChange["view"][] {
  return changesOf(script).flatMap(({ view }) => view ?? []);
}

/** What is added to the last report of `a`. */
function remarksOf(script: DaemonScript): object {
  const { quietMs, hearsay, isLate } = changesOf(script).findLast(
    ({ node }) => node.uuid === "a" && node.state !== undefined,
  )!;
  return { quietMs, hearsay, isLate };
}

/** A merged stream of these members' exporters, in which `a` sends until second 3. */
function merged(...own: string[]): DaemonScript {
  const nodes = [
    { uuid: "a", state: "leader" },
    { uuid: "b", state: "current|follower" },
  ];
  const origin = { kind: "merged", witnesses: { own, heard: own } };
  return new DaemonScript("b").reports(0, { type: "state", nodes, origin }).gets("a", beats(0, 3));
}

const removal = (uuid: string): Message => ({
  type: "nodechange",
  action: "delete",
  node: { uuid },
});
const follower = (): DaemonScript => daemon("b").gets("a", beats(0, 3));
const OWN = { isOwn: true };

describe("a view", () => {
  it("is not made of roles alone, nor of the first burst of events", () => {
    expect(viewsOf(daemon("b"))).toEqual([]);
    expect(viewsOf(daemon("b").gets("a", [0, 0.1]))).toEqual([]);
    expect(viewsOf(daemon("a").sends("b", [1, 1.1]))).toEqual([]);
  });

  it("is made of one burst of arrivals, if nothing else came for a while", () => {
    expect(viewsOf(daemon("b").gets("a", [1, 1.1]))).toEqual([OWN]);
  });

  it("is made of sustained traffic, and is told once", () => {
    expect(viewsOf(follower())).toEqual([OWN]);
  });

  it("is made of the daemon's own term", () => {
    const node = { uuid: "b", raft: { term: 1 } };
    expect(viewsOf(daemon("b").reports(1, { type: "nodechange", action: "update", node }))).toEqual(
      [OWN],
    );
  });

  it("is made of a candidacy, and outlasts it", () => {
    expect(viewsOf(daemon("b").says(1, "b", "candidate").says(2, "b", "follower"))).toEqual([OWN]);
  });

  it("is withdrawn when the stream knows more", () => {
    expect(viewsOf(follower().says(4, "c", "current|follower"))).toEqual([OWN, false]);
  });

  it("doesn't bring back a daemon that was removed", () => {
    expect(changesOf(follower().reports(4, removal("b"))).at(-1)).toEqual(removal("b"));
  });

  it("ends with the connection", () => {
    const reader = new ViewReader();
    changesOf(follower(), reader);
    expect(reader.localView?.own).toBe("b");
    reader.reset();
    expect(reader.localView).toBeUndefined();
    changesOf(daemon("c").gets("a", beats(0, 3)), reader);
    expect(reader.localView?.own).toBe("c");
  });

  it("counts the voters that a leader hears", () => {
    const a = daemon("a").calls("b", beats(0, 9)).calls("c", beats(0, 3));
    expect(viewsOf(a).slice(-2)).toMatchObject([{ heard: 3 }, { heard: 2 }]);
  });

  it("has no count at a follower, or where nothing arrives", () => {
    expect(viewsOf(daemon("b").calls("a", beats(0, 3)))).toEqual([OWN]);
    expect(viewsOf(daemon("a").sends("b", beats(0, 3)))).toEqual([OWN]);
  });

  it("counts a peer as soon as it is heard", () => {
    const a = daemon("a").calls("b", beats(0, 3)).calls("c", [3.1]);
    expect(viewsOf(a).at(-1)).toMatchObject({ heard: 3 });
  });

  it("is not worked out anew for each event", () => {
    const a = daemon("a").calls("c", [0.1]).calls("b", [1, 5, 5.2]);
    expect(viewsOf(a).at(-1)).toMatchObject({ heard: 3 });
  });

  it("is steady after 10 s of traffic both ways, and stays so", () => {
    const a = (until: number): DaemonScript => daemon("a").calls("b", beats(0, until));
    expect(viewsOf(a(9)).at(-1)).not.toHaveProperty("isSteady");
    expect(viewsOf(a(10).says(11, "a", "follower")).at(-1)).toHaveProperty("isSteady");
  });

  it("is never steady with one direction", () => {
    expect(viewsOf(daemon("b").gets("a", beats(0, 20)))).toEqual([OWN]);
    expect(viewsOf(daemon("a").sends("b", beats(0, 20)))).toEqual([OWN]);
  });
});

describe("a leader's end", () => {
  it("is first-hand in its own stream", () => {
    expect(remarksOf(daemon("a").calls("b", beats(0, 3)).says(5, "a", "follower"))).toEqual({
      quietMs: 0,
    });
  });

  it("dates from its last heartbeat at a follower", () => {
    expect(remarksOf(follower().says(5, "a", "follower"))).toEqual({
      quietMs: 2_000,
      hearsay: "silent",
    });
  });

  it("is found in a whole list too", () => {
    expect(remarksOf(follower().lists(5, "c"))).toMatchObject({ hearsay: "silent" });
  });

  it("is no silence if it was just heard", () => {
    expect(remarksOf(follower().says(3.1, "a", "follower"))).toEqual({ hearsay: "heard" });
  });

  it("is unexplained after a short pause, with `inactive`, or without a usual interval", () => {
    const unknown = { hearsay: "unknown" };
    expect(remarksOf(follower().says(3.75, "a", "follower"))).toEqual(unknown);
    expect(remarksOf(follower().says(3.1, "a", "inactive"))).toEqual(unknown);
    expect(remarksOf(daemon("b").gets("a", [1, 3]).says(3.1, "a", "follower"))).toEqual(unknown);
  });

  it("is not found in a repeated report", () => {
    expect(remarksOf(follower().says(5, "a", "leader"))).toEqual({});
    expect(remarksOf(follower().says(5, "a", "follower").says(6, "a", "follower"))).toEqual({});
  });

  it("is hearsay in a merged stream, unless it or the view merger says so", () => {
    expect(remarksOf(merged("b").says(5, "a", "follower"))).toMatchObject({ hearsay: "silent" });
    expect(remarksOf(merged("a", "b").says(5, "a", "follower"))).toEqual({ quietMs: 2_000 });
    expect(remarksOf(merged("b").says(5, "a", "unreachable"))).toEqual({ quietMs: 2_000 });
  });

  it("is not dated by the messages of an earlier reign", () => {
    for (const script of [
      merged("a", "b").says(5, "a", "follower"),
      merged("a", "b").reports(5, removal("a")),
    ]) {
      expect(remarksOf(script.says(6, "a", "leader").says(7, "a", "follower"))).toEqual({
        quietMs: 0,
      });
    }
  });
});

describe("a leader's win", () => {
  it("may be old if the winner has only just come into reach", () => {
    const b = (): DaemonScript => follower().says(4, "a", "inactive").says(9, "a", "follower");
    expect(remarksOf(b().says(10, "a", "leader"))).toEqual({ isLate: true });
    expect(remarksOf(b().says(15, "a", "leader"))).toEqual({});
  });
});
