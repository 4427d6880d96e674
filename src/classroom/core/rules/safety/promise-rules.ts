/**
 * Checks that a node keeps the entries that it has sent or acknowledged, until a leader overwrites
 * them. That needs every message, so it is checked only if RPCs have numbers.
 */
import type { Conventions } from "../../conventions/index.ts";
import { LEADER_KINDS } from "../../printed/index.ts";
import { type LogPosition, isBehind } from "#viewer/core/protocol/index.ts";
import type { OnViolation } from "#workbench/core/history/detect/violation.ts";
import { type Rpc, type Sent, isLost } from "../evidence/rpcs.ts";
import { isOtherInstance } from "./message-rules.ts";
import type { TermRecords } from "./term-record.ts";
import { logPositionText } from "./vote-rules.ts";

/** An entry that a node is known to have in its log. */
interface Held extends LogPosition {
  /** No leader of this term or an earlier one may overwrite the entry. */
  inTerm: number;
  readonly proof: readonly Sent[];
  /** The message in `proof` that the node sent itself. */
  readonly shown: Sent;
  /**
   * The node sent the entry itself, or its leader went on after it. A reply alone is not enough,
   * because some programs reply "success" and refuse in another field.
   */
  isCertain: boolean;
}

export class PromiseRules {
  readonly #report: OnViolation;
  readonly #conventions: Conventions;
  readonly #terms: TermRecords;
  readonly #held = new Map<string, Held>();
  /** The newest term in which a leader has sent something to each node. */
  readonly #ledIn = new Map<string, number>();
  /** A heartbeat has been accepted. Some programs refuse them all, which then proves nothing. */
  #acceptsHeartbeats = false;
  /** The end of the furthest snapshot sent to each node. Many programs refuse entries before it. */
  readonly #snapshots = new Map<string, number>();

  constructor(report: OnViolation, terms: TermRecords, conventions: Conventions) {
    this.#conventions = conventions;
    this.#report = report;
    this.#terms = terms;
  }

  /** Checks a request. `isLate` means that its sender is already in a newer term. */
  onRequest(sent: Sent, isLate: boolean): void {
    const { source, target, details } = sent.message;
    const { term, call, lastLog, entries } = sent.fields;
    if (term === undefined || call === undefined) return;

    if (LEADER_KINDS.has(details)) {
      if (!isLost(sent.message)) this.#onLeaderMessage(target, term, sent);
      if (!isLate) this.#hold(source, entries.at(-1), term, [sent], true);
    } else if (details === "request-vote" && lastLog !== undefined && !isLate) {
      if (lastLog.term >= term) return;
      const held = this.#heldAhead(source, term, lastLog);
      if (held === undefined) {
        this.#hold(source, lastLog, term - 1, [sent], true);
        return;
      }

      this.#held.delete(source);
      const when = isOtherInstance(held.shown, sent) ? "after its restart" : "later";
      const lost = `${when} it asked for votes with a log that ended with ${logPositionText(lastLog)}`;
      this.#reportLost(held, [sent], lost, levelOf(held, sent));
    }
  }

