/** The words and the order of a replay, from frames as a page receives them. */
import { describe, expect, test } from "vitest";
import { shownIn, watchRun } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { formatExactOffset } from "#workbench/core/history/tell/election-replay/index.ts";
import type { Session } from "../store/index.ts";
import { replayOf, sessionElections } from "./slow-motion.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { toldStep, toldWin } from "#tests/support/core/wins.ts";

const node = (uuid: string, state: string, term?: number, log?: object) => ({
  uuid,
  commonName: uuid,
  state,
  ...(term !== undefined && { raft: { term, ...log } }),
});
const change = (...report: Parameters<typeof node>) => ({
  type: "nodechange",
  data: { action: "update", node: node(...report) },
});
const event = (source: string, target: string, details: string, more?: object) => ({
  type: "event",
  data: { source, target, details, ...more },
});
const ask = (source: string, target: string, term: number, log?: object) =>
  event(source, target, "request-vote", { payload: { term, ...log } });
const reply = (source: string, target: string, term: number, granted: boolean, more?: object) =>
  event(source, target, "request-vote-reply", { payload: { term, granted }, ...more });

/** `a` leads the others and goes down; then the messages come, 10 ms apart. */
function afterCrash(others: string, term: number | undefined, messages: readonly object[]) {
  const page = fakePage(undefined, 16_384);
  const followers = others.split(" ").map((uuid) => node(uuid, "follower", term));
  const nodes = [node("a", "leader", term), ...followers];
  page.advance(0, JSON.stringify({ type: "state", data: { nodes } }));
  for (const [n, message] of [change("a", "inactive"), ...messages].entries()) {
    page.advance(5_000 + 10 * n, JSON.stringify(message));
  }
  return { page, ...told(page.live) };
}

function told(session: Session, election = 0) {
  const span = requireValue(sessionElections(session)[election], "an election");
  const replay = requireValue(replayOf(session, span), "its replay");
  const { steps, sections } = replay;

  return {
    ...replay,
    labels: steps.map(({ label }) => label),
    sentences: steps.map(({ headline, explanation }) => `${headline} ${explanation}`.trim()),
    tallies: steps.map(({ tallies }) => tallies.map(({ text }) => text).join()),
    terms: sections.map(({ title, outcome }) => `${title}: ${outcome}`),
  };
}

describe("real daemons", () => {
  test("a reply stays with its request, wherever a busy page stalls among the votes", () => {
    const frames = readRun("pfsd-killed-leader").entries.map(({ text }) => text);
    const stalls = [...frames.keys()].filter((n) => frames[n]?.includes("request-vote"));
    // With all frames within a second, no heartbeat is overdue, and no timer is said to run out.
    const sentences = told(watchRun("pfsd-killed-leader").live).sentences.toSpliced(1, 1);
    expect(stalls.length).toBeGreaterThan(5);
    for (const stall of stalls) {
      const page = fakePage(undefined, 16_384);
      frames.forEach((frame, n) => page.advance(n === 0 ? 0 : n < stall ? 500 : 800, frame));
      expect(told(page.live).sentences).toEqual(sentences);
    }
  });

  test("three pfsd daemons split their votes, and then elect a leader", () => {
    const { steps, sentences, terms } = told(watchRun("pfsd-killed-leader").live);
    expect(steps.map(({ offset }, n) => `${formatExactOffset(offset)} ${sentences[n]}`)).toEqual([
      "+0.000 s host-1 goes down. It was the leader of term 1.",
      "+2.251 s host-2 times out. No heartbeat to it was seen for 3.3 s.",
      "+2.251 s host-2 is a candidate in term 2. It votes for itself.",
      "+2.401 s host-2 asks host-3 for its vote. It needs 2 of 3.",
      "+2.440 s host-3 refuses host-2. It stays in term 1, behind term 2.",
      "+4.230 s host-3 is a candidate in term 2, too. It votes for itself.",
      "+4.345 s host-3 asks host-2 for its vote. It needs 2 of 3.",
      "+4.345 s host-2 refuses host-3. It has already voted for itself in term 2.",
      "+7.500 s host-2 tries again in term 3. It votes for itself.",
      "+7.614 s host-2 asks host-3 for its vote. It needs 2 of 3.",
      "+7.650 s host-3 votes for host-2. With its own, 2 of 3: a majority.",
      `+7.701 s ${toldStep("host-2", { term: 3 })}. host-3 voted for it.`,
    ]);

    expect(terms).toEqual(["Term 1: host-1 led", "Term 2: nobody won", "Term 3: won in 201 ms"]);
  });

  test("a late vote is not counted, and an election behind a cut is not dated", () => {
    const { live } = watchRun("pfsd-five-host-2");
    expect(told(live).tallies.at(-1)).toBe("3 of 5 votes");
    expect(told(live).sentences.at(-1)).toContain("host-5 voted later.");
    expect(told(live, 2).sentences.at(-1)).toContain("Its election was not seen");
  });

  test("a pre-vote is no vote, and a role that is reported late is dated by its requests", () => {
    const { sentences, steps, votes } = told(watchRun("hashicorp-frozen-leader").live);
    expect(sentences).toContainEqual(expect.stringMatching(/^b would vote for c\. .*2 of 3/));
    expect(steps[0]?.label).toBe("a does not answer");
    expect(steps[2]?.offset).toBe(steps[1]?.offset);
    expect(votes).toBe("2 vote requests, 1 granted");
  });
});

