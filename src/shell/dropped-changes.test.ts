/** Changes of leader and of members are told, even if their time is not known. */
import { describe, expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { ALL, calmStream } from "#tests/support/plain-stream.ts";
import { verdictAt } from "#tests/support/verdicts.ts";
import { instant } from "#viewer/core/base/index.ts";

describe("after a reconnection", () => {
  const back = () => calmStream().isAway(30_000, 34_000);

  it("one card names the new leader, and those who came and went", () => {
    expect(
      back()
        .lists(34_001, ["cedar"], [...ALL.slice(0, 4), "fir"])
        .cards(),
    ).toEqual([
      "No connection for 4.0 s: The connection to the exporter was lost. Afterwards cedar led. " +
        "Meanwhile fir joined, and elm left the cluster. What else happened is not known.",
    ]);
  });

  it("it names a leader that is reported last, by an exporter without a list", () => {
    const script = back().says(34_001, "ash", "follower").says(34_050, "cedar", "leader");
    expect(script.cards()).toContainEqual(
      expect.stringContaining("Afterwards cedar led. What else"),
    );
  });

  it("it claims no change that was seen to happen afterwards", () => {
    const script = back()
      .lists(34_001, ["ash"])
      .says(34_500, "ash", "inactive")
      .wins(34_900, "cedar");
    expect(script.cards()[0]).toMatch(/what happened is not known\.$/);
  });

  it("it lets nobody leave whom a restarted daemon adds again after its first list", () => {
    const script = calmStream({ current: "birch" }).isAway(30_000, 34_000);
    script.lists(34_001, [], ["birch"]);
    for (const uuid of ["ash", "cedar", "douglas"]) {
      script.adds(34_050, { type: "nodechange", action: "add", node: { uuid, state: "" } });
    }
    expect(script.cards()[0]).toContain("Meanwhile elm left the cluster.");

    script.adds(36_000, { type: "nodechange", action: "add", node: { uuid: "elm", state: "" } });
    expect(script.cards().join()).not.toContain("left the cluster");
  });

  it("the sentence says the same, until that is old news", () => {
    const { environment, beat, send, seen } = watchExporter();
    beat(5);
    environment.socket.close();
    environment.pass(1_000);
    environment.socket.accept();
    const states = { a: "follower", b: "leader", d: "follower" };
    const nodes = Object.entries(states).map(([name, state]) => ({
      uuid: `id-${name}`,
      commonName: name,
      state,
    }));
    send("state", { nodes });
    environment.pass(1_000);

    expect(seen().sentence).toBe(
      "After the reconnection, b leads. Meanwhile d joined, and c left the cluster.",
    );
    environment.pass(15_000);
    expect(seen().sentence).not.toContain("reconnection");
  });
});

describe.each([true, false])("if the peers have no state (with events: %s)", (hasEvents) => {
  function electionsAfter(stateOfA: string) {
    const node = (uuid: string, state?: string) => ({
      uuid,
      commonName: uuid,
      addr: `${uuid}:1`,
      state,
    });
    const update = (uuid: string, state: string) =>
      ["nodechange", { action: "update", node: node(uuid, state) }] as const;
    const write = ["event", { source: "b", target: "a", details: "write-request" }] as const;

    const messages = [
      ["state", { nodes: [node("a", "current|leader"), node("b"), node("c")] }] as const,
      ...(hasEvents ? [write, write, write] : []),
      update("a", stateOfA),
      update("b", "leader"),
    ];

    const frames = messages.map(([type, data], index) => ({
      type: "frame" as const,
      at: instant(1_200 * index),
      text: JSON.stringify({ type, data }),
    }));
    return verdictAt(frames)!.report.elections.map(({ winner, reason }) => `${winner}: ${reason}`);
  }

  it("the history has a step-down and the new leader", () => {
    expect(electionsAfter("current|follower")).toEqual([
      "b: a, the leader, stepped down. Then b led. How long there was none is not known.",
    ]);
  });

  it("it has an election if the exporter only leaves out blanks", () => {
    expect(electionsAfter("current")).toEqual([
      expect.stringMatching(/^b: .*stepped down\. The cause is unknown\.$/),
    ]);
  });
});
