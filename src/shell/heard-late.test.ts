/** When the page heard of something is not when it happened. */
import { expect, it } from "vitest";
import { startApp } from "#tests/support/app/app-fixture.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { cardSentence, incidentCards } from "#workbench/app/incidents/cards/incident-cards.ts";
import { describeElection } from "#workbench/app/summary/election-summary.ts";
import { sessionHistory, situationInView } from "#workbench/app/store/index.ts";
import { listedProblems } from "#workbench/app/embed/listed-problems.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { describeSituation } from "#workbench/core/stream/analysis/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";

const FOLLOWERS = ["b", "c"];

/** a has led for 12 s, so its pace is known. */
function watch({ hasTimestamps = false, hasEvents = true, stateOfA = "leader" } = {}) {
  const { app, environment, state } = startApp();
  environment.measuresDelay = true;
  app.actions.connect("localhost");
  environment.socket.accept();

  const send = (message: Message, lateMs = 0): void => {
    const stamp = hasTimestamps && { ts: environment.unixTime() - lateMs };
    environment.socket.send(encode({ ...message, ...stamp }));
  };

  const update = (uuid: string, role: string, lateMs = 0): void => {
    send({ type: "nodechange", action: "update", node: { uuid, state: role } }, lateMs);
    environment.pass(15);
  };

  const beat = (answering: readonly string[]): void => {
    for (const target of FOLLOWERS) {
      send({ type: "event", source: "a", target, details: "heartbeat" });
    }
    for (const source of answering) {
      send({ type: "event", source, target: "a", details: "heartbeat-reply" });
    }
  };

  const stall = (ms: number): void => {
    environment.time += ms;
    environment.pass(0);
  };

  const failOver = (lossOfA = "inactive"): void => {
    update("a", lossOfA, 7_000);
    update("b", "candidate", 4_100);
    update("b", "leader", 4_000);
    environment.pass(2_000);
  };

  const seen = () => {
    const session = requireValue(state().session, "a session");
    const { eventLog } = session;
    const cards = incidentCards(session, String);
    const notes = Array.from({ length: eventLog.next }, (_, seq) => eventLog.noteAt(seq));
    const election = describeElection(state(), session.liveTime());

    return {
      headline: describeSituation(situationInView(state(), session.liveTime())).headline,
      when: election?.rest,
      secondsSince: election && Math.floor((session.liveTime() - election.at) / 1_000),
      row: notes.findLast((note) => note?.type === "change")?.sentence,
      titles: cards.map(({ title }) => title),
      story: cards.map((card) => cardSentence(session, card, String)).join(" "),
      problems: listedProblems(state(), session.liveTime()),
      gaps: sessionHistory(session).silences.gaps.length,
    };
  };

  const followers = FOLLOWERS.map((uuid) => ({ uuid, state: "follower" }));
  send({ type: "state", nodes: [{ uuid: "a", state: stateOfA }, ...followers] });

  for (let round = 0; round < 120; round += 1) {
    environment.pass(100);
    if (hasEvents) beat(FOLLOWERS);
  }

  return { environment, beat, stall, update, failOver, seen };
}

const BOUNDS = {
  when: expect.stringMatching(/^at [\d:.]+ or earlier\.$/) as unknown,
  secondsSince: 2,
  row: `${toldWin("b", { shownBy: "change" })} (at this time or earlier)`,
  gaps: 1,
};

it.each([
  [47_000, true],
  [8_000, true],
  [47_000, false],
])("gives bounds after a stall of %i ms (heartbeats: %s)", (ms, hasEvents) => {
  const { stall, failOver, seen } = watch({ hasEvents });
  stall(ms);
  failOver();
  expect(seen()).toMatchObject({ ...BOUNDS, titles: ["No leader"] });
  expect(seen().story).toMatch(/heard after \d+ s without data/);
});

it("keeps the card of a majority that was lost before a stall, and times it from the stall's end", () => {
  const { environment, stall, update, seen } = watch({ hasEvents: false });
  for (const uuid of ["b", "c"]) update(uuid, "inactive");
  stall(8_000);
  update("a", "leader");
  environment.pass(2_000);
  expect(seen()).toMatchObject({
    headline: "No majority for 2.0 s or longer",
    titles: ["No majority for 2 s or longer in all"],
  });
});

