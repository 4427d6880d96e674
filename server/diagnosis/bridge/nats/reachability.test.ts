import { describe, expect, it } from "vitest";
import { type ServerReport, type SilentMember, assessReachability } from "./reachability.ts";

/** `n1:0.1 n2:24` is what it heard, in seconds; the first leads unless another is named. */
function report(id: string, leader: string, contactText = "", more: Partial<ServerReport> = {}) {
  const contacts = contactText.split(" ").filter((word) => word !== "");
  return {
    id,
    name: id,
    leader,
    leaderForMs: 60_000,
    term: 0,
    contacts: new Map(
      contacts.map((word) => {
        const [of = "", seconds] = word.split(":");
        return [of, Number(seconds) * 1_000];
      }),
    ),
    gone: new Map(),
    ...more,
  } satisfies ServerReport;
}

function silent(id: string, more: Partial<SilentMember> = {}): SilentMember {
  return { id, silentForMs: 30_000, isRefused: false, ...more };
}

const without = (...ids: readonly string[]): Partial<ServerReport> => ({
  gone: new Map(ids.map((id) => [id, "has no connection to it"])),
});

describe("a member that answers", () => {
  it("is isolated when the leader has not heard from it for 24 s", () => {
    const all = [report("n1", "n1", "n2:0.2 n3:24"), report("n2", "n1"), report("n3", "")];
    const { leader, isolated } = assessReachability(all, 3);
    expect(leader?.id).toBe("n1");
    expect([...isolated.keys()]).toEqual(["n3"]);
  });

  it("is isolated when it knows no leader and others follow one that was not asked", () => {
    const all = [report("n2", "n1", "n1:0.2"), report("n3", "", "", { leaderForMs: 24_000 })];
    expect([...assessReachability(all, 3).isolated.keys()]).toEqual(["n3"]);
    const young = [all[0]!, report("n3", "", "", { leaderForMs: 4_000 })];
    expect(assessReachability(young, 3).isolated.size).toBe(0);
  });

  it("is isolated when it knows no leader, though the leader hears its requests for votes", () => {
    const leader = report("n1", "n1", "n2:0.2 n3:0.2");
    const others = [report("n2", "n1"), report("n3", "")];
    expect([...assessReachability([leader, ...others], 3).isolated.keys()]).toEqual(["n3"]);
    const young = { ...leader, leaderForMs: 1_000 };
    expect(assessReachability([young, ...others], 3).isolated.size).toBe(0);
  });

  it("is isolated when it leads nobody any more, and the others run", () => {
    const all = [report("n1", "n1", "n2:6 n3:6"), report("n2", ""), report("n3", "")];
    const { leader, isolated } = assessReachability(all, 3);
    expect(leader).toBeUndefined();
    expect([...isolated.keys()]).toEqual(["n1"]);
  });

  it("is not isolated when the others are down", () => {
    const { leader, isolated } = assessReachability([report("n1", "n1", "n2:6 n3:6")], 3);
    expect([leader, isolated.size]).toEqual([undefined, 0]);
  });

  it("does not lead when another was elected later, or in a higher term", () => {
    const old = report("n1", "n1", "n2:4.5 n3:4.5", { term: 7 });
    const next = report("n2", "n2", "n3:0.1", { leaderForMs: 100 });
    expect(assessReachability([old, { ...next, term: 7 }], 3).leader?.id).toBe("n2");

    expect(
      assessReachability(
        [
          { ...old, term: 6 },
          { ...next, term: 8 },
        ],
        3,
      ).leader?.id,
    ).toBe("n2");
  });
});

describe("a member that does not answer", () => {
  it.each<[string, readonly ServerReport[], Partial<SilentMember>, string | undefined]>([
    ["runs if the leader still hears from it", [report("n1", "n1", "n3:0.2")], {}, "running"],
    [
      "may have died since the leader's last contact",
      [report("n1", "n1", "n3:0.2")],
      { silentForMs: 100 },
      undefined,
    ],
    ["is down if the leader lost contact", [report("n1", "n1", "n2:1 n3:6")], {}, "down"],
    [
      "is down if a majority has no connection to it",
      [report("n1", "", "", without("n3")), report("n2", "", "", without("n3"))],
      {},
      "down",
    ],
    // Whoever asks may be cut off together with the only server that answers.
    ["is not known from a minority", [report("n1", "n1", "n2:6 n3:6")], {}, undefined],
    [
      "is down if it refuses connections, and a minority lost contact too",
      [report("n1", "n1", "n2:6 n3:6")],
      { isRefused: true },
      "down",
    ],
    ["is not known if nobody tells", [report("n1", ""), report("n2", "")], {}, undefined],
  ])("%s", (_what, reports, more, condition) => {
    const reachability = assessReachability(reports, 3);
    expect(reachability.conditionOf(silent("n3", more))?.condition).toBe(condition);
  });

  it("is not judged by a server that is cut off itself", () => {
    const cutOff = report("n3", "n3", "n1:24 n2:24 n4:24");
    const all = [report("n1", "n1", "n2:0.1 n3:24 n4:0.1"), cutOff];
    expect(assessReachability(all, 4).conditionOf(silent("n4"))?.condition).toBe("running");
  });

  it("leaves two of five: three that are down", () => {
    const gone = without("n3", "n4", "n5");
    const all = [report("n1", "", "", gone), report("n2", "", "", gone)];
    const reachability = assessReachability(all, 5);
    const conditions = ["n3", "n4", "n5"].map(
      (id) => reachability.conditionOf(silent(id, { isRefused: true }))?.condition,
    );
    expect(conditions).toEqual(["down", "down", "down"]);
  });
});

describe("a leader that does not answer", () => {
  const NAMED = report("n2", "n1");

  it.each<[string, readonly ServerReport[], string | undefined]>([
    ["leads if everybody names it", [NAMED, report("n3", "n1")], "n2"],
    ["leads if a follower hears from it", [report("n2", "n1", "n1:0.5"), report("n3", "")], "n2"],
    [
      "is not known to lead if another server knows no leader",
      [NAMED, report("n3", "")],
      undefined,
    ],
    ["is not known to lead if two are named", [NAMED, report("n3", "n4")], undefined],
    ["is not known to lead after its last contact", [report("n2", "n1", "n1:3")], undefined],
    [
      "is not known to lead without a connection to it",
      [report("n2", "n1", "", without("n1"))],
      undefined,
    ],
  ])("%s", (_what, reports, name) => {
    expect(assessReachability(reports, 5).whoNames("n1")?.name).toBe(name);
  });

  it("leaves no server isolated that knows no leader while another names a dead one", () => {
    const waiting = report("n3", "", "", { leaderForMs: 24_000 });
    expect(assessReachability([NAMED, waiting], 5).isolated.size).toBe(0);
  });
});
