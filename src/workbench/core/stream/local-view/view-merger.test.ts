/** One example for each rule by which local views are merged. */
import { describe, expect, it } from "vitest";
import { DaemonScript, beats, daemon } from "#tests/support/core/daemon-script.ts";
import { ViewMerger, type ViewSource } from "./view-merger.ts";

type Host = DaemonScript | ((second: number) => ViewSource);

const refuses: Host = () => ({ view: undefined, lostAt: 0, hangs: false });
const hangs: Host = () => ({ view: undefined, lostAt: undefined, hangs: true });

/** The exporter's socket closes at second 5. */
function lost(own: string): Host {
  const view = daemon(own).viewAt(0);
  return (second) => ({ view, lostAt: second < 5 ? undefined : 5_000, hangs: false });
}

function sourcesAt(second: number, hosts: readonly Host[]): readonly ViewSource[] {
  return hosts.map((host) =>
    host instanceof DaemonScript
      ? { view: host.viewAt(second), lostAt: undefined, hangs: false }
      : host(second),
  );
}

function merges(...hosts: Host[]): boolean {
  return new ViewMerger().update(sourcesAt(1, hosts), 1_000);
}

/** A member's merged state at that second. A daemon's report is given as "follower, says b". */
function mergedState(uuid: string, until: number, ...hosts: Host[]): string | undefined {
  const viewMerger = new ViewMerger();
  const states = beats(0, until).map((second) => {
    viewMerger.update(sourcesAt(second, hosts), second * 1_000);
    return viewMerger.stateOf(uuid);
  });
  const last = states.at(-1);
  return typeof last === "object" ? `${last.peers.get(uuid)?.state.role}, says ${last.own}` : last;
}

/** The conclusion at that second, while `a` leads `b` and `c`. */
function originFields(second: number, ...hosts: Host[]): ReturnType<ViewMerger["originFields"]> {
  const viewMerger = new ViewMerger();
  viewMerger.update(sourcesAt(second, hosts), second * 1_000);
  return viewMerger.originFields(
    new Map(Object.entries({ a: "leader", b: "follower", c: "follower" })),
  );
}

const ofFive = (own: string, leader = "a"): DaemonScript => daemon(own, leader, "abcde");
const stands = (): DaemonScript => daemon("b").says(5, "b", "candidate");
const wins = (): DaemonScript => daemon("b").lists(5, "b");
const SILENT = "unreachable|silent";

