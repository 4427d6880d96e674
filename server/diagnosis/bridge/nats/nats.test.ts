import { describe, expect, it } from "vitest";
import { answerAs, answerForStreams } from "#tests/support/bridge/fake-nats.ts";
import * as recorded from "#tests/support/bridge/nats-recorded-fixture.ts";
import {
  NAMES,
  fakes,
  member,
  opened,
  stateOf,
  statesOf,
  watching,
} from "#tests/support/bridge/nats-group-fixture.ts";

const NOT_ASKED = "not asked: no working URL was given for it";

describe("JetStream's meta group", () => {
  it("is found from all its servers, with the ids that NATS makes of their names", async () => {
    const servers = await fakes();
    const { facts, origin, title, complaints } = await opened(servers);
    expect(origin).toEqual({ kind: "nats", name: "C1", version: "2.9.10" });
    expect(title).toBe("NATS 2.9.10, meta group of C1, 3 members");
    expect(complaints).toEqual([]);

    expect(facts.members).toMatchObject([
      { id: "fjFyEjc1", name: "n1", role: "leader", addr: "nats://127.0.0.1:4222" },
      { id: "44jzkV9D", name: "n2", role: "follower" },
      { id: "BXScrY9i", name: "n3", role: "follower" },
    ]);

    for (const { term, votedFor } of facts.members) {
      expect([term, votedFor]).toEqual([undefined, undefined]);
    }
  });

  it("has a member whose URL did not answer at first, and does later", async () => {
    const [first, second, third] = await fakes();
    const { answers } = third;
    const saved = new Map(answers);
    answers.clear();
    const bridge = await opened([first, second, third]);
    expect(bridge.complaints).toEqual([`Can't use ${third.url}: it returned HTTP status 404.`]);
    expect(member(bridge.facts, "n3")).toMatchObject({ silent: NOT_ASKED, condition: "running" });
    const until = watching(bridge);
    for (const [path, answer] of saved) answers.set(path, answer);
    await until((facts) => member(facts, "n3")?.role === "follower");
  });

  it("keeps a member that falls silent, with the reason and its last role", async () => {
    const [first, second, third] = await fakes();
    const bridge = await opened([first, second, third]);
    const until = watching(bridge);
    await third.close();
    const facts = await until((now) => member(now, "n3")?.silent !== undefined);
    // The leader's word on it follows as soon as the leader has been asked again.
    expect(member(facts, "n3")?.silent).toMatch(/^connection refused(?:, but n1 hears from it)?$/);
    expect(member(facts, "n3")?.role).toBe("follower");
  });

  it("has a member that runs by the leader's word, with its monitoring closed", async () => {
    const [first, second, third] = await fakes();
    const until = watching(await opened([first, second, third]));
    await third.close();
    const runs = "running|connection refused, but n1 hears from it";
    await until((facts) => stateOf(facts, "n3") === runs);

    // From its last contact on it is not known, and then the leader has lost it.
    answerAs(first, { leader: "n1", names: NAMES, ago: 3_000 });
    await until((facts) => stateOf(facts, "n3") === "unreachable|connection refused");
    answerAs(first, { leader: "n1", names: NAMES, ago: 6_000, heard: ["n2"] });
    await until((facts) => stateOf(facts, "n3") === "inactive|connection refused");
  });

  it("has an isolated member when the leader has not heard from it for 24 s", async () => {
    const servers = await fakes();
    answerAs(servers[0], { leader: "n1", names: NAMES, ago: 24_000, heard: ["n2"] });
    answerAs(servers[2], { leader: "", names: NAMES });
    const { facts } = await opened(servers);
    expect(statesOf(facts)).toEqual([
      ["n1", "leader"],
      ["n2", "follower"],
      ["n3", "isolated|n1 has not heard from it for 5 s"],
    ]);
  });

  it("has no leader and no role of its own for whoever names nobody", async () => {
    const servers = await fakes();
    const until = watching(await opened(servers));
    for (const server of servers) answerAs(server, { leader: "", names: NAMES });
    const facts = await until(({ members }) => members.every(({ role }) => role === undefined));
    expect(facts.members.map(({ remark }) => remark)).toEqual(
      Array.from({ length: 3 }, () => "it knows no leader"),
    );
  });

  it("marks a leader that has lost contact with the majority", async () => {
    const [first] = await fakes();
    answerAs(first, { leader: "n1", names: NAMES, ago: 6_000 });
    const { facts } = await opened([first]);
    // Another may have been elected since, so whether it leads is not known.
    expect(stateOf(facts, "n1")).toBe(
      "running|it claims to lead, but has not heard from a majority for 5 s",
    );
  });

  it("forgets who left, as soon as the leader does", async () => {
    const [first, second] = await fakes();
    const until = watching(await opened([first, second]));
    answerAs(first, { leader: "n1", names: ["n1", "n2"] });
    await until(({ members }) => members.length === 2);
  });

  it("is met anew when another server answers at a URL", async () => {
    const [first, second] = await fakes();
    const until = watching(await opened([first, second]));
    answerAs(Object.assign(second, { name: "n3" }), { leader: "n1", names: NAMES });
    const facts = await until((now) => member(now, "n3")?.role === "follower");
    expect(member(facts, "n2")).toMatchObject({ silent: NOT_ASKED });
  });

  it("has one question open to each server at most", { tags: "long" }, async () => {
    const [first, second] = await fakes();
    const until = watching(await opened([first, second]));
    second.answers.set("/jsz?raft=1", () => "never");
    await until((facts) => member(facts, "n2")?.silent?.startsWith("no answer in time") === true);
    expect(second.mostOpen).toBe(1);
  });
});

