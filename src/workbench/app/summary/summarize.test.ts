import { expect, it } from "vitest";
import { fakeStorage, startApp, startLiveApp } from "#tests/support/app/app-fixture.ts";
import { watchDemo } from "#tests/support/app/demo-fixture.ts";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { START, requireValue } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { listHosts, restoreTokens } from "../header/host-list.ts";
import type { AppState } from "../store/index.ts";
import { latestElection } from "../slow-motion/WatchButton.tsx";
import { type ShownSentence, holdSentence } from "./hold-sentence.ts";
import { hasPersistentProblem } from "./panel-trigger.ts";
import { summarize } from "./summarize.ts";
import type { SummarySentence } from "./summary.text.ts";
import { connectionOf, buildStatusLine } from "../ui/status/index.ts";
import { originOf } from "#tests/support/core/origins.ts";
import { anyWin, pattern, toldWin, winSource } from "#tests/support/core/wins.ts";

const nowIn = ({ session }: AppState) => session?.liveTime() ?? START;

function sentenceOf(state: AppState, alarm?: string) {
  const now = nowIn(state);
  const connection = connectionOf(state, now);
  const line = { ...buildStatusLine(state, now, connection), alarm };
  return summarize(state, now, line, connection);
}

function read(state: AppState, alarm?: string): string {
  const { lead, rest } = sentenceOf(state, alarm);
  return `${lead} ${rest}`.trim();
}

it.each([
  [2, "44:50", `${toldWin("host-4")} just now, after host-1 went down. host-1 is back.`],
  [2, "45:16", "No winner yet. The votes of term 4 were split: nobody got 3."],
  [2, "45:22", `${toldWin("host-1")} with 4 of 5 votes, after host-4 stopped answering.`],
  [4, "45:22", "Nothing has arrived for 11 s. Until then, messages came every second."],
  // These two did not see the election, which was earlier.
  [4, "45:30", pattern`^${winSource("host-1", { shownBy: "sight" })} at [\d:.]+ or earlier\.$`],
  [
    2,
    "46:25",
    pattern`^${winSource("host-4", { shownBy: "sight" })} just now, after host-1 lost contact`,
  ],
])("summarizes what pfsd's host-%i reported until 13:%s", (host, until, says) => {
  expect(read(watchRun(`pfsd-five-host-${host}`, `13:${until}`).store.getState())).toMatch(says);
});

it("stays calm about an idle exporter", () => {
  const state = watchRun("idle", "08:40:40").store.getState();
  expect(read(state)).toBe("Connected. Roles as of 40 s ago.");
  expect(hasPersistentProblem(state, nowIn(state))).toBe(false);
});

const stateOf = (states: readonly string[], kind?: string): string =>
  encode({
    type: "state",
    nodes: states.map((state, i) => ({ uuid: `n${i}`, addr: `host${i}:7000`, state })),
    ...(kind && { origin: originOf(kind) }),
  });

function watch(hosts: string) {
  const all = startApp();
  const { app, environment } = all;
  app.actions.connect(hosts);

  const socket = (host: number) =>
    requireValue(
      environment.alive.findLast(({ url }) => url.includes(`host${host}`)),
      "a socket",
    );

  const send = (host: number, wire: string): void => {
    environment.pass(0);
    socket(host).accept();
    socket(host).send(wire);
    environment.pass(500);
  };

  return { ...all, socket, send };
}

it("lets a calm demo say what it shows, until something happens", () => {
  const { environment, state } = watchDemo(5, 1);
  environment.pass(1_000);
  expect(read(state())).toMatch(
    /^node-\d leads\. It takes the clients’ writes, and the others copy its log\.$/,
  );

  environment.pass(14_000);
  expect(read(state())).toMatch(anyWin());
});

it("speaks of no others in a demo of one node", () => {
  const { state, send } = watch("host0");
  send(0, stateOf(["leader"], "simulation"));
  expect(read(state())).toBe("Connected. No election has been seen so far.");
});

it("puts a member that is down before an alarm, and an alarm before calm", () => {
  const { state, send } = watch("host0");
  send(0, stateOf(["leader", "follower", "follower"]));
  expect(read(state())).toBe("Connected. No election has been seen so far.");
  expect(read(state(), "9 elections")).toBe("9 elections.");
  send(0, stateOf(["leader", "follower", "inactive"]));
  expect(read(state(), "9 elections")).toBe(
    "n2 is down. The cluster tolerates no more failures. 9 elections.",
  );
});

