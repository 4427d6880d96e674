/** What the page says when a split heals, and the old leader's writes are lost or commit late. */
import { expect, it } from "vitest";
import { watchDemo } from "#tests/support/app/demo-fixture.ts";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { anyWin } from "#tests/support/core/wins.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { leadersOf } from "#viewer/core/cluster/index.ts";
import type { AppState } from "../store/index.ts";
import { wordsOf } from "./wordings.ts";
import { type ShownSentence, holdSentence } from "./hold-sentence.ts";
import { SentenceTeller } from "./sentence-teller.ts";
import { summarize } from "./summarize.ts";
import { connectionOf, buildStatusLine } from "../ui/status/index.ts";

function sentenceIn(state: AppState) {
  const now = requireValue(state.session, "a source is open").liveTime();
  const connection = connectionOf(state, now);
  return summarize(state, now, buildStatusLine(state, now, connection), connection);
}

it("lets a press of Heal give way to the step-down that it causes", { tags: "long" }, () => {
  const { environment, state } = watchDemo(5, 1);
  const readNow = () => requireValue(state().session, "the demo is open").liveTime();
  environment.pass(54_000);
  const lastPress = { at: readNow(), answeredAt: readNow(), sentence: "All links are mended." };
  const teller = new SentenceTeller();

  const leads = Array.from({ length: 80 }, () => {
    environment.pass(100);
    const pressed = { ...state(), demo: { possible: [], send() {}, lastPress } };
    const connection = connectionOf(pressed, readNow());
    const line = buildStatusLine(pressed, readNow(), connection);
    return teller.tell(pressed, readNow(), line, connection).lead;
  });

  const turns = leads.filter((lead, index) => lead !== leads[index - 1]);
  expect(turns).toEqual([lastPress.sentence, "node-4 stepped down:", "Writes were lost:"]);
  expect(leads.filter((lead) => lead === turns[1]).length).toBeGreaterThan(35);
});

it("tells of a lost write at once, without the older election", { tags: "long" }, () => {
  const { environment, state } = watchDemo(5, 1);
  const told: { readonly text: string; readonly index: number | undefined }[] = [];
  let shown: ShownSentence | undefined;
  environment.pass(54_000);

  for (let ms = 0; ms < 9_000; ms += 100) {
    environment.pass(100);
    const now = requireValue(state().session, "the demo is open").liveTime();
    const connection = connectionOf(state(), now);
    const line = buildStatusLine(state(), now, connection);
    const next = summarize(state(), now, line, connection);
    shown = holdSentence(shown, next, state(), now, line);
    const { lead, rest, entry } = shown.sentence;
    if (wordsOf(next).includes("lost")) told.push({ text: `${lead} ${rest}`, index: entry?.index });
  }

  const loss =
    "Writes were lost: x = 5, x = 7 and x = 9 (entries 7 to 9 of term 2) were never committed, so Raft never reported them as saved.";
  // The old leader's step-down has the first words for a moment.
  const whole = told.findIndex(({ text }) => text === loss);
  const brief = expect.stringMatching(
    /stepped down: .* Writes were lost before being committed\./,
  ) as string;
  expect(told[0]).toEqual({ text: brief, index: 7 });
  expect(whole).toBeLessThanOrEqual(40);
  expect(told.slice(whole)).toEqual(told.slice(whole).map(() => ({ text: loss, index: 7 })));
});

it("tells from real etcd's log alone of a write that commits late", { tags: "long" }, () => {
  const { store, live } = watchRun("../lectures/etcd-late-commit");
  const state = store.getState();
  const now = live.liveTime();
  const connection = connectionOf(state, now);
  const sentence = summarize(state, now, buildStatusLine(state, now, connection), connection);
  expect(sentence.lead).toBe("A write was committed after all:");
  expect(sentence.rest).toMatch(
    /^x = 8 \(entry 43 of term 10\) waited at least 2\d s for a majority/,
  );
  expect(sentence.entry).toEqual({ index: 43, term: 10 });
});

