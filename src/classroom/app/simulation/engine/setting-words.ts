/**
 * Describes actions with no immediate effect on the picture, so that every button gives feedback.
 */
import { countOf } from "#viewer/core/base/index.ts";
import { type Action, inMilliseconds } from "#classroom/core/simulation/index.ts";

const switched = (what: string, on: boolean): string => `${what} was switched ${on ? "on" : "off"}`;

/** `who` is the name of the server that the action is aimed at. */
export function settingWords(done: Action, who: string): string | undefined {
  const { type } = done;
  if (type === "transfer-leadership") return `The leader was asked to hand the lead to ${who}`;
  if (type === "remove-node") return `The leader was asked to remove ${who}`;
  if (type === "clock-speed") return `${who}’s clock was set to ${done.speed / 1_000}× true speed`;
  if (type === "pre-vote") return switched("PreVote", done.on);
  if (type === "check-quorum") return switched("CheckQuorum", done.on);
  if (type === "autopilot") return switched("The autopilot", done.on);
  if (type === "spread-timers") return "The election timers were set to run out one by one";
  if (type === "align-timers") return "The election timers were set to run out together";
  if (type === "loss") return `The network was set to lose ${done.permille / 10} % of messages`;

  if (type === "latency") {
    const longest = inMilliseconds(done.latency + done.jitter);
    return `The latency was set to between ${inMilliseconds(done.latency)} and ${longest} ms`;
  }

  if (type !== "break-rules") return undefined;
  if (done.faults.length === 0) return "All rules of Raft were switched on";

  return `The servers went on with ${countOf(done.faults.length, "rule")} of Raft switched off`;
}