it.each([
  ["etcd", "n2 is unreachable."],
  ["etcd logs", /^(?!.*unreachable)/],
])("of %s, a member that only the source can't see is not called missing", (kind, says) => {
  const { state, send } = watch("host0");
  send(0, stateOf(["leader|unreachable", "follower", "unknown|unreachable"], kind));
  expect(read(state())).toMatch(says);
});

it("says for a while who joined or left, but after what is wrong", () => {
  const { state, send, environment } = watch("host0");
  const three = ["current|leader", "follower", "follower"];
  send(0, stateOf(three));
  send(0, stateOf([...three, "follower"]));
  expect(read(state())).toBe("n3 joined the cluster. A majority is now 3 of 4.");
  environment.pass(16_000);
  expect(read(state())).toMatch(/^Connected/);
  send(0, stateOf(three.with(2, "inactive")));
  expect(read(state())).toMatch(
    /^n2 is down\..* n3 left the cluster\. A majority is now 2 of 3\.$/,
  );
  environment.pass(16_000);
  send(0, stateOf(["follower|current", "candidate", "follower"]));
  send(0, stateOf(["follower|current", "leader", "follower"]));
  send(0, stateOf(["follower|current", "leader", "", "", "", ""]));
  expect(read(state())).toBe("3 members joined the cluster. A majority is now 4 of 6.");
});

it("lists the exporter that took over first", () => {
  const { state, send, socket, environment } = watch("host0, host1");
  send(0, stateOf(["current|leader", "follower", "follower"]));
  socket(0).close();
  environment.pass(1_200);
  send(1, stateOf(["leader", "current|follower", "follower"]));
  expect(listHosts(state())).toBe("host1:10100, host0:10100");
  environment.pass(15_000);
  expect(read(state())).toMatch(/^Connected/);
});

it("tells the cluster's news when another exporter takes over", () => {
  const { state, send, socket } = watch("host0.example, host1.example");
  const report = (host: number, ...states: string[]): void => {
    const nodes = states.map((role, i) => ({ uuid: `n${i}`, state: role, raft: { term: 2 } }));
    send(host, encode({ type: "state", nodes }));
  };

  report(0, "current|leader", "follower", "follower");
  report(1, "leader", "current|follower", "follower");
  socket(0).close();
  report(1, "leader", "current|follower", "follower");
  report(1, "inactive", "current|follower", "candidate");
  expect(read(state())).toBe("n0 went down. n2 is asking for votes, and needs 2.");
  report(1, "inactive", "current|follower", "leader");
  expect(read(state())).toMatch(pattern`^${winSource("n2")} `);
});

it("keeps a token out of the host field, and with its own host only", () => {
  const { state } = watch("ws://host0:1/?token=secret, wss://host1/raft");
  expect(listHosts(state())).toBe("host0:1, wss://host1/raft");
  expect(restoreTokens(state(), "host2:1,host0:1")).toBe(
    "ws://host2:1/, ws://host0:1/?token=secret",
  );
});

it.each([
  ["pfsd", 9, false],
  ["pfsd", 11, true],
  ["simulation", 11, false],
])("no leader in a %s for %i s is a persistent problem: %s", (kind, seconds, isPersistent) => {
  const { state, send } = watch("host0");
  send(0, stateOf(["leader", "follower", "follower"], kind));
  for (let i = 0; i < 2 * seconds; i++) {
    send(0, stateOf(["follower", "follower", "follower"], kind));
  }
  expect(hasPersistentProblem(state(), nowIn(state()))).toBe(isPersistent);
});

it("remembers only the viewer's own folding of the panel, which wins", () => {
  const storage = fakeStorage();
  const first = startLiveApp({ storage });
  first.app.actions.suggestPanel();

  expect([first.state().panelOpen, startLiveApp({ storage }).state().panelOpen]).toEqual([
    true,
    false,
  ]);

  first.app.actions.setPanelOpen(false);
  const second = startLiveApp({ storage });
  second.app.actions.suggestPanel();
  expect(second.state().panelOpen).toBe(false);
  second.app.actions.setPanelOpen(true);
  expect(startLiveApp({ storage }).state().panelOpen).toBe(true);
});

it.each([
  ["simulation", "n0 went down (crashed by the script)."],
  ["mine", "n0 went down."],
])("gives the remark on a lost leader only in a demo: %s", (kind, words) => {
  const { state, send } = watch("host0");
  send(0, stateOf(["leader", "follower", "follower"], kind));
  send(0, stateOf(["inactive|crashed by the script", "follower", "follower"], kind));
  expect(read(state())).toContain(words);
});

