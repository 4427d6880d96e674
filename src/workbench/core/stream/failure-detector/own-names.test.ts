/** Whether followers are found silent, and only then, under many ways of naming messages. */
import { expect, it } from "vitest";
import { assert } from "#viewer/core/base/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { FailureDetector } from "./failure-detector.ts";

const FOLLOWERS = ["beta", "gamma"];

/**
 * Plays scenes of 12 s, and returns what is then said of the followers. In each round of a scene,
 * the leader makes each `call`, or `call > reply`. `M` is the follower's name, `N` counts the
 * rounds, and `S` the scenes. `beta! ` before a call sends it to that follower alone, and `=` before
 * JSON sends it as an object.
 */
function statusAfter(scenes: readonly string[], answeredRounds = Infinity): string {
  const detector = new FailureDetector();
  let now = 0;

  const send = (type: string, data: object) => {
    const [read] = decode(JSON.stringify({ type, data }));
    assert(read?.ok === true, "the frame is valid");
    now += 2;
    detector.read(read.value, now);
  };

  const sendEvent = (source: string, target: string, text: string) => {
    const details: unknown = text.startsWith("=") ? JSON.parse(text.slice(1)) : text;
    send("event", { source, target, details });
  };

  const followers = FOLLOWERS.map((uuid) => ({ uuid, state: "follower" }));
  send("state", { nodes: [{ uuid: "alpha", state: "leader" }, ...followers] });

  for (let round = 0; round < 24 * scenes.length; round += 1) {
    const scene = Math.floor(round / 24);
    now = 500 * round;

    for (const exchange of scenes[scene]?.split("; ") ?? []) {
      for (const member of FOLLOWERS.filter((each) => !/!/.test(exchange) || each === "beta")) {
        const values: Record<string, string> = { M: member, N: `${round}`, S: `${40 + scene}` };
        const text = exchange.replace("beta! ", "");
        const filled = text.replaceAll(/\b[MNS]\b/g, (name) => values[name] ?? name);
        const [call, reply] = filled.split(" > ");
        sendEvent("alpha", member, call ?? "");
        if (reply !== undefined && round < answeredRounds) sendEvent(member, "alpha", reply);
      }
    }
  }

  const kinds = FOLLOWERS.map((uuid) => detector.statusOf(uuid, "alpha").kind);
  return [...new Set(kinds)].join();
}

it.each([
  [["log append > log append-reply", "log idle"]],
  [["log idle", "log append > log append-reply; log idle", "log idle"]],
  [["log append to M > log append-reply from M", "log idle to M"]],
  [["log append N > log append-reply N", "log idle"]],
  [["log idle", "log idle; beta! log append > log append-reply", "log idle"]],
  [["msg-3 > msg-4", "msg-8"]],
  [["msg-3 > msg-3-reply", "msg-8"]],
  [["msg 1 > msg 3; msg 2", "msg 2"]],
  [["phase 2 > phase 2-reply; phase 3", "phase 3"]],
  [["phase-2 > phase-2-reply", "phase-3"]],
  [["ping S > ping S-reply", "ping S > ping S-reply", "ping S > ping S-reply"]],
  [["msg-8", "msg-8; msg-3 > msg-4", "msg-8"]],
  [["sync idle", "sync idle; sync data > sync-reply", "sync idle"]],
  [["sync idle", "sync idle; sync N > sync-reply", "sync idle"]],
  [["sync data > sync-reply", "sync data > sync-reply; sync idle", "sync idle"]],
  [["sync idle", "sync data > sync-reply", "sync idle"]],
  [["heartbeat > heartbeat-reply", "heartbeat > heartbeat-reply busy compacting 3 files"]],
  [["op-N > op-N-reply", "op-N > op-N-reply"]],
  [["sync S > ack S", "sync S > ack S", "sync S > ack S"]],
])("suspects nobody after %j", (scenes) => {
  expect(statusAfter(scenes)).not.toMatch(/unresponsive|uspected/);
});

it.each([
  [["log append > log append-reply", "log append"]],
  [["log append > log append-reply; log idle", "log idle; log append"]],
  [["log idle; log append > log append-reply", "log append; log idle"]],
  [["phase-2 > phase-2-reply; phase-3", "phase-2; phase-3"]],
  [["phase-3; phase-2 > phase-2-reply", "phase-3; phase-2"]],
  [["msg-3 > msg-4; msg-8", "msg-3; msg-8"]],
  [["copy M > copy-reply M", "copy M"]],
  [["copy M > copy M-reply", "copy M"]],
  [["probe to M > probe-reply from M", "probe to M"]],
  [["probe to M > probe-reply", "probe to M"]],
  [["sync delta > sync-reply", "sync full > sync-reply", "sync full"]],
  [["put a > put-reply; put b > put-reply; put c > put-reply", "put c; put b"]],
  [
    [
      '={"op":"put","key":"k-N","to":"M"} > ={"op":"put-reply"}',
      '={"op":"put","key":"k-N","to":"M"}',
    ],
  ],
  [['={"type":"sync","mode":"replicate"} > ack', '={"type":"sync","mode":"probe"}']],
  [["ping M > pong M", "ping M"]],
  [["op-N > op-N-reply", "op-N"]],
  [["op-N > op-reply N", "op-N"]],
  [["op N > done N", "op N"]],
  [["sync S > sync-reply", "sync S"]],
  [["sync index=S > ack index=S", "sync index=S"]],
  [["mkdir /S > mkdir-reply", "mkdir /S"]],
  [['{"type":"sync","index":N} > {"type":"sync-reply"}', '{"type":"sync","index":N}']],
  [["heartbeat > heartbeat-reply", "heartbeat to n3 failed: EOF"]],
])("finds both followers silent after %j", (scenes) => {
  expect(statusAfter(scenes)).toBe("unresponsive");
});

it.each([
  [["sync data > sync-reply", "sync idle"]],
  [["sync data > sync-reply", "sync"]],
  [["ping > ping-reply", "ping (retry N)"]],
  [["probe to M > probe-reply", "probe to M again"]],
  [['={"op":"log","step":"push"} > ={"op":"log-reply"}', '={"op":"log","step":"tick"}']],
  [["copy mode=pipeline > copy-reply", "copy mode=probe"]],
  [["msg 3 > msg 4", "msg 8"]],
  [["append 40 > ack 40", "append 43"]],
  [["app log:2/40 > ack 40", "app log:2/41"]],
  [["append state=replicate > ack", "append state=probe"]],
  [["ping > pong", "ping (attempt N)"]],
  [["ping S > pong S", "ping S"]],
  [["ping S > pong", "ping S"]],
  [["ping S > ping S-reply", "ping S"]],
  [["ping S > pong S", "ping S > pong S", "ping S"]],
])("only doubts the followers after %j, which may be idle or dead", (scenes) => {
  expect(statusAfter(scenes)).toBe("weaklySuspected");
});

it.each(["ping S > pong S", "ping S > pong", "ping S > ping S-reply"])(
  "notices that all replies to %j stop, however soon after its number has grown",
  (scene) => {
    for (let answeredRounds = 24; answeredRounds < 36; answeredRounds += 1) {
      expect(statusAfter([scene, scene], answeredRounds)).toMatch(/unresponsive|uspected/);
    }
  },
);
