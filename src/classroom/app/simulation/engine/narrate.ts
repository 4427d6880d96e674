/**
 * Turns the simulator's facts into sentences on what happened and why. They use the past tense, so
 * that they stay true as the run goes on.
 */
import { inWords, listOf, plural } from "#viewer/core/base/index.ts";
import {
  NOBODY,
  type NodeId,
  lastIndex,
  lastTerm,
  quorumSize,
  termAt,
  votersOf,
} from "#classroom/core/raft/index.ts";
import {
  type Action,
  type Operation,
  type WorldFact,
  type World,
  hostOf,
  isCut,
  nameOfHost,
} from "#classroom/core/simulation/index.ts";
import type { TimedExplanation } from "../../simulation-view.ts";
import { instantOf } from "../simulation-time.ts";
import { commitWords } from "./commit-words.ts";
import { type NameOf, messageTitle } from "./message-words.ts";
import { requestWords } from "./request-words.ts";
import { settingWords } from "./setting-words.ts";
import { uuidOf } from "./simulation-state.ts";
import { splitVoteWords } from "./split-vote.ts";

type Narration = Omit<TimedExplanation, "at" | "uuid">;
type Step = Extract<WorldFact, { type: "stepped" }>;

export function narrate(fact: WorldFact, world: World): readonly TimedExplanation[] {
  const name: NameOf = (id) => nameOfHost(world, id);
  let all: readonly (Narration | undefined)[] = [];
  if (fact.type === "stepped") {
    const changes = [roleChange(fact, name), logChange(fact, name, world)];
    // A leader that is removed commits its removal first, and steps down because of that.
    all = [...(ledThisTerm(fact) ? changes.toReversed() : changes), answer(fact, name)];
    all = [...all, ...snapshotsSent(fact, name), memberChange(fact, name), keptTail(fact, name)];
  } else if (fact.type === "status") {
    all = [statusChange(fact, world)];
  } else if (fact.type === "acted" && fact.refusal === undefined) {
    all = [
      acted(fact.action, name),
      linkChange(fact.action, name, world),
      delayed(fact.action, name, world),
    ];
  } else if (fact.type === "lost" && fact.reason === "dropped") {
    const { message } = fact.packet;
    all = [plainAction(`${messageTitle(message, name)} was dropped`, "drop")];
  } else if (fact.type === "returned") {
    all = [answeredRead(fact.operation, name, world)];
  } else if (fact.type === "request") {
    all = [requestWords(fact, name(fact.node), world.setup)];
  } else if (fact.type === "applied") {
    all = [rebuilt(fact, world)];
  }

  all = [...all, splitVoteWords(fact, world)];
  const subject = fact.type === "acted" ? fact.action : fact;
  const aim = "node" in subject ? uuidOf(subject.node) : "";
  const uuid = "host" in fact ? uuidOf(fact.host) : aim;

  return all.flatMap((told) => (told ? [{ ...told, at: instantOf(fact.at), uuid }] : []));
}

function action(text: string, mark: string, why?: string): Narration {
  return { kind: "action", text, mark, why };
}

function plainAction(text: string, mark: string): Narration {
  return { ...action(text, mark), standsAlone: true };
}

/** Describes an answered read of an automatic client. `requestWords` describes the user's reads. */
function answeredRead(
  operation: Operation,
  name: NameOf,
  { clients }: World,
): Narration | undefined {
  const { kind, node, key, result = "nothing" } = operation;
  const isByHand = clients.some(({ id, isOneOff }) => isOneOff && id === operation.client);
  if (kind !== "read" || isByHand) return undefined;
  return { kind: "committed", text: `${name(node)} answered a read`, why: `${key} was ${result}` };
}

/** Describes a restarted server that has rebuilt its values by applying its log from entry 1. */
function rebuilt(
  fact: Extract<WorldFact, { type: "applied" }>,
  world: World,
): Narration | undefined {
  const host = hostOf(world, fact.host);
  if (host === undefined || host.starts === 1 || fact.entries[0]?.index !== 1) return undefined;
  if (host.machine.values.length === 0) return undefined;
  const why = `it applied ${entries(1, host.machine.applied)} of its log`;
  return { kind: "rebuilt", text: `${host.name} rebuilt its values`, why };
}