describe("the view merger", () => {
  it("needs the views of two members", () => {
    expect(merges(daemon("a"), daemon("b"))).toBe(true);
    expect(merges(daemon("a"), daemon("a"))).toBe(false);
  });

  it("doesn't merge an exporter that knows more than one daemon", () => {
    expect(merges(daemon("a"), daemon("b").says(1, "c", "current|follower"))).toBe(false);
  });

  it("accepts a daemon that says that it stops", () => {
    expect(merges(daemon("a"), daemon("b").says(1, "b", "inactive"))).toBe(true);
  });

  it("accepts a daemon that has yet to join, and ignores its reports", () => {
    expect(mergedState("c", 1, daemon("a"), daemon("c", "c", "c"))).toBe("follower, says a");
  });

  it("puts a member's own report first", () => {
    expect(mergedState("b", 6, daemon("a").says(1, "b", "inactive"), stands())).toBe(
      "candidate, says b",
    );
  });

  it("counts a member as heard while its messages arrive", () => {
    const a = (): DaemonScript => daemon("a").calls("c", beats(0, 2));
    expect(originFields(6, a(), daemon("b")).witnesses?.heard).toEqual(["a", "b", "c"]);
    expect(originFields(20, a(), daemon("b")).witnesses?.heard).toEqual(["a", "b"]);
  });

  it("counts a quiet follower for 5 s, and a quiet candidate for 15 s", () => {
    const heardAt = (second: number, b: DaemonScript): readonly string[] | undefined =>
      originFields(second, daemon("a"), b.gets("a", beats(0, 5))).witnesses?.heard;
    expect(heardAt(9, daemon("b"))).toContain("b");
    expect(heardAt(10, daemon("b"))).not.toContain("b");
    expect(heardAt(19, stands())).toContain("b");
    expect(heardAt(20, stands())).not.toContain("b");
  });

  it("doesn't count a quiet member that a candidate has given up on", () => {
    expect(originFields(9, stands(), daemon("c")).witnesses?.heard).toContain("c");
    const b = stands().says(6, "c", "inactive");
    expect(originFields(9, b, daemon("c")).witnesses?.heard).not.toContain("c");
  });

  it("doesn't count a member that is only heard apart from the leader", () => {
    expect(originFields(9, daemon("a"), daemon("b").gets("c", [8])).witnesses?.heard).toContain(
      "c",
    );
    expect(originFields(9, daemon("a"), stands().gets("c", [8])).witnesses?.heard).not.toContain(
      "c",
    );
  });

  it("takes no evidence from a member that is not up", () => {
    const { witnesses } = originFields(1, ofFive("a"), ofFive("d").gets("c", [1]));
    expect(witnesses).toEqual({ own: ["a"], heard: ["a"] });
  });

  it("dates an unwatched leader from when it was first named", () => {
    const hosts = (): Host[] => [stands(), daemon("c", "").says(9, "a", "leader")];
    expect(originFields(10, ...hosts()).reach).toBeUndefined();
    expect(originFields(12, ...hosts()).reach?.[0]?.misses).toEqual(["b"]);
  });
});

describe("a member whose exporter is lost", () => {
  it("gets a moment to show that it runs", () => {
    expect(mergedState("c", 6, daemon("a"), lost("c"))).toBeUndefined();
    expect(mergedState("c", 7, daemon("a"), lost("c"))).toBe("unreachable");
  });

  it("gets no such moment once an election begins", () => {
    expect(mergedState("a", 6, stands(), lost("a"))).toBe("unreachable");
  });

  it("is up while its messages arrive", () => {
    expect(mergedState("c", 7, daemon("a").calls("c", beats(0, 7)), lost("c"))).toBe(
      "follower, says a",
    );
  });

  it("is not up for a message that was in flight", () => {
    expect(mergedState("c", 7, daemon("a").calls("c", [5.1]), lost("c"))).toBe("unreachable");
  });

  it("is down if the leader says so, whichever other exporter hangs", () => {
    expect(mergedState("c", 6, daemon("a").says(5, "c", "inactive"), lost("c"), hangs)).toBe(
      "inactive",
    );
  });

  it("is back when a sitting leader withdraws its word", () => {
    const a = daemon("a").says(5, "c", "inactive").says(8, "c", "follower");
    expect(mergedState("c", 9, a, lost("c"))).toBe("follower, says a");
  });

  it("stays down when a follower withdraws its word", () => {
    const b = daemon("b").says(5, "c", "inactive").says(8, "c", "follower");
    expect(mergedState("c", 9, b, lost("c"))).toBe("inactive");
  });

  it("stays down when a new leader starts with a clean list", () => {
    const b = daemon("b").says(5, "c", "inactive").lists(8, "b");
    expect(mergedState("c", 9, b, lost("c"))).toBe("inactive");
  });

  it("leads while it is followed and has no rival", () => {
    expect(mergedState("a", 9, daemon("b"), lost("a"))).toBe("leader, says b");
    expect(mergedState("a", 9, daemon("b"), daemon("c", "c"), lost("a"))).toBe("unreachable");
  });

  it("doesn't lead again just because a follower has stopped calling it inactive", () => {
    const c = (): DaemonScript =>
      daemon("c").gets("a", beats(0, 4)).says(6, "a", "inactive").says(9, "a", "leader");
    expect(mergedState("a", 10, c(), lost("a"))).toBe("inactive");
    expect(mergedState("a", 12, c().gets("a", beats(9.5, 12)), lost("a"))).toBe("leader, says c");
  });

  it("leads beside a rival while a follower hears it", () => {
    const c = daemon("c").gets("a", beats(0, 9));
    expect(mergedState("a", 9, wins().says(5, "a", "inactive"), c, lost("a"))).toBe(
      "leader, says c",
    );
  });
});

