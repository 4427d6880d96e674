/** The guards of the health rule, and what explains a change of leader. */
import { expect, it } from "vitest";
import { RecordingHistory, answerOf, reportOfRecording } from "#diagnosis/core/answer/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Message, type Origin, type RaftFacts, encode } from "#viewer/core/protocol/index.ts";

const OURS = { kind: "pfsd", exporters: [] };
const log = (index: number) => ({
  term: 1,
  commitIndex: index,
  lastLogIndex: index,
  lastLogTerm: 1,
});

/** Three members, of which `a` leads. `slowdown`: how much slower than the source our clock sees it. */
function watch(origin?: Origin, slowdown = 1) {
  const recording = new RecordingHistory();
  let ts = 0;
  const send = (message: Message) =>
    recording.add({ type: "frame", at: instant(ts * slowdown), text: encode({ ...message, ts }) });
  const event = (source: string, target: string, details: string) =>
    send({ type: "event", source, target, details, payload: { term: 1 } });
  const report = (uuid: string, state: string, raft?: RaftFacts) =>
    send({ type: "nodechange", action: "update", node: { uuid, state, ...(raft && { raft }) } });

  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? "leader" : "follower",
    raft: log(1),
  }));

  send({ type: "state", nodes, ...(origin && { origin }) });
  const run = (seconds: number, answering = ["b", "c"], each?: (second: number) => void) => {
    for (let second = 0; second < seconds; second++) {
      ts += 1_000;
      each?.(second);
      for (const uuid of answering) {
        event("a", uuid, "heartbeat");
        event(uuid, "a", "heartbeat-reply");
      }
    }

    const { status, problems, notes } = answerOf(reportOfRecording(recording));
    return { ...status, notes, kinds: problems.map(({ kind }) => kind) };
  };

  return { event, report, run };
}

it.each([OURS, undefined])("gives a member 5 s to answer, with the origin %j", (origin) => {
  const { run } = watch(origin);
  run(3);
  expect(run(4, ["b"]).state).toBe("healthy");
  // Only pfsd's exporter would have shown a heartbeat that arrived.
  const words = origin ? "no heartbeat reaches c" : "c is not answering the leader";
  expect(run(2, ["b"]).sentence).toContain(words);
  expect(run(1).state).toBe("healthy");
});

it("only doubts a member whose replies an exporter may leave out", () => {
  expect(watch().run(30, ["b"])).toMatchObject({ state: "unknown", kinds: [] });
  expect(watch(OURS).run(30, ["b"]).state).toBe("degraded");
});

it("doesn't count idle time as silence where only writes show", () => {
  const { run, event } = watch();
  run(1);
  run(20, []);
  run(3, [], () => ["b", "c"].forEach((uuid) => event("a", uuid, "append-entries")));
  expect(run(1).kinds).toEqual([]);
});

it("finds members that have left the leader's term, even before any reply", () => {
  const { run, report } = watch(OURS);
  const lead = () => report("a", "leader", log(1));
  run(10, [], lead);
  for (const uuid of ["b", "c"]) report(uuid, "candidate", { term: 2 });
  expect(run(3, [], lead).kinds).toEqual([]);
  expect(run(3, [], lead).kinds).toContain("no-majority");
});

it("finds nothing in a slow playback, or after the exporter was frozen", () => {
  expect(watch(OURS, 50).run(30).kinds).toEqual([]);
  const { run } = watch(OURS);
  run(5);
  run(20, []);
  expect(run(3).kinds).toEqual([]);
});

it("counts a member without an exporter as up only while it answers", () => {
  const { run, report } = watch(OURS);
  report("c", "unknown");
  expect(run(3).sentence).toContain("3 of 3 voters up");
  expect(run(6, ["b"]).sentence).toContain("c is not answering the leader");
});

it("judges only indexes that the source keeps up to date", () => {
  const { run, report } = watch();
  report("a", "leader", log(50));
  expect(run(20).state).toBe("healthy");
  report("b", "follower", log(50));
  expect(run(1).sentence).toContain("c is 49 entries behind");
});

it("lets entries of an earlier term wait", () => {
  const { run, report } = watch(OURS);
  report("a", "leader", { ...log(1), lastLogIndex: 2, lastLogTerm: 0 });
  expect(run(20).state).toBe("healthy");
  report("a", "leader", { ...log(1), lastLogIndex: 3 });
  expect(run(7)).toMatchObject({ state: "no-writes", kinds: ["no-commit"] });
});

it.each([
  ["nothing", true],
  ["a crash", false],
  ["a crash that is noticed late", false],
  ["a handover", false],
])("changes of leader that %s explains are churn: %s", (cause, isChurn) => {
  const { run, report, event } = watch();
  for (let term = 2; term < 6; term++) {
    const [old, next] = term % 2 === 0 ? ["a", "b"] : ["b", "a"];
    if (cause === "a handover") event(old, next, "timeout-now");
    report(old, cause === "a crash" ? "inactive" : "follower");
    run(2, []);
    report(next, "leader", { term });
    if (cause.endsWith("late")) report(old, "inactive");
    run(20, []);
    report(old, "follower", { term });
  }

  expect(run(0).kinds.includes("churn")).toBe(isChurn);
});
