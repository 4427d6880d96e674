import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
  markStale,
} from "#viewer/core/cluster/index.ts";
import { type Message, decode } from "#viewer/core/protocol/index.ts";
import { captureFrames } from "#tests/support/core/index.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { type Narration, createNarrator } from "./narrate.ts";

type Said = readonly [seconds: number, message: Message | "reconnected"];

/** Everything that the narrator tells of these messages, in its order. */
function narrated(said: readonly Said[]): readonly Narration[] {
  const narrator = createNarrator();
  const sentences: Narration[] = [];
  let draft = openDraft(EMPTY_CLUSTER);
  for (const [seconds, message] of said) {
    if (message === "reconnected") {
      narrator.reset();
      draft = openDraft(markStale(closeDraft(draft)));
      continue;
    }
    apply(draft, message, instant(seconds * 1_000), (change) => {
      const sentence = narrator.describe(change);
      if (sentence !== undefined) sentences.push(sentence);
    });
  }

  return sentences;
}

function texts(...said: readonly Said[]): readonly string[] {
  return narrated(said).map((sentence) => sentence.text);
}

const node = (name: string, state: string) => ({ uuid: name, commonName: name, state });
const change = (name: string, state: string): Message => {
  return { type: "nodechange", action: "update", node: node(name, state) };
};
const removal = (uuid: string): Message => ({
  type: "nodechange",
  action: "delete",
  node: { uuid },
});
const trio: Message = {
  type: "state",
  nodes: [node("node-1", "leader"), node("node-2", "follower"), node("node-3", "follower")],
};
const START = ["node-1 is in the cluster, leader", "node-2 is in the cluster, follower"].concat(
  "node-3 is in the cluster, follower",
);

describe("a leader of which nothing more is known", () => {
  it("is not said to have stepped down", () => {
    const lost = change("node-1", "leader|unreachable");
    const gone = change("node-1", "unreachable");
    for (const said of [lost, gone]) {
      const after = texts([0, trio], [1, said], [2, gone], [3, change("node-2", "leader")]);
      expect(after.slice(3).join("\n")).not.toContain("stepped down");
    }
  });
});

describe("the capture", () => {
  const said = captureFrames().flatMap(({ at, wire }) =>
    decode(wire).flatMap((item): Said[] => (item.ok ? [[at / 1_000, item.value]] : [])),
  );

  it("describes its first election and its three failovers, with names and durations", () => {
    const leadership = narrated(said).filter((sentence) => sentence.isAboutLeadership);
    expect(leadership.map((sentence) => sentence.text)).toEqual([
      toldWin("node-1", { shownBy: "change" }),
      "node-1 went down, it was leader",
      `${toldWin("node-3", { shownBy: "change" })}, 8.2 s after node-1 went down`,
      "node-3 went down, it was leader",
      `${toldWin("node-4", { shownBy: "change" })}, 6.4 s after node-3 went down`,
      "node-4 went down, it was leader",
      `${toldWin("node-3", { shownBy: "change" })}, 9.6 s after node-4 went down`,
    ]);
  });

  it("has sentences for its failed elections and its returns, too", () => {
    const all = narrated(said).map((sentence) => sentence.text);
    expect(all.slice(0, 7)).toEqual([
      ...[4, 5, 1, 2, 3].map((number) => `node-${number} is in the cluster, follower`),
      "node-1 became candidate",
      "node-5 became candidate",
    ]);

    expect(all.filter((text) => text.includes("is back"))).toEqual([
      "node-1 is back as follower",
      "node-3 is back as follower",
      "node-4 is back as follower",
    ]);
  });
});