describe("a member whose exporter was never connected", () => {
  it("is what the leader says, rather than a follower", () => {
    expect(mergedState("c", 2, daemon("b"), daemon("a").says(1, "c", "inactive"))).toBe("inactive");
    expect(mergedState("c", 2, daemon("b").says(1, "c", "inactive"), daemon("a"))).toBe(
      "follower, says a",
    );
    expect(mergedState("c", 2, daemon("b"), daemon("a"))).toBe("follower, says a");
  });

  it("is up if one of two leaders reaches it", () => {
    expect(mergedState("c", 2, daemon("a").says(1, "c", "inactive"), daemon("b", "b"))).toBe(
      "follower, says b",
    );
  });

  it("is down on a follower's word, unless another hears it", () => {
    const b = (): DaemonScript => ofFive("b").says(1, "d", "inactive");
    expect(mergedState("d", 2, b(), ofFive("c"))).toBe("inactive");
    expect(mergedState("d", 2, b(), ofFive("c").gets("d", [2]))).toBe("follower, says c");
  });

  it("is not down on a candidate's word, while another member hears the leader", () => {
    const b = ofFive("b").says(1, "b", "candidate").says(2, "d", "inactive");
    expect(mergedState("d", 3, b, ofFive("c").gets("a", beats(0, 3)))).toBe("follower, says c");
  });

  it("may be frozen if an exporter hangs", () => {
    expect(mergedState("c", 2, daemon("a").says(1, "c", "inactive"), daemon("b"), hangs)).toBe(
      "unreachable",
    );
  });

  it("may run in an unseen majority, unless an exporter of that refuses", () => {
    const hosts = (): Host[] => [ofFive("a").says(1, "cde", "inactive"), ofFive("b")];
    expect(mergedState("c", 2, ...hosts())).toBe("unreachable");
    expect(mergedState("c", 2, ...hosts(), refuses)).toBe("inactive");
  });

  it("is unreachable after a moment if the failed exporter must be its own", () => {
    expect(mergedState("c", 1, daemon("a"), daemon("b"), refuses)).toBe("follower, says a");
    expect(mergedState("c", 2, daemon("a"), daemon("b"), refuses)).toBe("unreachable");
    expect(mergedState("c", 2, daemon("a"), daemon("b"), hangs)).toBe("unreachable");
  });

  it("is up if the failed exporter may be another's, or if it is heard", () => {
    expect(mergedState("c", 2, ofFive("a"), ofFive("b"), refuses)).toBe("follower, says a");
    expect(mergedState("c", 2, daemon("a").calls("c", [2]), daemon("b"), refuses)).toBe(
      "follower, says a",
    );
  });

  it("has no known role for a minority without a leader", () => {
    expect(mergedState("d", 2, ofFive("b", ""), ofFive("c", ""))).toBe("unasked");
    expect(mergedState("d", 2, ofFive("b"), ofFive("c"))).toBe("follower, says b");
  });

  it("leads on a follower's word, until another has won", () => {
    expect(mergedState("a", 6, daemon("b", "b"), daemon("c"))).toBe("leader, says c");
    expect(mergedState("a", 6, wins(), daemon("c"))).toBe("follower, says b");
  });

  it("no longer leads once its heartbeats have ended", () => {
    expect(mergedState("a", 6, stands(), daemon("c").gets("a", beats(0, 4)))).toBe("follower");
  });

  it("doesn't lead for a name that has outlasted a candidacy", () => {
    const c = daemon("c").gets("a", [1]).says(4, "c", "candidate").says(5, "c", "follower");
    expect(mergedState("a", 6, stands(), c)).toBe("follower");
  });
});