it("quotes a lone candidate's own word, and only what came back after it", () => {
  const { state, send } = watch("host0");
  const say = (source: string, target: string, details: string): void =>
    send(0, JSON.stringify({ type: "event", data: { source, target, details } }));
  send(0, stateOf(["leader", "follower", "current|follower"]));
  say("n1", "n0", "heard");
  send(0, stateOf(["inactive", "candidate", "current|follower"]));
  say("n2", "n1", "gossip");
  say("n1", "n2", "pick-me");
  expect(read(state())).toBe("n0 went down. n1 is a candidate. It sent “pick-me” to n2.");
  say("n2", "n1", "gladly");
  expect(read(state())).toContain("It sent “pick-me” to n2, and got “gladly” from n2.");

  for (const third of ["candidate", "inactive"]) {
    send(0, stateOf(["inactive", "candidate", third]));
    expect(read(state())).not.toContain("pick-me");
  }
});

/** Five members, of which n4 is down from the start. Then n0 goes down, and n1 is elected. */
function watchSecondCrash() {
  const all = watch("host0");
  const report = (states: string): void => all.send(0, stateOf(states.split(" ")));
  report("leader follower follower follower inactive");
  report("inactive candidate follower follower inactive");
  report("inactive leader follower follower inactive");
  return { ...all, report };
}

it("tells a fresh election before an older absence and an alarm, and an old one not at all", () => {
  const { state, report } = watchSecondCrash();
  expect(read(state(), "9 elections")).toBe(
    `${toldWin("n1")} just now, after n0 went down. n4 is down too. ` +
      "The cluster tolerates no more failures. 9 elections.",
  );
  expect(sentenceOf(state(), "9 elections").election).toBe("first");
  for (let i = 0; i < 30; i++) report("inactive leader follower follower inactive");
  expect(read(state())).toBe("n0 and n4 are down. The cluster tolerates no more failures.");
});

it("keeps the button of an old election while its cause lasts, however that is worded", () => {
  const { state, send } = watch("host0");
  const problem = { id: "p", kind: "unreachable", effect: "no-vote", from: 1, members: ["n0"] };

  const report = (states: string): void => {
    const nodes = states.split(" ").map((role, i) => ({ uuid: `n${i}`, state: role }));
    const isLost = states.includes("unreachable");
    const problems = isLost ? [{ ...problem, title: "n0 is unreachable", sentence: "Look." }] : [];
    const data = { nodes, origin: { madeBy: "bridge", kind: "etcd" } };
    send(0, JSON.stringify({ type: "state", data, ts: 1_000, problems }));
  };

  report("leader follower follower");
  report("unknown|unreachable candidate follower");
  for (let i = 0; i < 60; i++) report("unknown|unreachable leader follower");
  expect(sentenceOf(state())).toMatchObject({ lead: "n0 is unreachable.", election: "later" });
});

it("counts no seconds since an election", () => {
  const { environment, change, seen } = watchExporter();
  environment.pass(5_000);
  change("a", "inactive");
  environment.pass(1_000);
  change("b", "candidate");
  environment.pass(100);
  change("b", "leader");

  const ages = new Set<string | undefined>();
  for (let second = 0; second < 130; second += 1) {
    environment.pass(1_000);
    ages.add(pattern`^${winSource("b")} (.*), after a went down`.exec(seen().sentence)?.[1]);
  }

  expect([...ages]).toEqual(["just now", "under a minute ago", "1 min ago", "2 min ago"]);
});

it("says who is back, also beside an election or another absence", () => {
  const { state, report } = watchSecondCrash();
  const elected = `${toldWin("n1")} just now, after n0 went down.`;
  report("inactive leader follower follower follower");
  expect(read(state())).toBe(`${elected} n4 is back.`);
  report("follower leader follower follower follower");
  expect(read(state())).toBe(`${elected} n0 is back. n4 is back too.`);
  for (let i = 0; i < 30; i++) report("follower leader inactive inactive follower");
  report("follower leader inactive follower follower");
  expect(read(state())).toBe("n3 is back. n2 is down.");
  report("inactive leader inactive follower follower");
  expect(read(state())).toMatch(/^n0 and n2 are down\./);
});

it("tells a newer absence in place of a fresh election", () => {
  const { state, report } = watchSecondCrash();
  report("inactive leader follower follower follower");
  report("inactive leader inactive follower follower");
  expect(read(state())).toBe("n0 and n2 are down. The cluster tolerates no more failures.");
  expect(sentenceOf(state()).election).toBe("later");
});