function linkChange(done: Action, name: NameOf, { network }: World): Narration | undefined {
  if (done.type !== "cut" && done.type !== "cut-link" && done.type !== "heal-link") {
    return undefined;
  }

  const from = name(done.from);
  const to = name(done.to);
  const isHealed = done.type === "heal-link";
  const isBoth = isHealed ? done.both : done.type === "cut-link";
  const link = isBoth ? `between ${from} and ${to}` : `from ${from} to ${to}`;
  const text = `The link ${link} was ${isHealed ? "mended" : "cut"}`;
  const mark = `${isHealed ? "mend" : "cut"} ${from}${isBoth ? "–" : "→"}${to}`;
  const isBackCut = isCut(network, done.to, done.from);
  if (isHealed && isCut(network, done.from, done.to)) {
    return plainAction(`${text}, but another cut still separated them`, mark);
  }

  if (isHealed !== isBackCut) return plainAction(text, mark);
  return plainAction(`${text}, but not the one from ${to} to ${from}`, mark);
}

function delayed(done: Action, name: NameOf, { network }: World): Narration | undefined {
  if (done.type !== "delay-message") return undefined;
  const packet = network.inFlight.find(({ id }) => id === done.id);
  if (packet === undefined) return undefined;
  const title = messageTitle(packet.message, name);
  return plainAction(`${title} was delayed by ${done.by / 1_000} ms`, "delay");
}

function statusChange(
  { cause, host }: Extract<WorldFact, { type: "status" }>,
  world: World,
): Narration {
  const name = nameOfHost(world, host);
  const stopped = (text: string, mark: string): Narration => ({ kind: "stopped", text, mark });
  if (cause === "restart") {
    const why = "it began as a follower, and had to rebuild its values from its disk";
    return action(`${name} restarted`, `restart ${name}`, why);
  }

  if (cause === "pause") return action(`${name} was frozen`, `freeze ${name}`);
  if (cause === "resume") return action(`${name} was thawed`, `thaw ${name}`);
  if (cause === "join") return action(`${name} started with an empty log`, `add ${name}`);
  if (cause === "removal") return stopped(`${name} left the cluster`, `remove ${name}`);

  return { ...stopped(`${name} crashed`, `crash ${name}`), why: unsavedWords(world, host) };
}

/** Names the entries that a crashed server had only in its memory. */
function unsavedWords(world: World, id: NodeId): string | undefined {
  const host = hostOf(world, id);
  if (host === undefined) return undefined;
  const { log } = host.raft;
  const first = log.entries.find(({ index, term }) => termAt(host.disk, index) !== term);
  return first && `it lost ${entries(first.index, lastIndex(log))}, which had not reached its disk`;
}

function ledThisTerm({ before, output }: Step): boolean {
  return before.role === "leader" && before.term === output.node.term;
}

/** Describes an action. Returns undefined for one that is described elsewhere, such as a crash. */
function acted(done: Action, name: NameOf): Narration | undefined {
  const who = "node" in done ? name(done.node) : "";
  const setting = settingWords(done, who);
  if (setting !== undefined) return plainAction(setting, "");
  if (done.type === "isolate") return action(`${who} was cut off`, `cut off ${who}`);
  if (done.type === "reconnect") return action(`${who} was reconnected`, `reconnect ${who}`);
  if (done.type === "partition") return action("The network was cut", "cut");
  if (done.type === "heal") return action("The network was healed", "heal");

  if (done.type === "hold-timers") {
    return done.on
      ? action(
          "The election timers were held",
          "hold timers",
          "none runs out until you time a server out",
        )
      : action("The election timers were released", "release timers");
  }

  if (done.type === "election-timeout") {
    const shortest = done.timeout / 1_000;
    return plainAction(
      `Election timeouts were set to between ${shortest} and ${2 * shortest} ms`,
      "set timeout",
    );
  }

  if (done.type === "wipe-disk") return action(`${who} lost its disk`, `wipe ${who}`);
  if (done.type !== "compact") return undefined;

  return action(
    `${who} compacted its log`,
    `compact ${who}`,
    "a snapshot replaced applied entries",
  );
}