describe("a server that is not asked", () => {
  it("has no role, unless it is named as the leader; then it is said by whom", async () => {
    const [, second] = await fakes();
    const { facts, complaints } = await opened([second]);
    expect(complaints).toEqual([
      "Found only 2 of 3 members. Add the URLs of the others, or of the leader.",
    ]);

    expect(statesOf(facts)).toEqual([
      ["n1", "leader|unreachable|not asked; n2 says that it leads"],
      ["n2", "follower"],
      // It counts for the majority, though nobody names it.
      ["member 3", "unreachable|no reachable server knows its name"],
    ]);

    const [first] = await fakes();
    const known = (await opened([first])).facts;
    for (const name of ["n2", "n3"]) expect(stateOf(known, name)).toBe(`running|${NOT_ASKED}`);
  });

  it("does not lead as long as two are named", async () => {
    const names = [...NAMES, "n4", "n5"];
    const [, second, third] = await fakes();
    answerAs(second, { leader: "n4", names });
    answerAs(third, { leader: "n5", names });
    const { facts } = await opened([second, third]);

    expect(statesOf(facts)).toEqual([
      ["n2", "follower"],
      ["n3", "follower"],
      ["n4", `unreachable|${NOT_ASKED}`],
      ["n5", `unreachable|${NOT_ASKED}`],
      ["member 5", "unreachable|no reachable server knows its name"],
    ]);
  });

  it("does not lead when another says of itself that it does", async () => {
    const [first, second] = await fakes();
    answerAs(first, { leader: "n1", names: NAMES });
    answerAs(second, { leader: "n3", names: NAMES });
    const { facts } = await opened([first, second]);
    expect(member(facts, "n1")?.role).toBe("leader");
    expect(stateOf(facts, "n3")).not.toContain("leader");
  });

  it("does not lead if the server that names it lost contact", async () => {
    const [, second] = await fakes();
    const said = { account: "A", stream: "S", leader: "n1", names: NAMES };
    answerForStreams(second, [{ ...said, ago: 3_000 }]);
    const { facts } = await opened([second], { stream: "S" });
    expect(stateOf(facts, "n1")).toBe(`unreachable|${NOT_ASKED}`);
  });

  it("is inactive when the leader says that it is offline", async () => {
    const [first] = await fakes();
    answerAs(first, { leader: "n1", names: NAMES, offline: ["n3"] });
    const { facts } = await opened([first]);
    expect(stateOf(facts, "n3")).toBe("inactive|n1 says that it is offline");
  });

  it("is inactive when the leader lost contact, as 2.9 reports stopped servers", async () => {
    const [first] = await fakes();
    first.answers.set("/jsz?raft=1", () => ({ json: recorded.JSZ_OF_LEADER }));
    first.answers.set("/varz", () => ({ json: recorded.VARZ }));
    const { facts } = await opened([first]);
    expect(statesOf(facts)).toEqual([
      ["n1", "leader"],
      ["n2", `running|${NOT_ASKED}`],
      ["n3", "inactive|n1 has not heard from it for 5 s"],
    ]);
  });
});
