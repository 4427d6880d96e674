/** A stall that is too short for a gap proves nothing about the cluster. Punctual frames still do. */
import { describe, expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { StopFinder } from "#workbench/app/clicker/stops.ts";
import { AlarmMonitor } from "#workbench/app/incidents/alarms/alarm-monitor.ts";

function watch(hasTimestamps = false) {
  const watched = watchExporter({ hasTimestamps, reportsReplies: true });
  const { environment, callFollowers } = watched;

  /** Lets time pass, in which these members send four heartbeats a second. */
  const run = (ms: number, ...leaders: readonly string[]): void => {
    for (let gone = 0; gone < ms; gone += 250) {
      environment.pass(250);
      for (const leader of leaders) callFollowers(leader, "heartbeat");
    }
  };

  /** Nothing runs, and then the timers fire before any frame is read. */
  const stall = (ms: number): void => {
    environment.time += ms;
    environment.pass(0);
  };

  run(12_000, "a");
  return { ...watched, run, stall, titles: () => watched.cards().map(({ title }) => title) };
}

describe("a win that is read together with the old leader's last heartbeat", () => {
  function elect() {
    const watched = watch();
    watched.stall(3_000);
    watched.callFollowers("a", "heartbeat");
    watched.change("b", "candidate");
    watched.change("b", "leader");
    watched.run(250, "b");
    return watched;
  }

  it("leaves open who leads, until punctual frames show the old leader to be silent", () => {
    const { seen, run, titles, state } = elect();
    expect(seen().headline).toBe("Leader not confirmed");
    expect(titles()).toEqual(["Leader elected"]);
    expect(state().greyed).toBe(false);

    run(1_500, "b");
    expect(seen().headline).toBe("b leads");
    expect(titles()).toEqual(["Leader changed"]);
  });

  it("shows two leaders with the old one's next heartbeat", () => {
    const { seen, run } = elect();
    run(250, "a");
    run(250, "b");
    expect(seen().headline).toBe("Two leaders: a, b");
  });

  it("is a change of leader if the old one is demoted before it calls again", () => {
    const { change, run, titles } = elect();
    run(250, "b");
    change("a", "follower");
    run(2_000, "b");
    expect(titles()).toEqual(["Leader changed"]);
  });
});

describe("an outage of 2 s that a stall follows", () => {
  function lose() {
    const watched = watch();
    const monitor = new AlarmMonitor(watched.app.store);
    monitor.changeSettings({ patienceMs: 3_000 });
    watched.change("a", "inactive");
    watched.run(2_000);
    watched.change("b", "candidate");
    watched.stall(2_000);

    const alarms = () => {
      monitor.check();
      return monitor.get().active.filter(({ type }) => type === "leaderless");
    };

    return { ...watched, alarms };
  }

  it("is no slow election if the win has waited", () => {
    const { seen, alarms, change, run, titles } = lose();
    expect(alarms()).toEqual([]);
    expect(seen().headline).toBe("No leader");
    expect(titles()).toEqual(["No leader for 2 s or longer"]);

    change("b", "leader");
    run(2_000, "b");
    expect(alarms()).toEqual([]);
    expect(titles()).toEqual(["No leader for 4.0 s or less"]);
  });

  it("gets no length in the list of events", () => {
    const { change, session } = lose();
    change("b", "leader");
    const { eventLog } = session();
    expect(eventLog.noteAt(eventLog.next - 1)).toMatchObject({
      sentence: "b became leader after a went down",
    });
  });

  it("is a slow election if it goes on", () => {
    const { seen, alarms, run, callFollowers } = lose();
    for (let round = 0; round < 3; round += 1) {
      callFollowers("b", "request-vote");
      run(500);
    }

    expect(alarms()).toHaveLength(1);
    expect(seen().headline).toBe("No leader for 5 s");
  });
});

describe.each([false, true])("a write that a stall follows (ts: %s)", (hasTimestamps) => {
  function write() {
    const watched = watch(hasTimestamps);
    const { session, send, run } = watched;

    const report = (name: string, lastLogIndex: number, commitIndex: number): void => {
      const raft = { term: 1, lastLogTerm: 1, lastLogIndex, commitIndex };
      const node = { uuid: `id-${name}`, state: name === "a" ? "leader" : "follower", raft };
      send("nodechange", { action: "update", node });
    };

    for (const name of "abc") report(name, 1, 1);
    run(6_000, "a");
    const finder = new StopFinder(session(), session().liveTime());
    run(250, "a");
    report("a", 2, 1);
    run(1_000, "a");
    watched.stall(4_500);

    const stops = () => finder.take(session(), session().liveTime()).map(({ type }) => type);
    return { ...watched, report, stops };
  }

  it("has not stalled if its commit has waited", () => {
    const { environment, report, stops, run, titles } = write();
    expect(stops()).toEqual([]);

    // These frames are read now, but were sent as the stall began.
    const unixTime = environment.unixTime.bind(environment);
    environment.unixTime = () => unixTime() - 4_400;
    report("a", 2, 1);
    expect(stops()).toEqual([]);
    for (const name of "bca") report(name, 2, 2);
    environment.unixTime = unixTime;

    run(2_000, "a");
    expect(stops()).toEqual(["write"]);
    expect(titles()).toEqual([]);
  });

  it("has stalled if punctual frames still show no commit", () => {
    const { report, stops, run, titles } = write();
    run(2_000, "a");
    report("a", 2, 1);
    run(500, "a");
    expect(stops()).toEqual(["waiting write"]);
    expect(titles()).toEqual([expect.stringMatching(/commit/i)]);
  });
});
