/**
 * Chooses what to check next about a member that does not answer. `unreachable.ts` has the words of
 * that problem, and explains the values of `detail`.
 */
import { displayText } from "#viewer/core/base/index.ts";
import type { NextStep } from "#viewer/core/protocol/index.ts";
import {
  lookUp,
  memberList,
  processList,
  status,
  statusOfOthers,
  step,
  tryPort,
} from "../commands.ts";
import type { Case, Setup } from "../finding.ts";

/** A member that has been silent for this long, two hours, may be gone for good. */
export const GONE_MS = 2 * 3_600_000;

const LOOPBACK = /^(?:127\.[\d.]+|localhost|\[::1\]):\d+$/;
const ROUTABLE = /^(?!127\.)[\d.]+:\d+$/;
/** The details that point to the server's process, and not to the network. */
const NOT_RUNNING = new Set<string | undefined>([
  "refused",
  "stopped",
  "shutdown",
  "down",
  "frozen",
]);
const READ_JOURNAL = "journalctl -u UNIT -n 100";

/** Tries the rules from the most specific to the most general. */
export function chooseUnreachableStep(found: Case): NextStep {
  const { who, detail, address, forMs = 0, setup } = found;
  const indirect = indirectStep(found);
  if (indirect !== undefined) return indirect;

  if (isListedAtLoopback(found)) {
    return step(
      `The member list has ${who} at a loopback address, which leads every server to its own ` +
        `machine. See which address each server advertises.`,
      memberList(found),
    );
  }

  if (forMs >= GONE_MS) {
    return step(
      `See if ${who} still exists, and if it is on the member list. One that is gone for good ` +
        `counts as a failed voter until it is taken off.`,
      memberList(found),
    );
  }

  if (NOT_RUNNING.has(detail)) return processStep(found);
  if (detail === "turned away" && setup.program === "vault") {
    return step(`On ${who}, see if it is sealed, or has not finished joining.`, status(found));
  }

  // The remaining steps begin at a member that has lost it.
  const informant = found.others?.[0];
  const from = informant === undefined ? "another member" : setup.nameOf(informant);
  if (detail === "higher term") {
    return step(
      `Look at the network between ${from} and ${who}, and at the load of both.`,
      status(found),
    );
  }

  if (wasLeaderLostWithoutTrace(found)) {
    return step(
      `On ${who}, see if the server stopped, and why. If it ran on, try its peer port from ${from}.`,
      READ_JOURNAL,
    );
  }

  if (detail === "unknown host") {
    return step(`On ${from}, see if the name resolves.`, lookUp(address));
  }

  return peerPortStep(found, from);
}

/** The member of a side to test a link with. A test of one that is down would fail without a cut. */
function chooseMemberToTest(side: readonly string[], { isOut, runs }: Setup): string | undefined {
  const notDown = side.filter((uuid) => isOut?.(uuid) !== true && runs?.(uuid) !== "no");
  return notDown.find((uuid) => runs?.(uuid) === "yes") ?? notDown[0] ?? side[0];
}

/** The next step for a member that doesn't answer the leader. */
function silenceStep(found: Case): NextStep {
  const { who, them, members, formerAddress, settings, setup, tense } = found;
  if (setup.knowsCuts) {
    return step(`See if the disk of ${who} is slow, or its machine is overloaded.`);
  }

  const name = setup.nameOf(members[0] ?? "");
  const command = tryPort(settings.peerAddress);
  if (formerAddress === undefined) {
    const look = found.isUnreached ? "Look" : "See that it runs, and look";
    return step(`From ${them}, try the peer port of ${name}. ${look} for a firewall.`, command);
  }

  const moved = `${name} ${tense("has", "had")} changed its address`;
  const calls = `${them} ${tense("is", "was")} probably calling the old one`;

  return step(
    `${moved}, and ${calls}, ${displayText(formerAddress, 100)}. ` +
      `Otherwise try the new one from ${them}, and look for a firewall.`,
    command,
  );
}