it("tells that the winner is cut off in place of its fresh election", () => {
  const { state, report } = watchSecondCrash();
  report("follower leader follower follower follower");
  report("follower leader|isolated follower follower follower");
  expect(read(state())).toMatch(
    /^n1 is cut off, and can't commit\. The others have no leader yet\.$/,
  );
  expect(sentenceOf(state()).election).toBe("later");
});

it("tells a fresh election before a reported problem that lasts", () => {
  const { state, send } = watch("host0");
  const problem = {
    id: "p",
    kind: "disk",
    effect: "risk",
    from: 1,
    title: "A disk is slow",
    sentence: "Look.",
  };

  const report = (states: string): void => {
    const nodes = states.split(" ").map((role, i) => ({ uuid: `n${i}`, state: role }));
    send(0, JSON.stringify({ type: "state", data: { nodes }, ts: 1_000, problems: [problem] }));
  };

  report("leader follower follower");
  report("follower candidate follower");
  report("follower leader follower");
  expect(read(state())).toBe(
    `${toldWin("n1")} just now, after n0 was no longer listed as leader. A disk is slow.`,
  );
  expect(sentenceOf(state()).election).toBe("first");
});

it.each([
  ["current|leader inactive", "n0 leads, but n1 is inactive: 1 of 2 is no majority."],
  [
    "current|follower leader inactive inactive",
    "n1 leads, but n2 and n3 are inactive: 2 of 4 is no majority.",
  ],
  [
    "current|leader inactive inactive",
    "n0 reaches no majority. It says that n1 and n2 are inactive, but may be cut off itself.",
  ],
])("says why %s is no majority, and sees no election when it returns", (states, says) => {
  const { state, send } = watch("host0");
  for (let i = 0; i < 6; i++) send(0, stateOf(states.split(" ")));
  expect(read(state())).toBe(says);
  send(0, stateOf(states.replaceAll("inactive", "follower").split(" ")));
  expect(read(state())).toMatch(/^n\d (is|and n\d are) back\. n\d leads\.$/);
  expect(latestElection(state())).toBeUndefined();
});

it("keeps saying that the leader is cut off while the others vote", () => {
  const { state, send } = watch("host0");
  const report = (states: string): void => send(0, stateOf(states.split(" ")));
  const cutOff = "n0 is cut off, and can't commit. The others have no leader yet.";
  report("leader follower follower");
  report("leader|isolated follower follower");
  expect(read(state())).toBe(cutOff);
  report("leader|isolated candidate follower");
  expect(read(state())).toBe("n0 is cut off. n1 is asking for votes, and needs 2.");
  report("leader|isolated follower follower");
  report("leader|isolated candidate follower");
  expect(read(state())).toBe("n0 is cut off. A candidate needs 2 votes.");
  report("leader|isolated leader follower");
  expect(read(state())).toMatch(pattern`^${winSource("n1")} just now\. .*n0 is cut off`);
});

it("holds an election of 19 words for 4.75 s against other news, but not against a change of the cluster", () => {
  const { state, report } = watchSecondCrash();
  const hold = (shown: ShownSentence | undefined, next: SummarySentence) => {
    const now = nowIn(state());
    const line = buildStatusLine(state(), now, connectionOf(state(), now));
    return holdSentence(shown, next, state(), now, line);
  };

  const news = { lead: "A write was lost.", rest: "" };
  const first = hold(undefined, sentenceOf(state()));
  for (let i = 0; i < 9; i++) report("inactive leader follower follower inactive");
  expect(hold(first, news)).toBe(first);
  report("inactive leader follower follower inactive");
  expect(hold(first, news).sentence).toBe(news);
  const second = hold(undefined, sentenceOf(state()));
  report("inactive leader follower follower follower");
  expect(hold(second, news).sentence).toBe(news);
});

it("holds no election against another verdict on the same members", () => {
  const { state } = watchSecondCrash();
  const now = nowIn(state());
  const line = buildStatusLine(state(), now, connectionOf(state(), now));
  const shown = holdSentence(undefined, sentenceOf(state()), state(), now, line);
  const next = { lead: "n1 leads, but writes fail.", rest: "" };
  expect(holdSentence(shown, next, state(), now, line)).toBe(shown);

  for (const change of [
    { state: "no-writes" },
    { occasion: "other" },
    { isUnconfirmed: true },
  ] as const) {
    expect(holdSentence(shown, next, state(), now, { ...line, ...change }).sentence).toBe(next);
  }
});

