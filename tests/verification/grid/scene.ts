/** A *scene* is the part of a story that one viewer is sent, with the truth about it. */
import { type Habits, hasElection, losesLeader, nameOf } from "./habits.ts";
import { Script } from "./script.ts";
import { type Frame, type Listed, type Sent, wireOf } from "./wire.ts";

type SentWithList = Sent & { readonly listed: Listed };

/** Times are milliseconds after the viewer came. */
export interface Scene {
  readonly name: string;
  readonly habits: Habits;
  readonly frames: readonly Frame[];
  /** For each frame: its meaning, and each member's role as listed after it. */
  readonly sent: readonly SentWithList[];
  readonly faultAt: number;
  readonly wonAt: number;
  readonly wokeAt: number;
  /** Nothing has changed for at least 12 s and 12 heartbeats. */
  readonly endAt: number;
  readonly leader: string | undefined;
  readonly dead: readonly string[];
}

export function buildScene(habits: Habits, seed: number): Scene {
  const { story, current } = habits;
  const script = new Script(habits, seed);
  const { cameAt } = script;
  const sent = sentToViewer(script, habits);

  return {
    name: nameOf(habits),
    habits,
    sent,
    frames: sent.map((each) => ({ at: each.at, text: wireOf(each, each.listed, current) })),
    faultAt: story === "nothing happens" ? Infinity : script.faultAt - cameAt,
    wonAt: script.wonAt - cameAt,
    wokeAt: script.wokeAt - cameAt,
    endAt: script.endAt - cameAt,
    leader: lastLeaderOf(habits),
    dead: story === "leader freezes" ? [] : script.stopped,
  };
}

/** The viewer is greeted with the list as it stands, and gets no report that changes nothing. */
function sentToViewer(script: Script, { noise }: Habits): readonly SentWithList[] {
  const { members, follower, cameAt, endAt } = script;
  const all: readonly Sent[] = [...script.sent, { at: cameAt, kind: "list" }];
  const sent: SentWithList[] = [];
  let listed: Listed = Object.fromEntries(
    members.map((each) => [each, each === "n0" ? "leader" : follower]),
  );

  for (const each of all.filter(({ at }) => at <= endAt).toSorted((a, b) => a.at - b.at)) {
    if (each.kind === "role") {
      if (listed[each.member] === each.role) continue;
      listed = withRole(listed, each.member, each.role);
    }
    const isSkipped =
      noise === "skips inactive" && "target" in each && listed[each.target] === "inactive";
    if (each.at >= cameAt && !isSkipped) sent.push({ ...each, at: each.at - cameAt, listed });
  }

  return sent;
}

function withRole(listed: Listed, member: string, role: string): Listed {
  return { ...listed, [member]: role };
}

function lastLeaderOf(habits: Habits): string | undefined {
  return hasElection(habits) ? "n1" : losesLeader(habits) ? undefined : "n0";
}