describe("a leader whose stream is quiet", () => {
  it("leads while nobody moves on", () => {
    expect(mergedState("a", 20, daemon("a").calls("b", beats(0, 3)), daemon("b"))).toBe(
      "leader, says a",
    );
  });

  it("is silent if its regular traffic ended before an election", () => {
    expect(mergedState("a", 5, daemon("a").calls("b", beats(0, 3)), stands())).toBe(SILENT);
    expect(mergedState("a", 5, daemon("a"), stands().gets("a", beats(0, 3)))).toBe(SILENT);
  });

  it("gets more time if its traffic is slow", () => {
    expect(mergedState("a", 5, daemon("a").calls("b", beats(0, 3, 1)), stands())).toBe(
      "leader, says a",
    );
  });

  it("is silent without known traffic only once it has had a successor for a moment", () => {
    expect(mergedState("a", 9, daemon("a"), stands())).toBe("leader, says a");
    expect(mergedState("a", 5, daemon("a"), wins())).toBe("leader, says a");
    expect(mergedState("a", 6, daemon("a"), wins())).toBe(SILENT);
    expect(mergedState("a", 6, daemon("a"), daemon("c").lists(5, "b"))).toBe(SILENT);
  });

  it("leads beside a successor until its next round is overdue", () => {
    const a = (): DaemonScript => daemon("a").sends("c", [0, 1.5, 3, 4.5]);
    expect(mergedState("a", 6, a(), wins())).toBe("leader, says a");
    expect(mergedState("a", 6.5, a(), wins())).toBe(SILENT);
  });

  it("leads while another member hears it", () => {
    expect(mergedState("a", 9, daemon("a"), wins(), daemon("c").gets("a", beats(0, 9)))).toBe(
      "leader, says a",
    );
  });

  it("leads if it has nobody left to call", () => {
    expect(mergedState("a", 9, daemon("a").says(3, "bc", "inactive"), wins())).toBe(
      "leader, says a",
    );
  });

  it("is silent if it had gone on calling those that it lost", () => {
    const a = daemon("a").says(1, "bc", "inactive").sends("b", beats(0, 3));
    expect(mergedState("a", 9, a, stands())).toBe(SILENT);
  });

  it("yields to a successor that was elected while it still ran", () => {
    const a = (): DaemonScript => daemon("a").sends("c", beats(0, 8));
    const b = (): DaemonScript => wins().sends("c", beats(5, 20));
    expect(mergedState("a", 9, a(), b())).toBe("leader, says a");
    expect(mergedState("a", 20, a(), b())).toBe(SILENT);
  });

  it("is not silent for a rival that was there at first sight", () => {
    const b = new DaemonScript("b").lists(5, "b");
    expect(mergedState("a", 9, daemon("a"), b)).toBe("leader, says a");
  });

  it("is not silent for a candidate that falls back to an older leader", () => {
    const c = daemon("c", "b").says(4, "c", "candidate").says(5, "c", "follower");
    expect(mergedState("a", 9, daemon("a"), c)).toBe("leader, says a");
  });

  it("stays silent when its successor falls", () => {
    expect(mergedState("a", 12, daemon("a"), wins().says(8, "b", "candidate"))).toBe(SILENT);
  });

  it("gets a moment to learn of its successor when it wakes", () => {
    const a = (): DaemonScript => daemon("a").sends("b", beats(9, 12));
    expect(mergedState("a", 10, a(), wins())).toBe(SILENT);
    expect(mergedState("a", 11, a(), wins())).toBe("leader, says a");
    expect(mergedState("a", 10, a(), wins().says(8, "b", "candidate"))).toBe("leader, says a");
  });
});

