/** Terms decide who leads, whatever the order of reports, and a claim lapses without evidence. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { nodeStatusText } from "#viewer/core/picture/labels/label-text.ts";
import { type Message, type Origin, encode } from "#viewer/core/protocol/index.ts";
import { RecordingHistory } from "#diagnosis/core/answer/index.ts";
import { beats } from "../support/core/daemon-script.ts";
import { shownIn, watchRun } from "../support/app/exporter-runs.ts";
import { fakePage } from "../support/app/fake-session.ts";
import { readRun } from "../support/server/exporter-runs.ts";
import { verdictAt } from "../support/verdicts.ts";
import { originOf } from "../support/core/origins.ts";

/** A number is a pause in seconds, with the exporter's keep-alives. */
type Step = Message | number;

const state = (origin: Origin, ...states: string[]): Message => ({
  type: "state",
  origin,
  nodes: states.map((text, index) => ({
    uuid: "abc".charAt(index),
    state: text,
    raft: { term: 1 },
  })),
});
const become = (uuid: string, text: string, term?: number): Message => ({
  type: "nodechange",
  action: "update",
  node: { uuid, state: text, ...(term !== undefined && { raft: { term } }) },
});
const reply = (source: string, target: string, term: number): Message => ({
  type: "event",
  source,
  target,
  details: "heartbeat-reply",
  payload: { term, success: false },
});
const wins = (uuid: string, term: number): Step[] => [
  become(uuid, "candidate", term),
  become(uuid, "leader", term),
];

const PFSD: Origin = { kind: "pfsd", exporters: [] };
const THREE = state(PFSD, "leader", "follower", "current|follower");
const KEEP_ALIVE: Message = { type: "nodechange", action: "update", node: { uuid: "c" } };

function told(...steps: Step[]) {
  const page = fakePage();
  let at = 0;

  const frames = steps
    .flatMap((step) =>
      typeof step === "number" ? Array.from({ length: 2 * step }, () => KEEP_ALIVE) : [step],
    )
    .map((message) => {
      at += message === KEEP_ALIVE ? 500 : 1;
      return { type: "frame", at: instant(at), text: encode(message) } as const;
    });
  for (const frame of frames) page.advance(frame.at, frame.text);
  const { cluster } = page.store.getState();
  const { report, answer } = verdictAt(frames)!;

  return {
    ...shownIn(page),
    labels: [...cluster.nodes.values()].map((node) => nodeStatusText(node, cluster, false)),
    splits: answer.problems.filter(({ sides }) => sides),
    terms: report.leaders.map(({ term }) => term),
    problems: answer.problems.map(({ sentence }) => sentence),
  };
}

describe("a pfsd leader that gets a reply with a higher term", () => {
  const deposed = [THREE, 1, reply("b", "a", 2), 3, become("b", "candidate", 3)];

  it("is deposed and up, and the header counts from that reply", () => {
    const { header, labels } = told(...deposed, become("a", "leader", 1), 1);
    expect(labels).toEqual(["deposed", "candidate", "follower"]);
    expect(header).toMatch(/No leader for 4 s . a was deposed/);
  });

  it("is a plain follower once it says so", () => {
    expect(told(...deposed, become("a", "follower", 3)).labels[0]).toBe("follower");
  });

  it("is deposed at once if it has a successor", () => {
    expect(told(THREE, ...wins("b", 2), 1, reply("b", "a", 2)).labels[0]).toBe("deposed");
  });

  it("is deposed even if its win is reported after that reply", () => {
    const start = state(PFSD, "candidate", "follower", "current|follower");
    const { labels } = told(start, reply("b", "a", 2), become("a", "leader", 1), ...wins("b", 3));
    expect(labels).toEqual(["deposed", "leader", "follower"]);
  });

  it.each([
    ["was sent with its last ones", 1.79e12, 20, "deposed"],
    ["was sent seconds later", 1.79e12, 3_000, "leader"],
    ["has a ts in seconds", 1.79e9, 3, "leader"],
  ])("leads on only if a late heartbeat shows that: one that %s", (_, ts, later, label) => {
    const heartbeat = { type: "event", source: "a", target: "c", details: "heartbeat" } as const;
    const late = { ...heartbeat, payload: { term: 1 }, ts: ts + later };
    const deposing = { ...reply("b", "a", 2), ts };
    const { labels } = told(THREE, 1, deposing, become("b", "candidate", 3), 3, late);
    expect(labels[0]).toBe(label);
  });

  it("begins no second reign in the recording of a stalled page", () => {
    const file = new URL("../fixtures/recordings/pfsd-late-heartbeat.ndjson.gz", import.meta.url);
    const { report } = verdictAt(gunzipSync(readFileSync(file)).toString())!;
    expect(report.leaders.map(({ term }) => term)).toEqual([36, 44]);
  });
});

describe("a leader that has had a successor", () => {
  const replaced = [THREE, 1, become("a", "unreachable"), 1, ...wins("b", 5), 1];

  it("leads no second time when it returns after that one's death", () => {
    const { terms } = told(...replaced, become("b", "inactive"), 1, become("a", "leader", 1), 2);
    expect(terms).toEqual([1, 5]);
  });

  it("leads no second time when the majority comes back into its sight", () => {
    const start = state(PFSD, "current|leader", "follower", "follower");
    const cut = [become("b", "unreachable"), become("c", "unreachable")];
    expect(told(start, 1, ...cut, 5, become("b", "leader", 2), 1).terms).toEqual([1, 2]);
  });

  it("leads again if it is seen to win after the terms began anew", () => {
    expect(told(...replaced, become("b", "inactive"), 1, ...wins("a", 2), 1).terms).toEqual([
      1, 5, 2,
    ]);
  });
});

