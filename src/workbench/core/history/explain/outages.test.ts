/** The smallest example of each rule about an outage's beginning, end and cause. */
import { expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Absence, type Incident, kindOf, settledAbsences } from "../detect/incidents/index.ts";
import { episodeTitle } from "../tell/cards/index.ts";
import { episodesOf } from "./index.ts";

function away(how: Absence["how"], begin: number, end?: number): Absence {
  const span = { begin: instant(begin), ...(end !== undefined && { end: instant(end) }) };
  return { type: "absence", uuid: "a", how, wasLeader: false, isHearsay: false, ...span };
}

const LEADERLESS: Incident = {
  type: "leaderless",
  begin: instant(10_000),
  end: instant(15_000),
  lost: { uuid: "a", how: "stepped down" },
  candidacies: [],
  rounds: 0,
  votesAsked: 0,
  votesAnswered: 0,
};

it.each([
  [500, "follower", [undefined]],
  [500, "leader", [true]],
  [9_000, "follower", [true, undefined]],
])(
  "ends an outage only if somebody may have led: a doubt of %d ms, then a %s",
  (ms, role, ends) => {
    const cluster = createClusterFixture();
    cluster.state(0, { a: "leader", b: "follower", c: "follower" });
    cluster.become(1_000, "a", "inactive");
    cluster.become(5_000, "a", "running");
    cluster.become(5_000 + ms, "a", role);
    const outages = cluster.incidentsUntil(20_000).filter(({ type }) => type === "leaderless");
    expect(outages.map(({ cutOff }) => cutOff)).toEqual(ends);
  },
);

it("goes on through any doubt while too few voters are left to follow a leader", () => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "leader", b: "inactive", c: "inactive" });
  cluster.become(1_000, "a", "inactive");
  cluster.become(5_000, "a", "running");
  cluster.become(14_000, "a", "candidate");
  cluster.become(15_000, "b", "follower");
  cluster.become(16_000, "a", "leader");
  const outages = cluster.incidentsUntil(20_000).filter(({ type }) => type === "leaderless");
  expect(outages).toMatchObject([{ begin: 1_000, end: 16_000, winner: "a" }]);
});

it("claims no outage once enough voters are back to follow a member of unknown role", () => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "inactive", b: "inactive", c: "inactive" });
  cluster.become(5_000, "a", "running");
  cluster.become(9_000, "b", "follower");
  cluster.become(15_000, "a", "follower");
  const outages = cluster.incidentsUntil(20_000).filter(({ type }) => type === "leaderless");
  expect(outages).toMatchObject([{ end: 5_000, cutOff: true }, { begin: 15_000 }]);
});

it("blames no crash for an outage that began before it", () => {
  expect(episodesOf([LEADERLESS, away("down", 10_000)])).toHaveLength(1);
  expect(episodesOf([LEADERLESS, away("down", 12_000)])).toHaveLength(2);
});

it("raises no alarm about the others' commits from one member's view", () => {
  const outage = { ...LEADERLESS, exporter: "b" };
  expect(kindOf(outage).alarm?.text(outage, "", String).advice).toContain(
    "The others may have a leader.",
  );
});

it.each([
  ["a kill", [away("unreachable", 0, 1_700), away("down", 1_700)], away("down", 1_700)],
  [
    "a freeze that outlasts the connection",
    [away("unreachable", 0, 22_000), away("down", 22_000, 24_000)],
    away("unreachable", 0, 24_000),
  ],
  [
    "a first look at a freeze",
    [away("down", 0, 2_000), away("unreachable", 2_000)],
    away("unreachable", 0),
  ],
])("makes one absence of the merged views' verdicts on %s", (_, verdicts, settled) => {
  expect(settledAbsences(verdicts, { witnesses: { own: [], heard: [] } }, [])).toEqual([settled]);
  expect(settledAbsences(verdicts, {}, [])).toEqual(verdicts);
});

it("names no long freeze after its last seconds, in which the majority was known to be lost", () => {
  const lost: Incident = {
    type: "quorum-lost",
    begin: instant(23_000),
    end: instant(26_000),
    beganUnseen: true,
    spare: 0,
    active: 1,
    voters: 2,
    lost: [],
  };

  const [episode] = episodesOf([away("unreachable", 0, 26_000), lost]);
  expect(episodeTitle(episode!, { now: instant(30_000), nameOf: String })).toBe(
    "a unreachable for 26.0 s",
  );
});

it.each([
  [{}, "Nothing can be committed"],
  [{ c: "follower" }, "The others may have a leader."],
])("grants the others a leader only if they are a majority (%#)", (more, consequence) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "leader", b: "current|follower", ...more });
  cluster.become(1_000, "a", "follower");
  const outage = cluster.incidentsUntil(20_000).find(({ type }) => type === "leaderless")!;
  expect(kindOf(outage).alarm?.text(outage, "", String).advice).toContain(consequence);
});
