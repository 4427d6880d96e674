/** A write on an exporter that uses only the specification: its sentence, its steps and its stop. */
import { describe, expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { StopFinder } from "../clicker/stops.ts";
import {
  findLastRequest,
  findLinkedRequest,
  findReplayedRequest,
  requestReplayOf,
} from "./requests.ts";
import { linkClock } from "./step-links.ts";

const FIVE = ["current|leader", "follower", "follower", "follower", "follower"];

/** A cluster that has been calm for 6 s. `beat` is the name of its heartbeats, if it reports them. */
function calmCluster({ reportsReplies = true, beat = "heartbeat", states = FIVE } = {}) {
  const exporter = watchExporter({ states, reportsReplies });
  const { environment, session, send } = exporter;
  const now = () => session().liveTime();

  const wait = (seconds: number): void => {
    for (let second = 0; second < seconds; second += 1) {
      environment.pass(1_000);
      if (beat) exporter.callFollowers("a", beat);
    }
    environment.pass(300);
  };

  /** Each pair of letters is a sender and a receiver. A message takes a millisecond. */
  const say = (details: string, pairs: string) => {
    for (const pair of pairs.split(" ")) {
      environment.pass(1);
      const [source, target] = [pair[0], pair[1]].map((name) => (name === "_" ? "" : `id-${name}`));
      send("event", { source, target, details });
    }
    return now();
  };

  const write = (answers = reportsReplies ? "ba ca da ea" : "") => {
    const at = say("write-request", "ca");
    say("append-entries", "ab ac ad ae");
    if (answers) say("append-entries-reply", answers);
    return at;
  };

  const stepsOf = (at: ReturnType<typeof now>) =>
    requestReplayOf(session(), at)?.steps.map(({ headline, explanation }) =>
      `${headline} ${explanation}`.trim(),
    );

  wait(6);
  const finder = new StopFinder(session(), now());
  const stops = () => finder.take(session(), now());
  const sentence = () => exporter.seen().sentence;
  return { ...exporter, now, wait, say, write, stepsOf, stops, sentence };
}

describe("the steps", () => {
  it("go from the request to what is not known, each with one fan of arrows", () => {
    const { write, stepsOf, session, wait } = calmCluster();
    const at = write();
    wait(2);

    expect(stepsOf(at)).toEqual([
      "c passes a write to a, the leader.",
      "a sends entries to four followers.",
      "Four followers answer. With a, that is a majority.",
      "Raft commits if they accepted the write. This source doesn't say.",
    ]);
    const { steps, isComplete } = requestReplayOf(session(), at)!;
    expect(steps.map(({ messages }) => messages.length)).toEqual([1, 4, 4, 0]);
    expect(isComplete).toBe(true);
  });

  it.each([
    ["write-request", "AppendEntries", "AppendEntriesResponse"],
    ["WriteRequest", "append_entries", "append_entries_reply"],
    ["write-request", "append_entries", "append_entries_ack"],
    ["write-request", "append_entries", "ack"],
  ])("are the same with %s, %s and %s", (request, call, reply) => {
    const usual = calmCluster();
    const other = calmCluster({ beat: "Heartbeat" });
    const at = other.say(request, "ca");
    other.say(call, "ab ac ad ae");
    other.say(reply, "ba ca da ea");
    other.wait(2);
    usual.write();
    usual.wait(2);

    expect(other.stepsOf(at)).toHaveLength(4);
    expect(other.stepsOf(at)).toEqual(usual.stepsOf(at));
    expect(requestReplayOf(other.session(), at)!.steps[1]!.messages[0]!.details).toBe(call);
  });

  it.each([
    ["heartbeat_ack", "ack", true],
    ["heartbeat_ack", "heartbeat_ack", false],
    ["ok", "ok", true],
    ["ok", "mkdir", false],
  ])("where heartbeats get %s, take %s for an answer: %s", (usual, reply, isAnswer) => {
    const { say, write, wait, stepsOf } = calmCluster({ beat: "" });
    for (let round = 0; round < 8; round += 1) {
      say("heartbeat", "ab ac ad ae");
      say(usual, "ba ca da ea");
      wait(0);
    }
    const at = write("");
    say(reply, "ba ca da ea");
    wait(2);
    expect(stepsOf(at)?.[2]).toMatch(isAnswer ? /^Four followers answer/ : /^No answers/);
  });

  it("follow a write that is passed on, from either of its rows", () => {
    const { say, write, wait, stepsOf, stops, sentence } = calmCluster();
    const first = say("write-request", "bc");
    const second = write();
    wait(2);

    expect(stepsOf(first)?.slice(0, 3)).toEqual([
      "b passes a write to c.",
      "c passes it on to a, the leader.",
      "a sends entries to four followers.",
    ]);
    expect(stepsOf(second)).toEqual(stepsOf(first));
    expect(stops()).toEqual([{ type: "request", at: first }]);
    expect(sentence()).toMatch(/^b passed a write through c to a, the leader\. It sent entries/);
  });

  it("can be opened from the row of a request that calls follow, and from no other", () => {
    const { write, say, wait, session } = calmCluster();
    const ofRowAt = (at: ReturnType<typeof write>) =>
      findReplayedRequest(session(), session().fullEventLog.seqAt(at));
    const followed = write();
    wait(4);
    const lone = say("write-request", "ca");
    const other = say("mkdir", "ca");
    wait(60);

    expect([followed, lone, other].map(ofRowAt)).toEqual([followed, undefined, undefined]);
  });

  it("say that no answers are reported only once they are overdue", () => {
    const { write, stepsOf, wait } = calmCluster({ reportsReplies: false });
    const at = write();
    expect(stepsOf(at)).toHaveLength(2);
    wait(1);
    expect(stepsOf(at)?.[2]).toBe("No answers are reported. The write's outcome is not known.");
  });

  it("don't take heartbeats with the same name for entries", () => {
    const { write, stepsOf } = calmCluster({ beat: "append-entries" });
    expect(stepsOf(write())?.[1]).toBe(
      "a calls four followers next. Heartbeats may look the same.",
    );
  });

  it.each([
    ["a round of earlier entries", "ab ac ad ae", "a calls four followers next."],
    ["a retry to one follower", "ab", "a sends entries to four followers."],
  ])("word the calls that come just after %s", (_what, pairs, words) => {
    const { write, stepsOf, say } = calmCluster();
    say("append-entries", pairs);
    expect(stepsOf(write())?.[1]).toContain(words);
  });

  it("take the calls of an exporter without heartbeats for entries, write after write", () => {
    const { write, stepsOf, wait } = calmCluster({ beat: "" });
    write();
    wait(3);
    expect(stepsOf(write())?.[1]).toBe("a sends entries to four followers.");
  });

  it("count a follower once, and a learner not at all", () => {
    const { write, stepsOf, wait } = calmCluster({ states: FIVE.with(4, "follower|learner") });
    const at = write("ea ba ba");
    wait(1);
    expect(stepsOf(at)?.slice(2)).toEqual([
      "b and e answer. With a, that is no majority.",
      "Raft commits if a majority accepts the write. This source doesn't say.",
    ]);
  });

  it("end where the leader is lost, and keep the roles of their time", () => {
    const { write, stepsOf, wait, change, say } = calmCluster();
    const at = write("");
    say("heartbeat", "ab");
    change("a", "current|follower");
    change("b", "leader");
    say("append-entries-reply", "ca da");
    wait(2);
    expect(stepsOf(at)).toEqual([
      "c passes a write to a, the leader.",
      "a sends entries to four followers.",
    ]);
  });
});

describe("the sentence", () => {
  it.each([
    [{}, "It sent entries to four followers, and they answered."],
    [{ reportsReplies: false }, "It sent entries to four followers."],
    [{ beat: "", reportsReplies: false }, "It sent entries to four followers."],
    [
      { beat: "append-entries" },
      "It called four followers next, and they answered. Heartbeats may look the same.",
    ],
  ])("tells a write with %j", (habits, rest) => {
    const { write, sentence, wait } = calmCluster(habits);
    write();
    wait(0);
    expect(sentence()).toBe(`c passed a write to a, the leader. ${rest}`);
  });

  it.each([
    ["ca", "c passed a write to a, the leader."],
    ["cb", "c passed a write to b."],
    ["aa", "A write was sent to a, the leader."],
    ["_a", "A write was sent to a, the leader."],
  ])("tells the lone request %s, which has no replay and is no stop", (pair, words) => {
    const { say, sentence, wait, stepsOf, stops } = calmCluster();
    const at = say("write-request", pair);
    wait(2);
    expect(sentence()).toBe(words);
    expect(stepsOf(at)).toBeUndefined();
    expect(stops()).toEqual([]);
  });

  it("knows nothing of what comes after its instant", () => {
    const { write, session, state, wait } = calmCluster();
    const at = write();
    wait(2);
    const restAt = (ms: number) =>
      findLastRequest(session(), state().cluster, (at + ms) as typeof at)?.rest;

    expect([-1, 0, 4, 6].map(restAt)).toEqual([
      undefined,
      "",
      "It sent entries to four followers.",
      "It sent entries to four followers, and two answered.",
    ]);
  });

  it("only counts requests that overlap", () => {
    const { say, write, sentence, wait, stepsOf, stops } = calmCluster();
    const first = say("write-request", "ba");
    const second = write();
    wait(1);
    expect(sentence()).toBe("2 write requests were sent.");
    expect([stepsOf(first), stepsOf(second), ...stops()]).toEqual([undefined, undefined]);
  });

  it.each([
    ["_c ca", "A write was sent through c to a, the leader."],
    ["cc ca", "c passed a write to a, the leader."],
    ["bc dc ca ca", "2 write requests were sent."],
    ["bc da", "2 write requests were sent."],
  ])("counts a request once however it is passed on: %s", (pairs, words) => {
    const { say, sentence, wait } = calmCluster();
    say("write-request", pairs);
    wait(2);
    expect(sentence()).toBe(words);
  });

  it("leaves a steady load untold, and forgets a write after a minute", () => {
    const { write, sentence, wait } = calmCluster();
    for (let count = 0; count < 10; count += 1) {
      write();
      wait(1);
      sentence();
    }
    expect(sentence()).not.toContain("write");

    wait(3);
    write();
    wait(55);
    expect(sentence()).toContain("passed a write");
    wait(5);
    expect(sentence()).not.toContain("write");
  });

  it("gives way to a new leader", () => {
    const { write, sentence, change, environment } = calmCluster();
    write();
    change("a", "current|follower");
    change("b", "leader");
    environment.pass(300);
    expect(sentence()).not.toContain("write");
  });
});

it("a write is one stop, and so is a burst", () => {
  const { write, wait, stops } = calmCluster();
  const first = write();
  expect(stops()).toEqual([{ type: "request", at: first }]);
  wait(1);
  write();
  expect(stops()).toEqual([]);

  wait(3);
  const next = write();
  write();
  expect(stops()).toEqual([{ type: "request", at: next }]);
});

it("a link finds its request, and no other", () => {
  const { write, wait, session } = calmCluster();
  const first = write();
  wait(3);
  const times = [first, write()];
  const links = times.map(linkClock(session()));
  expect(links.map((time) => findLinkedRequest(session(), time + 20))).toEqual(times);
  expect(findLinkedRequest(session(), links[0]! + 1_500)).toBeUndefined();
  expect(findLinkedRequest(session(), Number.NaN)).toBeUndefined();
});
