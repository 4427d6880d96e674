/** The advice for a member that falls silent after its address has changed. */
import { describe, expect, it } from "vitest";
import { allProblems } from "#workbench/app/store/index.ts";
import { type Message, type Origin, encode } from "#viewer/core/protocol/index.ts";
import { fakePage } from "../support/app/fake-session.ts";

const OURS = { kind: "pfsd", exporters: [] };
const FIREWALL = "From a, try the peer port of c. See that it runs, and look for a firewall.";

/** Three members, of which `a` has led for some seconds. */
function watch(origin: Origin | undefined) {
  const { live, advance } = fakePage();
  let now = 0;
  const send = (message: Message): void => advance(now, encode(message));
  const event = (source: string, target: string, details: string): void =>
    send({ type: "event", source, target, details, payload: { term: 1 } });

  const nodeOf = (uuid: string, state: string, port = 7000) => ({
    uuid,
    state,
    addr: `${uuid}.lan:${port}`,
    ...(state !== "inactive" && { raft: { term: 1 } }),
  });

  const report = (state: string, port: number, uuid = "c"): void =>
    send({ type: "nodechange", action: "update", node: nodeOf(uuid, state, port) });

  const run = (seconds: number, answering: readonly string[], called = ["b", "c"]): void => {
    for (let second = 0; second < seconds; second++) {
      now += 1_000;
      for (const uuid of called) event("a", uuid, "heartbeat");
      for (const uuid of answering) event(uuid, "a", "heartbeat-reply");
    }
  };

  const restart = (port: number): void => {
    report("inactive", 7000);
    run(3, ["b"]);
    report("inactive", port);
    report("follower", port);
  };

  const problem = () => allProblems({ session: live }).find(({ until }) => until === undefined);

  const nodes = [nodeOf("a", "leader"), nodeOf("b", "follower"), nodeOf("c", "follower")];
  send({ type: "state", nodes, ...(origin && { origin }) });
  run(10, ["b", "c"]);
  return { event, report, run, restart, problem };
}

describe("on pfsd", () => {
  it("names the old address before a firewall", () => {
    const { event, run, restart, problem } = watch(OURS);
    restart(7001);
    run(4, ["b"]);
    event("c", "a", "request-vote");
    run(4, ["b"]);

    expect(problem()?.sentence).toMatch(/ The leader may not know its new address yet\.$/);
    expect(problem()?.next).toEqual({
      check:
        "c has changed its address, and a is probably calling the old one, c.lan:7000. " +
        "Otherwise try the new one from a, and look for a firewall. " +
        "An open port doesn't prove that messages pass.",
      command: "nc -vz -w 3 c.lan 7001",
    });
  });

  it("says that no heartbeat reaches a member that is heard", () => {
    const { run, problem } = watch(OURS);
    run(8, ["b"], ["b"]);
    expect(problem()?.brief).toBe("no heartbeat reaches c");
    expect(problem()?.sentence).toMatch(/^c is running, but no heartbeat from the leader, a, has/);
    expect(problem()?.next.check).toContain("port of c. Look for a firewall.");
  });

  it("blames a member at which heartbeats arrive", () => {
    const { run, problem } = watch(OURS);
    run(8, ["b"]);
    expect(problem()?.brief).toBe("c is not answering the leader");
  });

  it.each([false, true])("doubts a restarted leader's addresses; answered: %s", (hasAnswered) => {
    const { event, report, run, restart, problem } = watch(OURS);
    restart(7001);
    run(30, ["b", "c"]);
    report("inactive", 7000, "a");
    report("follower", 7002, "a");
    if (hasAnswered) event("c", "a", "request-vote-reply");
    report("leader", 7002, "a");
    run(8, ["b"], ["b"]);

    expect(problem()?.brief).toBe("no heartbeat reaches c");
    expect(problem()?.next.check.includes("probably calling the old one, c.lan:7000")).toBe(
      !hasAnswered,
    );
  });
});

it("names no old address on another system", () => {
  const { run, restart, problem } = watch(undefined);
  restart(7001);
  run(8, ["b"]);
  expect(problem()?.next.check).toContain(FIREWALL);
});

describe.each([OURS, undefined])("with the origin %j", (origin) => {
  it("blames no address that has stayed the same", () => {
    const { run, restart, problem } = watch(origin);
    restart(7000);
    run(8, ["b"]);
    expect(problem()?.next.check).toContain(FIREWALL);
  });

  it("blames no address at which the member has answered", () => {
    const { run, restart, problem } = watch(origin);
    restart(7001);
    run(2, ["b", "c"]);
    run(8, ["b"]);
    expect(problem()?.next.check).toContain(FIREWALL);
  });
});

it("takes another route to a member that our exporters saw running for no move", () => {
  const { report, run, problem } = watch(OURS);
  report("follower", 7001);
  run(8, ["b"]);
  expect(problem()?.next.check).toContain(FIREWALL);
});
