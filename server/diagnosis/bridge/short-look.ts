/** Watches a cluster only for as long as it takes to tell whether it is healthy. */
import { displayText, listOf } from "#viewer/core/base/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import type { ProcessClock } from "../../shared/clock.ts";
import { createFactsReporter, stateMessageOf } from "./bridge-messages.ts";
import type { Bridge } from "./bridge.ts";
import { type ClusterFacts, type MemberFacts, isLeader } from "./cluster-facts.ts";
import { answers } from "./problems/symptoms.ts";
import { knownPosition } from "./problems/lag-watch.ts";

interface LookOptions {
  readonly clock: ProcessClock;
  readonly stop: AbortSignal;
  /** Watch for exactly this long, instead of stopping when the answer is clear. */
  readonly forMs?: number | undefined;
  readonly onText: (text: string) => void;
}

/** The shortest time to watch. By then a member that doesn't answer counts as silent. */
const LEAST_MS = 1_000;
/** The time to watch if a problem is proven. By then etcd's members know whom they have lost. */
const TROUBLE_MS = 4_500;
/**
 * The longest time to watch. It takes 5 s to see that NATS has lost a member, or a follower lags.
 */
const MOST_MS = 6_500;

/** Watches briefly, sends the messages that the bridge's exporter would, and closes the bridge. */
export function lookAt(bridge: Bridge, { clock, stop, forMs, onText }: LookOptions): Promise<void> {
  const { origin } = bridge;
  let { facts } = bridge;
  const began = clock.now();
  const reporter = createFactsReporter(facts, origin, true);
  const doubtIn = createDoubtWatch();
  const send = (message: Message): void => onText(encode(message));
  const ongoing = () => reporter.problems().filter(({ until }) => until === undefined);
  let doubt = doubtIn(facts);
  send(stateMessageOf(facts, origin, reporter.problems()));

  return new Promise((resolve) => {
    const end = (): void => {
      cancel();
      stop.removeEventListener("abort", end);
      bridge.close();
      reporter.messagesFor(facts, true).forEach(send);
      if (doubt !== undefined && ongoing().length === 0 && facts.members.some(isLeader)) {
        send(stateMessageOf(facts, { ...origin, doubt }, reporter.problems()));
      }
      resolve();
    };

    const cancel = clock.after(stop.aborted ? 0 : (forMs ?? MOST_MS), end);
    stop.addEventListener("abort", end);

    bridge.watch((now) => {
      facts = now;
      doubt = doubtIn(facts);
      reporter.messagesFor(facts).forEach(send);
      const isProven = ongoing().some(({ confidence }) => confidence === "proven");
      const neededMs = doubt === undefined ? LEAST_MS : isProven ? TROUBLE_MS : MOST_MS;
      if (clock.now() - began >= (forMs ?? neededMs)) end();
    });
  });
}

/**
 * Rule 11: returns a function that says which evidence of health is still missing, as a clause. It
 * gives undefined once every member has been seen to reply to the leader and to keep up.
 */
export function createDoubtWatch(): (facts: ClusterFacts) => string | undefined {
  const firstCounts = new Map<string, number>();
  const caughtUp = new Set<string>();
  let committed: number | undefined;

  const replies = (member: MemberFacts, leader: MemberFacts): boolean => {
    if (!answers(member)) return member.condition === "running";
    if (member.leaderless !== undefined || member.condition !== undefined) return false;
    const counts = replyCounts(leader);
    if (counts === undefined) return member.role === "follower";
    const pair = `${leader.id} ${member.id}`;
    const count = counts(member.id) ?? 0;
    if (!firstCounts.has(pair)) firstCounts.set(pair, count);
    return count !== firstCounts.get(pair);
  };

  const keepsUp = (member: MemberFacts, leader: MemberFacts): boolean => {
    committed ??= leader.commitIndex;
    const wanted = committed ?? 0;
    if ((knownPosition(member, leader, wanted)?.has ?? wanted) >= wanted) caughtUp.add(member.id);
    return caughtUp.has(member.id);
  };

  return ({ members, symptoms = [], unchecked, doubt }) => {
    const leader = members.find(isLeader);
    if (leader === undefined) return "no member is known to lead";

    const others = members.filter((member) => member !== leader);
    const unheard = others.filter((member) => !replies(member, leader));
    const behind = others.filter((member) => !keepsUp(member, leader));
    const why = unheard[0]?.silent === undefined ? "" : ` (${unheard[0].silent})`;
    if (unheard.length > 0) return `no reply to the leader was seen from ${namesOf(unheard)}${why}`;
    if (behind.length > 0) return `${namesOf(behind)} did not catch up with the leader`;

    const [sign] = symptoms.filter(({ holdMs }) => holdMs).flatMap(({ evidence }) => evidence);
    return doubt ?? (sign === undefined ? unchecked : `a member reports ${sign.text}`);
  };
}

/** A number for each member that changes with its replies; undefined if the leader has none. */
function replyCounts(leader: MemberFacts): ((id: string) => number | undefined) | undefined {
  const { contact, traffic } = leader;
  if (contact !== undefined) return (id) => contact.get(id)?.at;
  return traffic && ((id) => traffic.receivedBytes?.get(id));
}

function namesOf(members: readonly MemberFacts[]): string {
  if (members.length > 3) return `${members.length} members`;
  return listOf(members.map(({ name, id }) => displayText(name || id)));
}
