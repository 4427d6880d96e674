/** One example for each rule on who follows a leader. */
import { describe, expect, it } from "vitest";
import { DaemonScript, beats, daemon } from "#tests/support/core/daemon-script.ts";
import type { Reach } from "#viewer/core/protocol/index.ts";
import { LeaderReach } from "./leader-reach.ts";

/** The reach at that second, while `a` leads. */
function reachAt(until: number, ...scripts: DaemonScript[]): readonly Reach[] | undefined {
  const leaderReach = new LeaderReach();
  const reaches = beats(0, until).map((second) => {
    const views = scripts.map((script) => script.viewAt(second));
    const view = views.find(({ own }) => own === "a");
    const leader = { uuid: "a", view, since: view?.roleSince ?? 0 };
    return leaderReach.reachAt(second * 1_000, [leader], views, ["a", "b", "c"]);
  });
  return reaches.at(-1);
}

function missedAt(until: number, ...scripts: DaemonScript[]): string {
  return reachAt(until, ...scripts)?.[0]?.misses.join("") ?? "";
}

/** Whom the member reaches at second 12, if it has a side. */
function sideOf(member: string, ...scripts: DaemonScript[]): string | undefined {
  return reachAt(12, ...scripts)
    ?.find(({ from }) => from === member)
    ?.hears.join("");
}

const missesC = (): DaemonScript => daemon("a").says(5, "c", "inactive");
const stands = (own: string): DaemonScript => daemon(own).says(5, own, "candidate");
const ledUntil = (own: string, until: number): DaemonScript =>
  daemon(own).gets("a", beats(0, until));

describe("a leader misses", () => {
  it("nobody in a sound cluster", () => {
    expect(reachAt(12, daemon("a").calls("b", beats(0, 12)), ledUntil("b", 12))).toBeUndefined();
  });

  it("a member that it has called inactive for a second", () => {
    expect(missedAt(5.5, missesC())).toBe("");
    expect(missedAt(6, missesC())).toBe("c");
  });

  it("nobody just for its word as a follower", () => {
    expect(missedAt(6, daemon("a", "").says(1, "c", "inactive").says(5, "a", "leader"))).toBe("");
  });

  it("no inactive member that it has just heard", () => {
    expect(missedAt(8, missesC().calls("c", [7]))).toBe("");
  });

  it("a member that answered and has stopped", () => {
    const a = daemon("a").calls("b", beats(0, 20)).calls("c", beats(0, 10));
    expect(missedAt(20, a.sends("c", beats(10.25, 20)))).toBe("c");
  });

  it("a member that left it 2.5 s ago", () => {
    expect(missedAt(7, stands("c"))).toBe("");
    expect(missedAt(7.5, stands("c"))).toBe("c");
  });

  it("a candidate at once if its heartbeats ended earlier", () => {
    expect(missedAt(5, stands("c").gets("a", beats(0, 2)))).toBe("c");
  });

  it("no candidate that has yet to learn of its win", () => {
    expect(missedAt(10, daemon("a", "").says(9, "a", "leader"), stands("c"))).toBe("");
  });

  it("no member whose exporter has only just connected", () => {
    const late = (leader: string): DaemonScript => new DaemonScript("c").lists(9, leader);
    expect(missedAt(10, late("b"))).toBe("");
    expect(missedAt(10, late("a"), ledUntil("b", 10))).toBe("");
  });

  it("no follower whose exporter never names a leader", () => {
    expect(missedAt(10, daemon("c", ""))).toBe("");
  });

  it("a follower that has forgotten it, unless that still hears it", () => {
    expect(missedAt(10, daemon("c").says(5, "a", "follower"))).toBe("c");
    expect(missedAt(10, ledUntil("c", 10).says(5, "a", "follower"))).toBe("");
  });

  it("a follower whose heartbeats end while another's go on", () => {
    expect(missedAt(6, ledUntil("b", 10), ledUntil("c", 2))).toBe("");
    expect(missedAt(7, ledUntil("b", 10), ledUntil("c", 2))).toBe("c");
  });

  it("no such follower while it hears it", () => {
    const a = daemon("a").calls("c", beats(0, 10));
    expect(missedAt(10, a, ledUntil("b", 10), ledUntil("c", 2))).toBe("");
  });

  it("no such follower just after its win", () => {
    const a = daemon("a", "").says(9, "a", "leader");
    expect(missedAt(10, a, ledUntil("b", 10), ledUntil("c", 2))).toBe("");
  });

  it("no follower that has only just named it", () => {
    expect(missedAt(10, ledUntil("b", 10), daemon("c", "").says(9, "a", "leader"))).toBe("");
  });

  it("nobody for a pause that all shared", () => {
    expect(missedAt(10, ledUntil("b", 2).gets("a", [10]), ledUntil("c", 2))).toBe("");
  });

  it("a follower at which its calls no longer arrive", () => {
    expect(missedAt(10, daemon("a").sends("c", beats(0, 10)), ledUntil("c", 2))).toBe("c");
  });

  it("nobody for a few scattered calls", () => {
    expect(missedAt(10, daemon("a").sends("c", [2, 6, 10]), ledUntil("c", 2))).toBe("");
  });

  it("no follower whose stream never showed its calls", () => {
    const c = daemon("c").sends("a", beats(0, 2), "ack");
    expect(missedAt(10, daemon("a").sends("c", beats(0, 10)), c)).toBe("");
  });

  it("a follower that stops sending what another still sends", () => {
    const c = daemon("c").sends("a", beats(0, 2), "ack");
    expect(missedAt(10, daemon("b").sends("a", beats(0, 10), "ack"), c)).toBe("c");
  });

  it("nobody because another follower forwards requests", () => {
    const c = daemon("c").sends("a", beats(0, 2), "ack");
    expect(missedAt(10, daemon("b").sends("a", beats(0, 10), "put"), c)).toBe("");
  });
});