it("gives an election its 3 s anew when its sentence says something else, but not for its age", () => {
  const { state, report } = watchSecondCrash();
  const lost = { lead: "A write was lost.", rest: "" };

  const elected = (rest: string, stillClaimed?: string): SummarySentence => {
    const election = { winner: "n1", at: START, wasElected: true, wasSeen: true, stillClaimed };
    return { lead: toldWin("n1"), rest, election: "first", claims: { election } };
  };

  let shown: ShownSentence | undefined;
  const showAfter = (seconds: number, next: SummarySentence): string => {
    for (let i = 0; i < 2 * seconds; i++) report("inactive leader follower follower inactive");
    const now = nowIn(state());
    const line = buildStatusLine(state(), now, connectionOf(state(), now));
    shown = holdSentence(shown, next, state(), now, line);
    return `${shown.sentence.lead} ${shown.sentence.rest}`.trim();
  };

  showAfter(0, elected("just now. The cluster has split."));
  showAfter(4, elected("4 s ago, while n0 still claimed to lead.", "n0"));
  expect(showAfter(1, lost)).toContain("4 s ago, while n0");
  expect(showAfter(1, elected("6 s ago, while n0 still claimed to lead.", "n0"))).toContain(
    "6 s ago",
  );
  expect(showAfter(1, lost)).toBe("A write was lost.");
});

it("holds no words about one write or election against another", () => {
  const { state } = watchSecondCrash();
  const now = nowIn(state());
  const line = buildStatusLine(state(), now, connectionOf(state(), now));
  const lost = (index: number, term: number) =>
    ({ lead: "A write was lost.", rest: "", entry: { index, term }, isAboutEntry: true }) as const;
  const elected = sentenceOf(state());
  const election = { winner: "n1", at: now, wasElected: true, wasSeen: true };
  for (const [first, next] of [
    [lost(16, 32), lost(17, 32)],
    [lost(16, 32), lost(16, 34)],
    [elected, { ...elected, claims: { election } }],
  ] as const) {
    const shown = holdSentence(undefined, first, state(), now, line);
    expect(holdSentence(shown, next, state(), now, line).sentence).toBe(next);
  }
});

it("tells and offers a fresh election beside a doubt", () => {
  const { state, send } = watch("host0");
  const report = (states: string): void => {
    const nodes = states.split(" ").map((role, i) => ({ uuid: `n${i}`, state: role }));
    const origin = { kind: "myraft", doubt: "n2 has not answered yet" };
    send(0, JSON.stringify({ type: "state", data: { nodes, origin } }));
  };

  report("leader follower follower");
  report("follower candidate follower");
  report("follower leader follower");
  expect(read(state())).toBe(
    `${toldWin("n1")} just now, after n0 stepped down. Health not confirmed: n2 has not answered yet.`,
  );
  expect(sentenceOf(state()).election).toBe("first");
});

it("holds no words about one write or election against another", () => {
  const { state } = watchSecondCrash();
  const now = nowIn(state());
  const line = buildStatusLine(state(), now, connectionOf(state(), now));
  const lost = (index: number, term: number) =>
    ({ lead: "A write was lost.", rest: "", entry: { index, term }, isAboutEntry: true }) as const;
  const elected = sentenceOf(state());
  const election = { winner: "n1", at: now, wasElected: true, wasSeen: true };
  for (const [first, next] of [
    [lost(16, 32), lost(17, 32)],
    [lost(16, 32), lost(16, 34)],
    [elected, { ...elected, claims: { election } }],
  ] as const) {
    const shown = holdSentence(undefined, first, state(), now, line);
    expect(holdSentence(shown, next, state(), now, line).sentence).toBe(next);
  }
});

it("tells and offers a fresh election beside a member that lags", () => {
  const { state, send } = watch("host0");
  let index = 1_000;

  const report = (states: string, term: number): void => {
    index += 100;
    const nodes = states.split(" ").map((role, i) => {
      const last = i === 4 ? 10 : index;
      const raft = { term, commitIndex: last, lastLogIndex: last, lastLogTerm: 1 };
      return { uuid: `n${i}`, state: role, raft };
    });
    send(0, encode({ type: "state", nodes }));
  };
  for (let i = 0; i < 80; i++) report("leader follower follower follower follower", 1);
  const lag = read(state());
  expect(lag).toMatch(/^n4 .*behind/);
  report("follower candidate follower follower follower", 2);
  report("follower leader follower follower follower", 2);
  expect(read(state())).toMatch(
    pattern`^${winSource("n1")} just now, after n0 stepped down\. n4 .*behind`,
  );
  expect(sentenceOf(state()).election).toBe("first");
});