function roleChange(step: Step, name: NameOf): Narration | undefined {
  const { before, input, output } = step;
  const { node } = output;
  if (before.role === node.role && before.term === node.term) return undefined;

  const { term } = node;
  const who = name(node.id);
  if (node.role === "leader" && before.role === "leader") {
    return {
      kind: "election-won",
      text: `${who} went on leading in term ${term}`,
      why: "nobody had elected it for that term",
      term,
    };
  }

  if (node.role === "leader") {
    const votes = before.votes.filter(({ granted }) => granted).map((vote) => vote.node);
    const how =
      node.options.broken.length > 0 ? "it counted enough votes" : "a majority voted for it";
    const why = `${how}${votersAmong(step, [node.id, ...votes], name)}`;
    return { kind: "election-won", text: `${who} won term ${term}`, why, term };
  }

  if (before.role === "leader") {
    const own = input.type === "tick" ? "it had not heard from a majority" : "it was removed";
    const why = term > before.term ? `it heard of term ${term}` : own;
    return { kind: "stepped-down", text: `${who} stepped down`, why };
  }

  if (node.role === "follower") {
    if (before.role === "follower") return undefined;
    const lost = term > before.term ? `it heard of term ${term}` : "a majority had refused";
    const why = node.leader === NOBODY ? lost : `${name(node.leader)} had won term ${term}`;
    return { kind: "election-lost", text: `${who} gave up its election`, why };
  }

  const text =
    node.role === "candidate"
      ? `${who} started an election for term ${term}`
      : `${who} asked whether it could win term ${term + 1}`;
  if (input.type === "campaign") return action(text, `time out ${who}`, "it was made to time out");

  const asked = before.role === "pre-candidate" ? "a majority agreed" : "the leader asked it to";
  const why = input.type === "message" ? asked : "its election timer ran out";
  return { kind: "election-started", text, why };
}

function logChange(step: Step, name: NameOf, { clients }: World): Narration | undefined {
  const { before, input, output } = step;
  const { node } = output;
  const who = name(node.id);
  if (input.type === "propose") {
    const isByHand = clients.some(({ isOneOff, pending }) => isOneOff && pending?.node === node.id);
    return isByHand ? written(step, name) : undefined;
  }

  if (node.commitIndex > before.commitIndex && (node.role === "leader" || ledThisTerm(step))) {
    const { text, why } = commitWords(step, who);
    return { kind: "committed", text, why };
  }

  if (input.type !== "message" || before.log === node.log) return undefined;
  const { message } = input;
  if (output.restore !== undefined) {
    const text = `${who} installed a snapshot up to entry ${output.restore.index}`;
    return { kind: "replaced", text, why: `${name(message.from)} had compacted those entries` };
  }

  const first = (message.type === "append-entries" ? message.entries : []).find(
    ({ index, term }) =>
      (termAt(before.log, index) ?? term) !== term && termAt(node.log, index) === term,
  );
  if (first === undefined) return undefined;

  const why = `the leader, ${name(message.from)}, had a different entry ${first.index}`;
  return {
    kind: "replaced",
    text: `${who} lost ${entries(first.index, lastIndex(before.log))}`,
    why,
  };
}

