/** A card's length is exact only if the stream shows both ends of what it tells. */
import { describe, expect, it } from "vitest";
import type { Origin } from "#viewer/core/protocol/index.ts";
import { watchRun } from "../support/app/exporter-runs.ts";
import { ALL, calmStream, plainStream } from "../support/plain-stream.ts";

const PFSD: Origin = { kind: "pfsd", exporters: [] };

/** ash leads five members. At 10 s it appends entry 2, which these members store. */
function afterWrite(origin: Origin | undefined, storing: readonly string[]) {
  const stream = plainStream({ hasTerms: true });
  const reports = (at: number, uuid: string, state: string, last = 0, commit = 0, term = 1) => {
    const raft = { term, lastLogIndex: last, lastLogTerm: 1, commitIndex: commit };
    const node = { uuid, state, ...(last > 0 && { raft }) };
    stream.adds(at, { type: "nodechange", action: "update", node });
  };
  const roleOf = (uuid: string): string => (uuid === "ash" ? "leader" : "follower");

  stream.lists(1, ["ash"], ALL, origin);
  for (const uuid of ALL) {
    reports(2, uuid, roleOf(uuid), 1, 0);
    reports(3, uuid, roleOf(uuid), 1, 1);
  }
  for (const uuid of storing) reports(10_000, uuid, roleOf(uuid), 2, storing.length > 2 ? 2 : 1);
  // Each report is repeated, as an exporter does to show that it is current.
  for (let at = 11_000; at < 30_000; at += 1_000) {
    for (const uuid of ALL.filter((each) => !storing.includes(each))) {
      reports(at, uuid, "follower", 1, 1);
    }
  }
  stream.leads("ash", 100, 30_000, ALL, [500]);

  const card = (words: string) => stream.cards().find((text) => text.includes(words));
  const goesOn = (repliers: string[]) => stream.leads("ash", 30_100, 45_000, repliers);
  return { stream, reports, card, goesOn };
}

describe.each([PFSD, undefined])("with the origin %j", (origin) => {
  describe("a member's lag", () => {
    const lagging = () => afterWrite(origin, ALL.slice(0, -1));

    it("has an exact length if the member catches up", () => {
      const { reports, card, goesOn } = lagging();
      reports(30_000, "elm", "follower", 2, 2);
      goesOn(ALL);
      expect(card("behind")).toMatch(/^elm · behind for 20\.0 s: .* from 00:10 to 00:30\.$/);
    });

    it.each(["inactive", "unreachable"])("may last if the member is then %s", (state) => {
      const { reports, card, goesOn } = lagging();
      reports(30_000, "elm", state);
      goesOn(ALL.slice(0, -1));
      expect(card("behind")).toMatch(/^elm · behind for 2\d\.\d s or longer: .* or later\./);
    });

    it("may last if the member stops answering", () => {
      const { card, goesOn } = lagging();
      goesOn(ALL.slice(0, -1));
      expect(card("behind")).toMatch(/^elm · behind for 2\d\.\d s or longer: .* or later\./);
    });

    it("may last if the leader is lost", () => {
      const { stream, reports, card } = lagging();
      reports(30_000, "ash", "inactive");
      reports(31_000, "birch", "candidate", 2, 2, 2);
      stream.sends(31_000, "birch", "cedar", "request-vote");
      expect(card("behind")).toMatch(/behind for 20\.0 s or longer: .* to 00:30 or later\./);
    });

    it("may last through a gap", () => {
      const { stream, reports, card } = lagging();
      stream.isAway(30_000, 100_000).lists(100_001, ["ash"], ALL, origin);
      for (const uuid of ALL) reports(100_002, uuid, uuid === "ash" ? "leader" : "follower", 2, 2);
      stream.leads("ash", 100_100, 105_000);
      expect(card("behind")).toMatch(/behind for 19\.\d s or longer: .* or later\./);
    });

    it("began earlier if the member comes back with it", () => {
      const { stream, reports, goesOn } = lagging();
      reports(9_000, "elm", "inactive");
      reports(30_000, "elm", "follower", 2, 2);
      goesOn(ALL);
      expect(stream.status().report.problems.at(-1)?.sentence).toMatch(
        / behind from .* or earlier to /,
      );
    });
  });

  describe("a time in which nothing is committed", () => {
    const stalled = () => afterWrite(origin, ["ash"]);

    it("has an exact length if the entry is committed", () => {
      const { reports, card, goesOn } = stalled();
      for (const uuid of ALL) reports(30_000, uuid, uuid === "ash" ? "leader" : "follower", 2, 2);
      goesOn(ALL);
      expect(card("committed nothing")).toMatch(
        /^Nothing committed for [\d.]+ s: .* 00:10 to 00:30, /,
      );
    });

    it("may last if the leader is then cut off", () => {
      const { reports, card, goesOn } = stalled();
      for (const uuid of ALL.slice(2)) reports(30_000, uuid, "unreachable");
      goesOn(["birch"]);
      expect(card("committed nothing")).toMatch(/^Nothing committed for [\d.]+ s or longer: /);
    });

    it("may last if another leader is elected", () => {
      const { stream, reports, card } = stalled();
      reports(30_000, "birch", "leader", 1, 1, 2);
      reports(30_001, "ash", "follower", 2, 1, 2);
      stream.leads("birch", 30_100, 45_000);
      expect(card("committed nothing")).toMatch(/ to 00:30 or later, /);
    });
  });
});

describe("a member that was down", () => {
  it.each([
    [7000, "elm down for 10.0 s: "],
    [7001, "elm down for 10.0 s or less: "],
  ])("and is back at port %i, without extensions", (port, title) => {
    const stream = calmStream();
    const reports = (at: number, state: string, addr: string) =>
      stream.adds(at, { type: "nodechange", action: "update", node: { uuid: "elm", state, addr } });
    reports(1, "follower", "elm:7000");
    reports(30_000, "inactive", "elm:7000");
    reports(39_900, "inactive", `elm:${port}`);
    reports(40_000, "follower", `elm:${port}`);
    stream.leads("ash", 30_100, 40_000, ALL.slice(0, -1)).leads("ash", 40_100, 45_000);
    expect(stream.cards()).toEqual([expect.stringContaining(title)]);
  });

  it("gets no length on pfsd if its vote request is the first sign of it", { tags: "long" }, () => {
    // host-5 asks at 23:18:22, so it has run for an election timeout of at least 3 s.
    const { cards } = watchRun("../lectures/pfsd-fifteen-faults", "23:18:28");
    expect(cards.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^host-5 down: /));
  });
});