it.for([0.5, 0.25, 0.1])(
  "takes no ordinary write for a late one at speed %d",
  { tags: "long" },
  (speed) => {
    const { environment, state } = watchDemo(5, 1, speed);
    const leads = new Set<string>();
    // The script crashes the leader and splits the cluster, and writes all the while.
    for (let ms = 0; ms < 54_000; ms += 500) {
      environment.pass(500 / speed);
      leads.add(sentenceIn(state()).lead);
    }
    expect([...leads].join()).toMatch(anyWin());
    expect([...leads].join()).not.toContain("after all");
  },
);

/** The demo as soon as its sentence `isDue`, and a way to report something of its leader. */
function watchUntil(isDue: (sentence: ReturnType<typeof sentenceIn>) => boolean) {
  const { environment, state } = watchDemo(5, 1);
  environment.pass(54_000);
  while (!isDue(sentenceIn(state()))) environment.pass(100);

  const report = (fields: object, more?: object): string => {
    const node = { uuid: leadersOf(state().cluster)[0]?.uuid, ...fields };
    const data = { action: "update", node };
    environment.socket.send(JSON.stringify({ type: "nodechange", data, ...more }));
    environment.pass(300);
    return wordsOf(sentenceIn(state()));
  };

  return { environment, report };
}

it("tells a lost write before trouble that lasts", { tags: "long" }, () => {
  const { environment, report } = watchUntil(({ lead }) => lead.includes("lost"));
  const problem = {
    id: "p",
    kind: "disk",
    effect: "risk",
    from: 1,
    title: "A disk is slow",
    sentence: "Look.",
  };

  expect(report({}, { ts: environment.unixTime(), problems: [problem] })).toMatch(
    /^Writes were lost: x = 5, .* as saved\. A disk is slow/,
  );
});

it(
  "tells a lost write briefly before newer trouble, which ends a step-down's words",
  { tags: "long" },
  () => {
    const { report } = watchUntil((sentence) => wordsOf(sentence).includes("lost"));
    expect(report({ state: "inactive" })).toMatch(
      /^Writes were lost before being committed\. No leader/,
    );
  },
);

const READ = { id: 900, kind: "read", key: "x" };

it.for([
  ["a member has gone down", { state: "inactive" }, /^node-\d is down\./],
  ["the user has made another request", { requests: [READ] }, /are back\. node-\d leads/],
] as const)("leaves out the news of a write once %s", { tags: "long" }, ([, change, told]) => {
  const { environment, state } = watchDemo(5, 1);
  const read = (): string => wordsOf(sentenceIn(state()));
  environment.pass(63_000);
  expect(read()).toContain("Writes were lost");
  const follower = [...state().cluster.nodes.values()].find(({ role }) => role === "follower");
  const node = { uuid: follower?.uuid, ...change };
  environment.socket.send(JSON.stringify({ type: "nodechange", data: { action: "update", node } }));
  environment.pass(300);
  expect(read()).toMatch(told);
  expect(read()).not.toContain("lost");
});

it("leaves a user's write to its request's sentence, in a demo", { tags: "long" }, () => {
  const { store, live } = watchRun("../lectures/etcd-late-commit");
  const watched = store.getState();

  const request = {
    id: 1,
    kind: "write",
    key: "x",
    index: 43,
    term: 10,
    outcome: "committed",
  } as const;

  const nodes = new Map(watched.cluster.nodes);
  const asked = requireValue([...nodes.values()][0], "a member");

  nodes.set(asked.uuid, {
    ...asked,
    requests: [{ request, askedAt: undefined, answeredAt: undefined, changedAt: undefined }],
  });

  const state = { ...watched, cluster: { ...watched.cluster, nodes } };
  const now = live.liveTime();
  const connection = connectionOf(state, now);
  const { lead } = summarize(state, now, buildStatusLine(state, now, connection), connection);
  expect(lead).not.toContain("after all");
});