describe("a change of leaders", () => {
  it("is described when the demotion comes first", () => {
    expect(
      texts([0, trio], [5, change("node-1", "follower")], [6.4, change("node-2", "leader")]),
    ).toEqual([
      ...START,
      "node-1 stepped down, now follower",
      `${toldWin("node-2", { shownBy: "change" })}, 1.4 s after node-1 stepped down`,
    ]);
  });

  it("is described when the promotion comes first, and the late demotion is no loss", () => {
    const late: Said[] = [
      [0, trio],
      [5, change("node-2", "leader")],
      [6, change("node-1", "follower")],
    ];

    expect(texts(...late, [600, change("node-3", "leader")])).toEqual([
      ...START,
      toldWin("node-2", { shownBy: "change" }),
      "node-1 stepped down, now follower",
      toldWin("node-3", { shownBy: "change" }),
    ]);
  });

  it("names the loss of the last leader, not of the one before", () => {
    const late: Said[] = [
      [0, trio],
      [5, change("node-2", "leader")],
      [6, change("node-1", "follower")],
    ];
    expect(
      texts(...late, [10, change("node-2", "inactive")], [12, change("node-1", "leader")]).at(-1),
    ).toBe(`${toldWin("node-1", { shownBy: "change" })}, 2.0 s after node-2 went down`);
  });

  it("says how a leader was lost that left", () => {
    expect(
      texts([0, trio], [1, removal("node-1")], [2.5, change("node-3", "leader")]).slice(3),
    ).toEqual([
      "node-1 left the cluster",
      `${toldWin("node-3", { shownBy: "change" })}, 1.5 s after node-1 left`,
    ]);
  });

  it("says “it” of a leader that is elected again, and not of another with the same name", () => {
    const down = change("node-1", "inactive");
    expect(texts([0, trio], [1, down], [3, change("node-1", "leader")]).at(-1)).toBe(
      `${toldWin("node-1", { shownBy: "change" })}, 2.0 s after it went down`,
    );

    const twin: Message = {
      type: "nodechange",
      action: "update",
      node: { uuid: "node-2", commonName: "node-1", state: "leader" },
    };

    expect(texts([0, trio], [1, down], [3, twin]).at(-1)).toBe(
      `node-2 is now called node-1#2; ${toldWin("node-1#2", { shownBy: "change" })}, 2.0 s after node-1 went down`,
    );
  });

  it("through one state is described whatever the order of its nodes", () => {
    const swapped = (...names: readonly [string, string][]): Message => {
      return { type: "state", nodes: names.map(([name, state]) => node(name, state)) };
    };

    const others: [string, string][] = [
      ["node-1", "follower"],
      ["node-2", "leader"],
    ];
    for (const nodes of [others, others.toReversed()]) {
      const lines = texts([0, trio], [1, swapped(...nodes, ["node-3", "follower"])]).slice(3);
      expect(lines).toHaveLength(2);
      expect(lines.some((text) => text.startsWith(toldWin("node-2", { shownBy: "change" })))).toBe(
        true,
      );
      expect(lines).toContain("node-1 stepped down, now follower");
    }
  });
});

describe("changes without a sentence", () => {
  it("is a repetition, a new address and a ghost that goes", () => {
    const ghost: Message = { type: "event", source: "ghost", target: "", details: "x" };
    const address: Message = {
      type: "nodechange",
      action: "update",
      node: {
        uuid: "node-1",
        addr: "x",
      },
    };

    expect(texts([0, trio], [1, trio], [2, address], [3, ghost], [4, trio]).slice(3)).toEqual([
      "ghost was named by an event",
    ]);
  });

  it("is a role that is unknown after a reconnect, or the same as before", () => {
    const unknown: Message = { type: "state", nodes: trio.type === "state" ? trio.nodes : [] };
    expect(texts([0, trio], [1, "reconnected"], [2, unknown]).slice(3)).toEqual([]);
    const nobody: Message = {
      type: "state",
      nodes: ["node-1", "node-2", "node-3"].map((name) => node(name, "unknown")),
    };
    expect(texts([0, trio], [1, "reconnected"], [2, nobody]).slice(3)).toEqual([]);
  });
});

it("changes seen after a reconnect have no duration", () => {
  const other: Message = {
    type: "state",
    nodes: [node("node-1", "follower"), node("node-2", "leader"), node("node-3", "inactive")],
  };

  const lines = narrated([
    [0, trio],
    [1, "reconnected"],
    [90, other],
  ]).slice(3);

  expect(lines).toEqual([
    {
      text: "node-1 is a follower now: it changed while there was no connection",
      isAboutLeadership: false,
    },
    {
      text: "node-2 is the leader now: it changed while there was no connection",
      isAboutLeadership: true,
    },
    {
      text: "node-3 is down now: it changed while there was no connection",
      isAboutLeadership: false,
    },
  ]);
});

it("hostile names are cut, with their controls marked", () => {
  const evil = node("x", "leader");
  const add: Message = {
    type: "nodechange",
    action: "add",
    node: { ...evil, commonName: `\u202e${"a".repeat(1_000_000)}` },
  };
  expect(texts([0, add])).toEqual([`�${"a".repeat(47)}… joined the cluster as leader`]);
});