it.each([
  ["No leader", ["a"]],
  ["No majority", ["b", "c"]],
])("bounds “%s” as its card does: %j died in a stall", (title, during) => {
  const { environment, stall, update, seen } = watch({ hasEvents: false });
  stall(8_000);
  update("a", "leader");
  for (const uuid of during) update(uuid, "inactive");
  environment.pass(2_000);
  expect(seen().headline).toBe(`${title} for 2.0 s or longer`);
  expect(seen().titles).toContain(`${title} for 2 s or longer`);
});

it("lists a problem that began in a stall without an exact beginning", () => {
  const { environment, stall, update, seen } = watch({ hasEvents: false });
  stall(8_000);
  for (const uuid of FOLLOWERS) update(uuid, "inactive");
  environment.pass(2_000);
  expect(seen().problems.map(({ kind, beganUnseen }) => [kind, beganUnseen])).toEqual([
    ["unreachable", true],
    ["unreachable", true],
    ["no-majority", true],
  ]);
});

it("gives bounds if it stalls again while it catches up", () => {
  const { beat, stall, failOver, seen } = watch();
  stall(47_000);
  beat(FOLLOWERS);
  stall(2_000);
  failOver();
  expect(seen()).toMatchObject(BOUNDS);
});

it("does not date an election by the thaw of the old leader's exporter", () => {
  const { environment, failOver, seen } = watch({ stateOfA: "current|leader" });
  environment.pass(25_000);
  failOver("current|follower");
  expect(seen()).toMatchObject(BOUNDS);
  expect(seen().titles.join()).not.toContain(" ms");
});

it("keeps exact times if the messages have timestamps", () => {
  const { stall, failOver, seen } = watch({ hasTimestamps: true });
  stall(8_000);
  failOver();
  expect(seen()).toMatchObject({
    when: "just now, after a went down.",
    secondsSince: 6,
    gaps: 0,
  });
});

it("makes no gap of ordinary slowness", () => {
  const { stall, failOver, seen } = watch();
  stall(3_000);
  failOver();
  expect(seen()).toMatchObject({
    when: "just now, after a went down.",
    secondsSince: 2,
    gaps: 0,
  });
});

it("blames nobody for missing answers until it has caught up", () => {
  const { environment, beat, stall, seen } = watch({ stateOfA: "current|leader" });
  for (let round = 0; round < 30; round += 1) {
    stall(800);
    for (let read = 0; read < 10; read += 1) {
      beat(round < 7 ? FOLLOWERS : []);
      environment.pass(60);
    }
  }

  environment.pass(300);
  expect(seen().titles).toEqual([]);

  for (let round = 0; round < 150; round += 1) {
    environment.pass(100);
    beat([]);
  }

  expect(seen().titles.join()).toContain("majority");
});

it.each([1_000, 3_000, 8_000])(
  "blames nobody if it reads one of five daemons' views every %i ms",
  (stallMs) => {
    const { app, environment, state } = startApp();
    const members = ["a", "b", "c", "d", "e"];
    environment.measuresDelay = true;
    app.actions.connect(members.join());

    for (const [index, own] of members.entries()) {
      const nodes = members.map((uuid) => ({
        uuid,
        state: `${uuid === own ? "current|" : ""}${uuid === "a" ? "leader" : "follower"}`,
      }));
      environment.alive[index]?.accept();
      environment.alive[index]?.send(encode({ type: "state", nodes, ts: environment.unixTime() }));
    }

    const sockets = environment.alive;
    const sentUntil = members.map(() => environment.unixTime());

    const read = (index: number): void => {
      const peers = index === 0 ? members.slice(1) : members.slice(index, index + 1);
      for (let ts = (sentUntil[index] ?? 0) + 250; ts <= environment.unixTime(); ts += 250) {
        sentUntil[index] = ts;
        for (const peer of peers) {
          sockets[index]?.send(
            encode({ type: "event", source: "a", target: peer, details: "heartbeat", ts }),
          );
          sockets[index]?.send(
            encode({ type: "event", source: peer, target: "a", details: "heartbeat-reply", ts }),
          );
        }
      }
    };

    const keepUp = (): void => {
      for (let round = 0; round < 48; round += 1) {
        environment.pass(250);
        for (const index of members.keys()) read(index);
      }
    };

    keepUp();
    expect(state().cluster.origin?.witnesses).toBeDefined();

    for (let turn = 0; turn < 10; turn += 1) {
      environment.time += stallMs;
      environment.pass(0);
      read(turn % members.length);
    }

    keepUp();
    const session = requireValue(state().session, "a session");
    const cards = incidentCards(session, String);
    expect(sessionHistory(session).silences.gaps.length > 0).toBe(stallMs === 8_000);
    expect(cards.map(({ title }) => title)).toEqual([]);
  },
);
