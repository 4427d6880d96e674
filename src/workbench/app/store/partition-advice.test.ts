/** The advice for a split follows the members while the page is open. */
import { expect, it } from "vitest";
import { writtenPage } from "#tests/support/app/split-fixture.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { allProblems } from "./problems.ts";

/** node-1 and node-2 are cut off from node-5, which leads the others. The exporter is a plain one. */
function splitPage() {
  const { live, advance, repeat } = writtenPage();
  const report = (uuid: string, state: string, port = 7000): void => {
    const node = { uuid, state, addr: `10.0.0.${uuid}:${port}` };
    advance(live.liveTime(), encode({ type: "nodechange", action: "update", node }));
  };

  const advice = (): string => {
    const split = allProblems({ session: live }).find(({ sides, until }) => sides && !until);
    return `${split?.next.check.split(".")[0]}: ${split?.next.command}`;
  };

  repeat(5, "heartbeat", "12 13 14 15 21 31 41 51");
  report("3", "follower");
  report("4", "follower");
  report("5", "leader");
  repeat(10, "heartbeat", "12 21 13! 14! 15! 51! 52! 53 54 35 45");

  return { report, advice };
}

it("tests a link between members that run", () => {
  const { report, advice } = splitPage();
  expect(advice()).toBe("From node-1, try the peer port of node-3: nc -vz -w 3 10.0.0.3 7000");

  report("3", "inactive");
  expect(advice()).toBe("From node-1, try the peer port of node-4: nc -vz -w 3 10.0.0.4 7000");
});

it("prefers a member that is known to run to one that may be frozen", () => {
  const { report, advice } = splitPage();
  advice();
  report("3", "unreachable");
  expect(advice()).toContain("the peer port of node-4");
});

it("gives a member's newest address", () => {
  const { report, advice } = splitPage();
  advice();
  report("3", "follower", 7001);
  expect(advice()).toContain("nc -vz -w 3 10.0.0.3 7001");
});