/** The next step if no single connection is known to fail. Returns undefined otherwise. */
function indirectStep(found: Case): NextStep | undefined {
  const { who, detail, sides, setup } = found;
  const near = chooseMemberToTest(sides?.[0] ?? [], setup);
  const far = chooseMemberToTest(sides?.at(-1) ?? [], setup);

  const tryPeer = (from: string, to: string, more = ""): NextStep =>
    step(
      `From ${from}, try the peer port of ${setup.nameOf(to)}.${more}`,
      tryPort(setup.settingsOf(to).peerAddress),
    );
  if (near !== undefined && far !== undefined) {
    return tryPeer(
      setup.nameOf(near),
      far,
      " Look for a firewall or a broken route between the sides.",
    );
  }

  if (found.isBooting) return step(`On ${who}, see if the server has started.`, status(found));
  if (found.times !== undefined) {
    return step(
      `Look for packet loss or firewall changes on the peer port of ${who} at those times.`,
      tryPort(found.settings.peerAddress),
    );
  }

  if (detail === "cut off" && found.others?.[0]) return tryPeer(who, found.others[0]);
  if (detail === "no replies") return silenceStep(found);

  if (detail === "everybody") {
    return step(
      `Look at ${who} first: its network, its load, a paused VM. The others may have a new ` +
        `leader, so ask one of them.`,
      statusOfOthers(found),
    );
  }

  if (detail === "all" || detail === "unanswered") {
    return step(
      "Ask the members for their state from another machine.",
      status({ ...found, setup: { ...found.setup, leaders: found.members, isOut: () => false } }),
    );
  }

  if (detail !== "no reports" && detail !== "no messages") return undefined;
  return step(
    `On ${who}, see if the server responds, and can reach the others.`,
    processList(found),
  );
}

/**
 * Whether the member is dialled at a loopback address, such as 127.0.0.1:2380, by one that has a
 * routable address, such as 10.0.0.2:2380. In a cluster on one machine, both would be on loopback.
 */
function isListedAtLoopback({ address, others: [informant] = [], setup }: Case): boolean {
  const own = informant === undefined ? undefined : setup.settingsOf(informant).peerAddress;
  return LOOPBACK.test(address ?? "") && ROUTABLE.test(own ?? "");
}

/** The next step for a server that seems not to run: see if it does, or later, why it stopped. */
function processStep(found: Case): NextStep {
  const { who, detail, until } = found;
  if (until === undefined) {
    return step(`On ${who}, see if the server is running.${portText(found)}`, processList(found));
  }

  const check =
    detail === "shutdown"
      ? `If nobody meant to stop ${who}, see there what did.`
      : `On ${who}, see why the server stopped.`;
  return step(check, READ_JOURNAL);
}

/**
 * A sentence for a member that listens on another port than the others dial. It only mentions the
 * difference, which is harmless if ports are mapped.
 */
function portText({ address, settings, links = [], detail }: Case): string {
  const [dialled, own] = [address, settings.listenAddress].map((each) => each?.split(":").at(-1));
  const isRefused = detail !== "shutdown" && links.some(({ fault }) => fault === "refused");
  if (!isRefused || dialled === undefined || own === undefined || own === dialled) return "";
  return displayText(` It was set to listen on port ${own}, but the others dial ${dialled}.`, 200);
}

/** Whether a leader was away for a while, and nothing shows if it had stopped or was cut off. */
function wasLeaderLostWithoutTrace({ detail, wasLeader, until, links, evidence }: Case): boolean {
  const isUnexplained = detail === undefined || detail === "reported" || detail === "listed";
  const hasTrace = Boolean(links?.length) || evidence.length > 0;
  return wasLeader === true && until !== undefined && isUnexplained && !hasTrace;
}

/** The most general step: try the member's peer port from the member named `from`. */
function peerPortStep(found: Case, from: string): NextStep {
  const { who, members, address, settings, setup } = found;
  const first = members.length > 1 ? setup.nameOf(members[0] ?? "") : who;
  return step(
    `From ${from}, try the peer port of ${first}, and see that it still has that address.` +
      firewallText(found),
    tryPort(address ?? settings.peerAddress ?? members[0]),
  );
}

/** A sentence that suggests a firewall if packets seem to be dropped. Empty otherwise. */
function firewallText({ detail }: Case): string {
  if (detail === "disrupts") {
    return " Its own requests arrive, so a firewall may block only the way to it.";
  }
  const isDropped = detail === "no route" || detail === "timed out";
  return isDropped ? " If its host is up, look for a firewall." : "";
}