describe("a leader's withdrawal of `inactive`", () => {
  it("counts only after a moment, in which it may yet step down", () => {
    const a = (): DaemonScript => daemon("a").says(5, "c", "inactive").says(8, "c", "follower");
    expect(mergedState("c", 8, a(), lost("c"))).toBe("inactive");
    expect(mergedState("c", 8.25, a(), lost("c"))).toBe("follower, says a");
  });

  it("doesn't count just after its election", () => {
    const b = daemon("b").says(5, "c", "inactive").says(8, "b", "leader");
    expect(mergedState("c", 9, b.says(8.1, "c", "follower"), lost("c"))).toBe("inactive");
  });
});

describe("an unconnected voter whose `inactive` is withdrawn", () => {
  const forgets = (host: DaemonScript, members = "c"): DaemonScript =>
    host.says(3, members, "inactive").says(5, members, "follower");
  const a = (): DaemonScript => daemon("a", "").gets("b", [1]);
  const b = (): DaemonScript => forgets(daemon("b", "").gets("a", [1]));

  it("stays down while its exporter refuses", () => {
    expect(mergedState("c", 6, daemon("a", ""), b(), refuses)).toBe("inactive");
  });

  it("stays down in an election, if every stream would show its messages", () => {
    expect(mergedState("c", 6, a(), b())).toBe("inactive");
    expect(mergedState("c", 6, daemon("a", ""), b())).toBe("follower, says a");
  });

  it("is up when it is heard, or the election is over", () => {
    expect(mergedState("c", 6, a().gets("c", [6]), b())).toBe("follower, says a");
    expect(mergedState("c", 6, a().says(6, "a", "leader"), b())).toBe("follower, says a");
  });

  it("is up on a sitting leader's word", () => {
    expect(mergedState("c", 6, forgets(daemon("a")), daemon("b"), refuses)).toBe(
      "follower, says a",
    );
  });

  it("is no longer missed once its exporter has connected", () => {
    const view = daemon("c", "").viewAt(0);
    const c: Host = (second) => ({
      view: second === 5 ? view : undefined,
      lostAt: undefined,
      hangs: false,
    });
    expect(mergedState("c", 6, a(), b(), c)).toBe("follower, says a");
  });

  it("still counts towards an unseen majority", () => {
    const first = ofFive("a", "").gets("b", [1]).says(3, "de", "inactive");
    expect(mergedState("c", 6, first, forgets(ofFive("b", "").gets("a", [1])))).toBe("unreachable");
  });
});

describe("a follower whose stream is quiet", () => {
  const givesUp = (second = 6): DaemonScript => daemon("a").says(second, "b", "inactive");
  const b = (): DaemonScript => daemon("b").gets("a", beats(0, 3));
  const UP = "follower, says b";

  it("is silent 5 s after its last report, once another has given up on it", () => {
    expect(mergedState("b", 9, givesUp(), b().says(5, "b", "follower"))).toBe(UP);
    expect(mergedState("b", 10, givesUp(), b().says(5, "b", "follower"))).toBe(SILENT);
  });

  it("is up if that word is older than its report, or was withdrawn", () => {
    expect(mergedState("b", 9, givesUp(2), b())).toBe(UP);
    expect(mergedState("b", 9, givesUp().says(7, "b", "follower"), b())).toBe(UP);
  });

  it("is up again when a sitting leader withdraws that word, but not when a follower does", () => {
    expect(mergedState("b", 13, givesUp().says(12, "b", "follower"), b())).toBe(UP);
    const c = daemon("c").says(6, "b", "inactive").says(12, "b", "follower");
    expect(mergedState("b", 13, c, b())).toBe(SILENT);
  });

  it("is up while a third member hears it", () => {
    expect(mergedState("b", 9, givesUp(), b(), daemon("c").gets("b", [7]))).toBe(UP);
  });

  it("is up if it never had regular traffic, or stands for election", () => {
    expect(mergedState("b", 9, givesUp(), daemon("b"))).toBe(UP);
    expect(mergedState("b", 9, givesUp(), b().says(1, "b", "candidate"))).toBe("candidate, says b");
  });
});