  /**
   * Checks a request with its reply. `isLate` means that the replier is already in a newer term.
   */
  onRpc({ request, reply }: Rpc, isLate: boolean): void {
    const { source: node, target: caller } = reply.message;
    const { term, lastLog, entries, prevLog } = request.fields;
    const { call, isGranted, term: replyTerm = 0 } = reply.fields;
    if (call === undefined || term === undefined || replyTerm > term) return;

    if (request.message.details === "request-vote") {
      const held = lastLog && isGranted === true ? this.#heldAhead(node, term, lastLog) : undefined;
      if (held === undefined || lastLog === undefined) return;

      const sentence = (name: (uuid: string) => string): string => {
        const when = isOtherInstance(held.shown, reply) ? " before its restart" : "";
        const own = `its own had ${logPositionText(held)}${when}`;
        const voted = `${name(node)} voted for ${name(caller)} in term ${term}`;
        return `${voted}, whose log ended with ${logPositionText(lastLog)}: ${own}.`;
      };

      const proof = [...held.proof, request, reply];
      this.#report("stale-vote", [node, caller], proof, sentence, levelOf(held, reply));
    } else if (isGranted === true) {
      // Only accepted entries count: many programs accept a heartbeat without checking their log.
      if (entries.length > 1) {
        this.#hold(node, entries.at(-1), term, [request, reply], false);
      } else {
        this.#acceptsHeartbeats = true;
      }
    } else if (isGranted === false && prevLog !== undefined && replyTerm === term && !isLate) {
      const held = this.#held.get(node);
      const isSame = held?.index === prevLog.index && held.term === prevLog.term;
      if (!isSame || held.inTerm !== term || held.shown.at >= request.at) return;
      if (entries.length < 2 && !this.#acceptsHeartbeats) return;
      if (held.index < (this.#snapshots.get(node) ?? 0)) return;
      const when = isOtherInstance(held.shown, reply) ? "after its restart" : "later";
      this.#reportLost(held, [request, reply], `${when} it refused what follows it`, "noted");
    }
  }

  #onLeaderMessage(node: string, term: number, sent: Sent): void {
    this.#ledIn.set(node, Math.max(term, this.#ledIn.get(node) ?? 0));
    if (sent.message.details === "install-snapshot") {
      const end = sent.fields.snapshot?.index ?? Infinity;
      this.#snapshots.set(node, Math.max(end, this.#snapshots.get(node) ?? 0));
    }

    const held = this.#held.get(node);
    if (held === undefined || term < held.inTerm) return;

    const { prevLog } = sent.fields;
    if (term === held.inTerm) {
      held.isCertain ||= prevLog !== undefined && prevLog.index >= held.index;
      return;
    }

    const { leaderLog, requests } = this.#terms.of(term);
    const start = requests.get(sent.message.source);

    const isInLeader =
      leaderLog.termAt(held.index) === held.term ||
      (this.#conventions.areVotesMeasured &&
        start?.term === held.term &&
        start.index >= held.index);
    if (isInLeader) {
      held.inTerm = term;
    } else {
      this.#held.delete(node);
    }
  }

  #hold(
    node: string,
    entry: LogPosition | undefined,
    inTerm: number,
    proof: readonly Sent[],
    isCertain: boolean,
  ): void {
    const known = this.#held.get(node);
    const shown = proof.at(-1);
    if (entry === undefined || entry.index === 0 || shown === undefined) return;
    if (inTerm < (this.#ledIn.get(node) ?? 0) || entry.term > inTerm) return;
    if (known !== undefined && !isBehind(known, entry)) return;
    if (shown.message.details === "request-vote" && !this.#conventions.areVotesMeasured) return;
    this.#held.set(node, { ...entry, inTerm, proof, shown, isCertain });
  }

  /** Returns the entry that the node held before `term`, if the candidate's `log` is behind it. */
  #heldAhead(node: string, term: number, log: LogPosition): Held | undefined {
    const held = this.#held.get(node);
    if (held === undefined || held.inTerm >= term) return undefined;
    const isSameTerm = held.term === log.term;
    const mayCountOtherwise =
      isSameTerm && held.index - log.index === 1 && !this.#conventions.areVotesMeasured;
    return isBehind(log, held) && !mayCountOtherwise ? held : undefined;
  }

  #reportLost(held: Held, proof: readonly Sent[], what: string, level: "noted" | undefined): void {
    const node = held.shown.message.source;
    const sentence = (name: (uuid: string) => string): string =>
      `${name(node)} had ${logPositionText(held)}, and no leader overwrote it, but ${what}.`;
    this.#report("lost-entry", [node], [...held.proof, ...proof], sentence, level);
  }
}

/**
 * Lowers a lost entry to a note if the node may never have stored it. For example, a leader may
 * send an entry and crash before saving it.
 */
function levelOf({ isCertain, shown }: Held, later: Sent): "noted" | undefined {
  const mayBeUnwritten = LEADER_KINDS.has(shown.message.details) && isOtherInstance(shown, later);
  return isCertain && !mayBeUnwritten ? undefined : "noted";
}
