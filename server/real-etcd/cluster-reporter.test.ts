/** What the stream says of cuts and of changes of members. No process runs. */
import { expect, it, vi } from "vitest";
import { EtcdReporter } from "./cluster-reporter.ts";
import { KnownEntries } from "./known-entries.ts";
import { Member } from "./member.ts";

const ignore = (): void => {};
const STATUS = { id: "", term: 2, votedFor: "", commitIndex: 5, lastApplied: 5 };

/** Five members, of which the last leads. */
function watch() {
  const entries = new KnownEntries(5);
  const listener = { onCondition: ignore, onStatus: ignore, onDelivered: ignore };

  const members = [1, 2, 3, 4, 5].map((number) => {
    const name = `etcd-${number}`;
    const place = { name, dataFolder: "", clientUrl: "", peerUrl: "", advertisedUrl: name };
    const member = new Member(number, place, { token: "", entries, electionMs: 5_000 }, listener);
    member.condition = "up";
    member.state.role = number === 5 ? "leader" : "follower";
    member.state.term = 2;
    return member;
  });

  const reporter = new EtcdReporter({
    members,
    entries,
    version: "3.5.16",
    seesMessages: true,
    remarkOn: () => undefined,
    onMessage: ignore,
    onWarning: ignore,
  });

  const list = (listed: readonly { readonly uuid: string }[]): void => {
    const progress = new Map(listed.map(({ uuid }) => [uuid, {}]));
    reporter.onStatus(members[4]!, { ...STATUS, role: "leader", progress });
  };

  return { members, entries, reporter, list };
}

it("cuts nobody else off when a member crashes during a split", () => {
  const { members, reporter } = watch();
  const rest = members.slice(2);
  reporter.setCuts(members.slice(0, 2).flatMap((one) => rest.map((to) => [one, to] as const)));
  members[4]!.onEnd();

  expect(
    reporter
      .state()
      .nodes.map(({ state }) => state)
      .join(" "),
  ).toBe("follower|isolated follower|isolated follower follower inactive");
});

it("says that it has missed a message, and confirms no log", () => {
  const { members, reporter } = watch();
  reporter.link(members[0]!.uuid, members[1]!.uuid)?.onUndecodable();
  expect(reporter.state().origin?.warning).toContain("incomplete");
  expect(reporter.state().nodes[0]?.raft).not.toHaveProperty("lastLogIndex");
});

it("drops a member's failure once it is removed", () => {
  const { members, reporter, list } = watch();
  reporter.setFailure(members[0]!, "It has given up.");
  expect(reporter.state().origin?.warning).toBe("It has given up.");
  list(members.slice(1));
  expect(reporter.state().origin?.warning).toBeUndefined();
});

it("doesn't bring a removed member back by an older list", () => {
  const { members, reporter, list } = watch();
  reporter.remove(members[0]!);
  list(members);
  expect(reporter.state().nodes).toHaveLength(4);
});

it("names an added member once etcd knows its name", () => {
  const { members, reporter, list } = watch();
  list([...members, { uuid: "6a" }]);
  reporter.onSurvey({ members: [{ id: "6a", name: "", learner: true }], alarms: [] });
  expect(reporter.state().nodes[5]).toMatchObject({ commonName: "6a", state: "unknown|learner" });
  reporter.onSurvey({ members: [{ id: "6a", name: "sixth", learner: false }], alarms: [] });
  expect(reporter.state().nodes[5]).toMatchObject({ commonName: "sixth", state: "unknown" });
});

it("drops a removed member that is cut off, whatever its term", () => {
  const { members, reporter, list } = watch();
  members[0]!.state.role = "candidate";
  members[0]!.state.term = 9;
  list(members.slice(1));
  expect(reporter.state().nodes).toHaveLength(4);
});

it("ignores the list of a leader whose successor has committed", () => {
  const { members, entries, reporter, list } = watch();
  entries.addEntry({ index: 8, term: 3 });
  entries.addCommit(3, 8);
  list(members.slice(1));
  expect(reporter.state().nodes).toHaveLength(5);
});

it("lists its cuts, each with the date on which it was made", () => {
  const { members, reporter } = watch();
  const [a, b, c] = members as [Member, Member, Member];
  expect(reporter.state().origin?.cuts).toEqual([]);
  const now = vi.spyOn(Date, "now").mockReturnValue(1_000);
  reporter.setCuts([[a, b]]);
  now.mockReturnValue(2_000);

  reporter.setCuts([
    [a, b],
    [a, c],
  ]);

  now.mockRestore();
  expect(reporter.state().origin?.cuts).toEqual([
    { from: a.uuid, to: b.uuid, since: 1_000 },
    { from: a.uuid, to: c.uuid, since: 2_000 },
  ]);
});