describe("a leader's side has", () => {
  it("a member that names it, unless that is missed", () => {
    expect(sideOf("a", missesC(), daemon("b"), daemon("c"))).toBe("ab");
  });

  it("no member whose heartbeats have ended", () => {
    expect(sideOf("a", missesC(), ledUntil("b", 9))).toBe("a");
  });

  it("a member that has only stopped sending", () => {
    expect(sideOf("a", missesC(), daemon("b").sends("a", beats(0, 9), "ack"))).toBe("ab");
  });

  it("a member that it hears", () => {
    expect(sideOf("a", missesC().calls("b", beats(0, 12)))).toBe("ab");
  });

  it("a member that hears it and names no leader", () => {
    expect(sideOf("a", missesC(), daemon("b", "").gets("a", [12]))).toBe("ab");
  });

  it("no member that has begun to lead", () => {
    expect(sideOf("a", missesC(), ledUntil("b", 11).says(11, "b", "leader"))).toBe("a");
  });

  it("another leader's follower while its messages arrive there", () => {
    expect(sideOf("a", daemon("b", "c").gets("a", [11]))).toBe("ab");
    expect(sideOf("a", daemon("b", "c").gets("a", [9]))).toBe("a");
  });
});

describe("a member that is missed", () => {
  it("has no side if it may be frozen", () => {
    expect(sideOf("c", missesC(), daemon("c"))).toBeUndefined();
  });

  it("has a side as a candidate, even a quiet one", () => {
    expect(sideOf("c", daemon("a", "").says(6, "a", "leader"), stands("c"))).toBeDefined();
  });

  it("has no side as a candidate whose requests ended before the last election", () => {
    const c = stands("c").sends("a", [5], "request-vote");
    expect(sideOf("c", daemon("a", "").says(6, "a", "leader"), c)).toBeUndefined();
  });

  it("has a side while it speaks", () => {
    expect(sideOf("c", missesC(), daemon("c").sends("a", [11], "put"))).toBe("c");
  });

  it("has a side if it forgot its leader after the last election", () => {
    const c = (): DaemonScript => daemon("c").says(5, "a", "follower");
    expect(sideOf("c", daemon("a"), c())).toBeDefined();
    expect(sideOf("c", daemon("a", "").says(6, "a", "leader"), c())).toBeUndefined();
  });

  it("may reach everybody where no stream shows arrivals", () => {
    expect(sideOf("c", daemon("b"), stands("c"))).toBe("abc");
  });

  it("is apart from those that it calls inactive", () => {
    expect(sideOf("c", daemon("b"), stands("c").says(5, "a", "inactive"))).toBe("bc");
  });

  it("is apart from those that call it inactive", () => {
    expect(sideOf("c", missesC(), daemon("b"), stands("c"))).toBe("bc");
  });

  it("may reach another that is missed", () => {
    expect(sideOf("c", stands("b").gets("a", beats(0, 2)), stands("c"))).toBe("bc");
  });

  it("is apart from another that is missed once each has called the other in vain", () => {
    const b = (): DaemonScript => stands("b").gets("a", beats(0, 2));
    const c = (): DaemonScript => stands("c").sends("b", [9], "vote");
    expect(sideOf("c", b(), c())).toBe("bc");
    expect(sideOf("c", b().sends("c", [10], "vote"), c())).toBe("c");
  });

  it("reaches those with which it has had contact since", () => {
    expect(sideOf("c", ledUntil("b", 12), stands("c"))).toBe("c");
    expect(sideOf("c", ledUntil("b", 12), stands("c").gets("b", [7], "vote"))).toBe("bc");
    expect(sideOf("c", ledUntil("b", 12).gets("c", [7], "vote"), stands("c"))).toBe("bc");
  });

  it("may reach another until it has tried, as a follower without a leader", () => {
    const c = (): DaemonScript => daemon("c").sends("a", [1], "ack").says(5, "a", "follower");
    expect(sideOf("c", missesC(), ledUntil("b", 12), c())).toBe("bc");
    expect(sideOf("c", missesC(), ledUntil("b", 12), c().sends("b", [11], "pre-vote"))).toBe("c");
  });

  it("may reach another until a request of it is reported, as a candidate", () => {
    const c = (): DaemonScript => stands("c").sends("a", [1], "ack");
    expect(sideOf("c", missesC(), ledUntil("b", 12), c())).toBe("bc");
    expect(sideOf("c", missesC(), ledUntil("b", 12), c().sends("b", [11], "vote"))).toBe("c");
  });

  it("is apart from the followers only once it has called one in vain", () => {
    const c = (): DaemonScript => stands("c").sends("a", [11], "vote");
    expect(sideOf("c", missesC(), ledUntil("b", 12), c())).toBe("bc");
    expect(sideOf("c", missesC(), ledUntil("b", 12), c().sends("b", [11], "vote"))).toBe("c");
  });

  it("has called nobody as a follower, where no stream shows what is sent", () => {
    const c = daemon("c").says(5, "a", "follower");
    expect(sideOf("c", missesC(), ledUntil("b", 12), c)).toBe("bc");
  });

  it("may reach those that it has never tried, as a follower", () => {
    const c = daemon("c").sends("a", [11], "put");
    expect(sideOf("c", missesC(), ledUntil("b", 12), c)).toBe("bc");
  });
});