describe("causal order", () => {
  const stands = change("b", "candidate", 2);
  const wins = change("b", "leader", 2);
  const request = ask("b", "c", 2);
  const vote = reply("c", "b", 2, true);

  test.each([
    ["the reply first", [stands, vote, request, wins]],
    ["the candidacy after the reply", [vote, request, stands, wins]],
    ["the win before the messages", [stands, wins, vote, request]],
  ])("holds with %s", (_, messages) => {
    const { labels } = afterCrash("b c", 1, messages);
    expect(labels.slice(1)).toEqual(["b is a candidate", "b asks c", "c votes yes", toldStep("b")]);
  });

  test("beyond five voters, equal answers share a step", () => {
    const voters = ["c", "d", "e", "f", "g"];
    const { labels, tallies } = afterCrash("b c d e f g", 1, [
      stands,
      ...voters.map((voter) => ask("b", voter, 2)),
      ...voters.map((voter) => reply(voter, "b", 2, voter !== "d")),
      wins,
    ]);
    expect(labels.slice(2)).toEqual([
      "b asks 5 nodes",
      "d refuses",
      "4 nodes vote yes",
      toldStep("b"),
    ]);
    expect(tallies.at(-1)).toBe("5 of 7 votes");
  });

  test("a lost, a repeated and an outdated vote add nothing to the tally", () => {
    const { tallies, sentences } = afterCrash("b c d e", 1, [
      stands,
      vote,
      vote,
      reply("d", "b", 2, true, { id: "7" }),
      reply("d", "b", 2, true, { id: "7", outcome: "dropped" }),
      change("b", "candidate", 3),
      reply("e", "b", 2, true),
    ]);

    expect(
      tallies
        .slice(1)
        .map((text) => text[0])
        .join(""),
    ).toBe("122211");

    expect(sentences.at(-1)).toBe("e votes for b. That attempt is over by now.");
  });

  test("a role that is reported before its term is one candidacy", () => {
    const { labels, terms } = afterCrash("b c", 1, [change("b", "candidate", 1), stands, wins]);
    expect(labels).toEqual(["a goes down", "b is a candidate", toldStep("b")]);
    expect(terms.at(-1)).toBe("Term 2: won in 20 ms");
  });

  test("the number of a call outranks a reply's outdated term", () => {
    const { tallies } = afterCrash("b c", 1, [
      stands,
      ask("b", "c", 2, { call: 8 }),
      event("c", "b", "request-vote-reply", { payload: { Term: 1, VoteGranted: true, call: 8 } }),
    ]);
    expect(tallies.at(-1)).toBe("2 of 3 votes");
  });

  test("the middle of a very long election is left out, and a note says so", () => {
    const attempts = Array.from({ length: 300 }, (_, n) => change("b", "candidate", n + 2));
    const { steps, notes } = afterCrash("b c", 1, [...attempts, change("b", "leader", 301)]);
    expect(steps.at(199)?.label).toBe(toldStep("b"));
    expect(notes).toEqual(["After single step 50, 102 steps are left out."]);
  });

  test("a winner has won although a lone candidate is terms ahead", () => {
    const { page, labels } = afterCrash("b c d e", 1, [change("e", "candidate", 9), stands, wins]);
    expect(labels.at(-1)).toBe(toldStep("b"));
    expect(shownIn(page).cards[0]?.text).toContain(toldWin("b", { hasAsked: true }));
  });
});

describe("two candidacies without terms", () => {
  const first = [
    change("b", "candidate"),
    ...["c", "d", "e"].map((to) => event("b", to, "pick-me")),
    event("c", "b", "gladly"),
    event("d", "b", "never"),
    event("e", "b", "never"),
  ];

  const second = [change("d", "candidate"), event("d", "c", "pick-me"), change("d", "leader")];
  const fold = (messages: readonly object[]) =>
    afterCrash("b c d e", undefined, [...messages, ...second])
      .folded.slice(1, -1)
      .map(({ headline, explanation }) => `${headline} ${explanation}`.trim());

  test.each(["follower", "candidate"])(
    "the loser has its own steps, if it ends as a %s",
    (role) => {
      expect(fold([...first, change("b", role)])).toEqual([
        "b is a candidate. b sends “pick-me” to 3 nodes.",
        "The voting shows no winner.",
        "d is a candidate. d sends “pick-me” to c.",
      ]);
    },
  );

  test("a candidate is a rival only until it gives up", () => {
    const stood = change("b", "candidate");
    expect(fold([stood])).toEqual(["d is a candidate. d sends “pick-me” to c."]);
    expect(fold([stood, change("b", "follower")])[0]).toBe("The voting shows no winner.");
  });
});