describe("a split between c and the others", () => {
  const all = ["a", "b", "c"];
  const reach = [
    { from: "a", hears: ["a", "b"], misses: ["c"] },
    { from: "c", hears: ["c"], misses: ["a", "b"] },
  ];

  const roles = ["current|leader", "follower", "candidate"];
  const witnesses = { own: all, heard: all };
  const whole = state({ witnesses }, ...roles);
  const apart = state({ witnesses, reach }, ...roles);
  const asks: Message = { type: "event", source: "c", target: "a", details: "request-vote" };

  it("is not claimed of a daemon that has long been quiet", () => {
    expect(told(whole, asks, 1, apart, 3).splits).toHaveLength(1);
    expect(told(whole, asks, 10, apart, 3).splits).toEqual([]);
  });

  it("is known to last only until that daemon's last sign of life", () => {
    const { splits } = told(whole, 1, apart, 4, asks, 20, whole, 5);
    expect(splits.map(({ from, until }) => Math.round((until! - from) / 1_000))).toEqual([4]);
  });

  it("leaves no trace if it showed only for a moment", () => {
    expect(told(whole, 5, apart, 0.5, whole, 5).problems).toEqual([]);
  });

  it("begins no earlier than c's restart", () => {
    const down = state(PFSD, "current|leader", "follower", "inactive");
    const { splits } = told(down, 10, state({ ...PFSD, reach }, ...roles), asks, 5);
    expect(splits[0]?.from).toBeGreaterThanOrEqual(10_000);
  });
});

it("claims no lack of a majority for the time in which the exporter was away", () => {
  const text = encode(state(PFSD, "current|leader", "unreachable", "unreachable"));
  const history = new RecordingHistory();
  for (const second of [...beats(0, 20), ...beats(80, 90)]) {
    history.add({ type: "frame", at: instant(1_000 * second), text });
  }
  expect(history.findings.detectors.minorityViews.findings).toMatchObject([
    { until: 20_000 },
    { from: 80_000 },
  ]);
});

it("tells one split and no second reign if a link is cut inside the split", () => {
  const { report, answer } = verdictAt(readRun("../lectures/demo-link-cut-in-split").text)!;
  expect(report.leaders.map(({ term }) => term)).toEqual([1, 2, 3, 12]);
  expect(answer.problems.filter(({ sides }) => sides).map(({ sentence }) => sentence)).toEqual([
    expect.stringMatching(/^node-4 was cut off .* from 16:15:18 to 16:16:19\./),
  ]);
});

it("names the exporter that missed a member, where one past follows another", () => {
  const { answer } = verdictAt(readRun("../lectures/pfsd-joined-pasts").text)!;
  expect(answer.problems[0]?.sentence).toMatch(
    /^host-3, then the leader, was unreachable from host-4/,
  );
});

it.each(["unknown", "inactive"])(
  "claims no return of an unreachable member that becomes %s",
  (word) => {
    const { problems } = told(THREE, 1, become("b", "unreachable"), 5, become("b", word), 1);
    expect(problems).toContainEqual(
      expect.stringMatching(/^b was unreachable .* or (later|longer)/),
    );
  },
);

it("tells both a leader's lack of a majority and its deposal", { tags: "long" }, () => {
  const { answer } = verdictAt(readRun("pfsd-two-faults").text)!;
  expect(answer.problems.map(({ sentence }) => sentence)).toContainEqual(
    expect.stringMatching(/^host-1 lacked a majority from 10:24:35 .* writes on its side failed/),
  );
  expect(watchRun("pfsd-two-faults").cards[0]?.text).toContain("host-1, the leader, was deposed");
});

describe("a member that stays a candidate in a stream without terms", () => {
  const nodes = ["a", "b", "c"].map((uuid) => ({ uuid, state: "follower" }));
  const start: Message = { type: "state", nodes };

  it("leaves health unconfirmed if it stood against the leader", () => {
    const { header } = told(start, become("a", "leader"), 2, become("b", "candidate"), 8);
    expect(header).toContain("health not confirmed");
  });

  it("raises no doubt if it stood before the leader won", () => {
    const { header } = told(start, become("b", "candidate"), 1, become("a", "leader"), 8);
    expect(header).toContain("3 of 3 voters up · tolerates 1 failure");
  });
});

describe.each(["etcd", "nats", "rabbitmq"])("a leader whose %s bridge polls late", (kind) => {
  const start = state(originOf(kind), "leader", "follower", "follower");
  const late = become("a", "unreachable|no answer in time", 1);

  it("has one reign if it reports the same term again", () => {
    const poll = [late, become("a", "leader", 1), 5];
    expect(told(start, 5, ...poll, ...poll).terms).toEqual([1]);
  });

  it("has one reign if it is its followers that answer late", () => {
    const others = (text: string): Step[] => [become("b", text, 1), become("c", text, 1)];
    const steps = [...others("unreachable|no answer in time"), 1, ...others("follower")];
    expect(told(start, 5, ...steps, 5).terms).toEqual([1]);
  });

  it("has a second reign if it reports a later term", () => {
    expect(told(start, 5, late, become("a", "leader", 2), 5).terms).toEqual([1, 2]);
  });
});