/** Describes a follower that accepted an outdated AppendEntries, and kept its own later entries. */
function keptTail(
  { input, output: { node, messages } }: Step,
  name: NameOf,
): Narration | undefined {
  if (input.type !== "message" || input.message.type !== "append-entries") return undefined;
  const end = input.message.entries.at(-1)?.index ?? Infinity;
  const isAccepted = messages.some((reply) => "success" in reply && reply.success);
  if (!isAccepted || end >= lastIndex(node.log)) return undefined;
  return {
    kind: "kept",
    text: `${name(node.id)} kept ${entries(end + 1, lastIndex(node.log))}`,
    why: `an AppendEntries ended at entry ${end}, but only a conflict removes entries`,
  };
}

function written(
  { before, output: { node, messages } }: Step,
  name: NameOf,
): Narration | undefined {
  const who = name(node.id);
  const index = lastIndex(node.log);
  if (node.log !== before.log) {
    return { kind: "added", text: `${who} added entry ${index}`, mark: "write", index };
  }
  const [sent] = messages;
  if (sent === undefined) return undefined;
  return action(`${who} passed a write on to ${name(sent.to)}`, "", "only a leader adds entries");
}

/** Why a server refused a vote or entries. */
function answer({ input, output: { node, messages } }: Step, name: NameOf): Narration | undefined {
  const reply = messages[0];
  if (input.type !== "message" || reply === undefined) return undefined;

  const { message: asked } = input;
  const who = name(node.id);
  const whom = name(asked.from);
  const old = asked.term < node.term ? `it was in term ${node.term} already` : undefined;
  if ("success" in reply && !reply.success) {
    const from = "prevLogTerm" in asked ? ` from term ${asked.prevLogTerm}` : "";
    const why = old ?? `it had no entry ${reply.index}${from}`;
    const sent = "snapshot" in asked ? "a snapshot" : "entries";
    const what = asked.type === "heartbeat" ? "a heartbeat" : sent;
    return { kind: "refused", text: `${who} rejected ${what} from ${whom}`, why };
  }

  if (!("lastLogTerm" in asked && "granted" in reply) || reply.granted) return undefined;
  const ahead = lastTerm(node.log) - asked.lastLogTerm || lastIndex(node.log) - asked.lastLogIndex;
  const hasVoted = asked.term === node.term && node.vote !== NOBODY && node.vote !== asked.from;
  const vote = node.vote === node.id ? "itself" : name(node.vote);
  const other = hasVoted ? `it had voted for ${vote}` : "it still followed a leader";

  const newer =
    lastTerm(node.log) > asked.lastLogTerm
      ? "its own log ended in a later term"
      : "its own log ended in the same term, and was longer";

  const why = old ?? (ahead > 0 ? newer : other);
  return { kind: "refused", text: `${who} refused to vote for ${whom}`, why };
}

function snapshotsSent({ output: { node, messages } }: Step, name: NameOf): readonly Narration[] {
  const why = "it had compacted the entries that were missing there";
  return messages
    .filter(({ type }) => type === "install-snapshot")
    .map(({ to }) => ({ kind: "sent", text: `${name(node.id)} sent ${name(to)} a snapshot`, why }));
}

function memberChange({ before, output: { node } }: Step, name: NameOf): Narration | undefined {
  if (node.role !== "leader" || before.membership === node.membership) return undefined;
  const { voters, outgoing } = node.membership;
  const majority = `${inWords(quorumSize(voters.length))} of ${inWords(voters.length)}`;
  const why =
    outgoing.length > 0
      ? "decisions then took a majority of the old and of the new voters"
      : `a majority then took ${majority} ${plural(voters.length, "voter")}`;
  return { kind: "members", text: `${name(node.id)} changed the members`, why };
}

/**
 * Lists the voters among `known` and the sender of the deciding message, as " (S1 and S2)". Returns
 * "" for more than five.
 */
function votersAmong({ before, input, output }: Step, known: readonly NodeId[], name: NameOf) {
  const all = new Set([...known, input.type === "message" ? input.message.from : before.id]);
  const voters = new Set([before, output.node].flatMap((node) => votersOf(node.membership)));
  const names = [...voters].filter((voter) => all.has(voter)).map(name);
  return names.length > 5 ? "" : ` (${listOf(names)})`;
}

function entries(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
}