const log = (lastLogIndex: number, lastLogTerm: number) => ({ lastLogIndex, lastLogTerm });

test.each([
  [[reply("c", "b", 5, false)], "It is already in term 5, not 3."],
  [[reply("c", "d", 3, true), reply("c", "b", 3, false)], "It has already voted for d in term 3."],
  [
    [reply("c", "b", 3, false), change("c", "candidate", 3)],
    "It has already voted for itself in term 3.",
  ],
  [
    [change("c", "follower", 3, log(9, 1)), reply("c", "b", 3, false)],
    "It has a longer log: up to entry 9, not 7.",
  ],
  [
    [reply("c", "b", 3, false), change("c", "follower", 3, log(4, 2))],
    "It has a newer log: last term 2, not 1.",
  ],
  [[change("c", "follower", 3, log(7, 1)), reply("c", "b", 3, false)], "No reason is given."],
])("a refusal has the reason that the stream shows: %#", (messages, reason) => {
  const start = [change("b", "candidate", 3), ask("b", "c", 3, log(7, 1))];
  const { sentences } = afterCrash("b c d", 2, [...start, ...messages]);
  expect(sentences).toContain(`c refuses b. ${reason}`);
});

describe("without terms or payloads", () => {
  const stands = change("b", "candidate");
  const wins = change("b", "leader");
  const request = event("b", "c", "request-vote");
  const elect = (...events: object[]) => afterCrash("b c", undefined, [stands, ...events, wins]);

  test("only explicit votes are counted", () => {
    const { tallies, terms, isTimedAsReceived } = elect(request, event("c", "b", "vote-granted"));
    expect([tallies.at(-1), terms, isTimedAsReceived]).toEqual(["2 of 3 votes", [], true]);
    expect(elect(request, event("c", "b", "request-vote-reply")).tallies.join("")).toBe("");
  });

  test("unknown words are quoted", () => {
    const { sentences, tallies } = elect(request, event("c", "b", "ballot ack"));
    expect([sentences[3], tallies.join("")]).toEqual(["c sends “ballot ack” to b.", ""]);
  });

  test("unknown answers are quoted beside known ones, and not tallied", () => {
    const answers = [
      event("c", "b", "aye"),
      event("d", "b", "vote-denied"),
      event("e", "b", "aye"),
    ];

    const { folded, tallies } = afterCrash("b c d e", undefined, [
      stands,
      request,
      ...answers,
      wins,
    ]);

    expect(folded[2]?.headline).toBe("c and e send “aye” to b.");
    expect([folded[2]?.parts?.[1]?.headline, tallies.join("")]).toEqual(["d refuses b.", ""]);
  });

  test("no candidate is invented", () => {
    expect(afterCrash("b c", undefined, [wins]).sentences).toEqual([
      "a goes down. It was the leader.",
      `${toldStep("b")}. No messages were reported.`,
    ]);
  });
});

test("what happened in a gap has no steps", () => {
  const page = fakePage(undefined, 16_384);
  const send = (at: number, message: object) => page.advance(at, JSON.stringify(message));
  const list = (at: number, ...states: string[]) =>
    send(at, { type: "state", data: { nodes: states.map((state, n) => node(`n${n}`, state, 1)) } });
  list(0, "leader", "follower", "follower");
  page.advance(1_000, "lost");
  page.inbox.onStatus({ type: "open", at: instant(13_000) });
  list(13_010, "follower", "follower", "inactive");
  send(15_000, change("n1", "candidate", 2));
  send(15_100, change("n1", "leader", 2));
  const { labels, sentences } = told(page.live);
  expect(labels).toEqual(["A gap in the stream", "n1 is a candidate", toldStep("n1")]);
  expect(sentences[0]).toContain("Afterwards n2 is down, and n0 no longer leads.");
});

test("a candidate that is cut off does not start the election of the others", () => {
  const attempts = [change("e", "candidate|isolated", 2), change("b", "candidate", 2)];
  const { page } = afterCrash("b c d e", 1, [...attempts, change("b", "leader", 2)]);
  expect(shownIn(page).cards.flatMap(({ steps }) => steps)).toContain(
    "b starts an election, term 2",
  );
});
