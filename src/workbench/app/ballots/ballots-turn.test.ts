/** When the ballot table has the log's place, on an exporter without extensions and on one with logs. */
import { describe, expect, it, vi } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { BallotTableReader } from "#workbench/core/history/tell/election-replay/index.ts";
import { hasBallots } from "./ballots-in-view.ts";
import { createTurnReader } from "./use-ballots.ts";

function watch(count = 3) {
  const page = watchExporter({ states: [] });
  const readTurn = createTurnReader();
  const names = Array.from({ length: count }, (_, at) => String.fromCodePoint(97 + at));
  const nodes = new Map(
    names.map((uuid) => [uuid, { uuid, commonName: uuid, addr: `${uuid}:1`, state: "follower" }]),
  );

  const report = (uuid: string, fields: object): void => {
    const node = { ...nodes.get(uuid)!, ...fields };
    nodes.set(uuid, node);
    page.send("nodechange", { action: "update", node });
  };
  const event = (source: string, target: string, details: string): void =>
    page.send("event", { source, target, details });
  const turn = () => readTurn(page.state(), page.session().playheadTime());

  /** Lets time pass while whoever leads calls the others, and returns the turn of each second. */
  const pass = (seconds: number, eachSecond?: () => void) =>
    Array.from({ length: seconds }, () => {
      eachSecond?.();
      const leader = [...nodes.values()].find(({ state }) => state.includes("leader"));
      for (const uuid of names) {
        if (leader && uuid !== leader.uuid) event(leader.uuid, uuid, "heartbeat");
      }
      page.environment.pass(1_000);
      return turn();
    });

  page.send("state", { nodes: [...nodes.values()] });
  return { ...page, names, report, event, pass };
}

const times = (count: number, turn: string) => Array.from({ length: count }, () => turn);

describe("without extensions", () => {
  function elect(answer: string | undefined, count?: number) {
    const page = watch(count);
    page.report("a", { state: "current|leader" });
    page.pass(70);
    page.report("a", { state: "inactive" });
    page.pass(1);
    page.report("b", { state: "candidate" });
    page.event("b", "c", "request-vote");
    if (answer) page.event("c", "b", answer);
    return page;
  }

  it.each(["vote-granted", "vote"])("comes with a %s, and stays a minute after the win", (word) => {
    const { pass, report } = elect(word);
    expect(pass(1)).toEqual(["ballots"]);
    report("b", { state: "leader" });
    expect(pass(61)).toEqual([...times(59, "ballots"), "log", "log"]);
  });

  it("never comes if the source shows no votes", () => {
    const { pass, report, state } = elect(undefined);
    const during = pass(1);
    report("b", { state: "leader" });
    expect([...during, ...pass(3)]).toEqual(times(4, "log"));
    expect(hasBallots(state())).toBe(false);
  });

  it.each([
    [9, "ballots"],
    [10, "log"],
  ])("has room for nine members: with %i it is the turn of the %s", (count, turn) => {
    expect(elect("vote-granted", count).pass(1)).toEqual([turn]);
  });

  it("is not computed in a calm cluster", () => {
    const { pass, report } = elect("vote-granted");
    report("b", { state: "leader" });
    pass(61);
    const read = vi.spyOn(BallotTableReader.prototype, "read");
    pass(10);
    expect(read).not.toHaveBeenCalled();
    read.mockRestore();
  });
});

describe("with logs", () => {
  const raft = (term: number, index: number, lastLogTerm: number, votedFor: string) => ({
    raft: { term, votedFor, lastLogIndex: index, lastLogTerm, commitIndex: index },
  });

  function elect() {
    const page = watch();
    for (const uuid of page.names) page.report(uuid, raft(1, 1, 1, "a"));
    page.report("a", { state: "leader" });
    page.pass(70);
    page.report("a", { state: "inactive" });
    page.report("b", { state: "candidate", ...raft(2, 1, 1, "b") });
    page.report("c", raft(2, 1, 1, "b"));
    page.pass(1);
    page.report("b", { state: "leader" });

    let index = 1;
    const write = (): void => {
      index += 1;
      for (const uuid of ["b", "c"]) page.report(uuid, raft(2, index, 2, "b"));
    };
    return { ...page, write };
  }

  it("stays for 8 s after the win, however many writes come", () => {
    const { pass, write } = elect();
    expect(pass(10, write)).toEqual([...times(7, "ballots"), ...times(3, "log")]);
  });

  it("stays until the winner's term has an entry", () => {
    const { pass, write } = elect();
    expect(pass(20)).toEqual(times(20, "ballots"));
    expect(pass(1, write)).toEqual(["log"]);
  });

  it("leaves the log to a leader that works, while another member stands", () => {
    const { pass, write, report } = elect();
    pass(10, write);
    report("a", { state: "candidate", ...raft(3, 1, 1, "a") });
    expect(pass(5, write)).toEqual(times(5, "log"));
  });
});
