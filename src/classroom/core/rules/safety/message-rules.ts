/** Finds impossible terms in a single message, or in a request and its reply. */
import type { Conventions } from "../../conventions/index.ts";
import { LEADER_KINDS } from "../../printed/index.ts";
import type { OnViolation } from "#workbench/core/history/detect/violation.ts";
import type { Rpc, Sent } from "../evidence/rpcs.ts";

/** Describes how a message contradicts itself, if it does. The text continues "S1 sent …". */
export function contradictionIn({ message, fields }: Sent): string | undefined {
  const { term = Infinity, corners: entries, lastLog, snapshot } = fields;
  const named = message.details === "request-vote" ? [lastLog] : [...entries, snapshot];
  const newer = named.findLast((entry) => entry !== undefined && entry.term > term);
  if (newer !== undefined) {
    return `a message of term ${term} that names an entry of term ${newer.term}`;
  }

  const at = entries.findIndex((entry, n) => entry.term < (entries[n - 1]?.term ?? 0));
  const before = entries[at - 1];
  const after = entries[at];
  if (before === undefined || after === undefined) return undefined;

  return `entry ${after.index} of term ${after.term} after one of term ${before.term}`;
}

/** How many replies in a row must have an old term, if no call number ties them to a request. */
const OLD_REPLIES = 3;

export class MessageRules {
  readonly #report: OnViolation;
  readonly #conventions: Conventions;
  /** Each node's first message in its newest term. */
  readonly #newest = new Map<string, Sent>();
  /** Consecutive replies with an older term than their likely requests, by kind and node. */
  readonly #oldReplies = new Map<string, readonly Rpc[]>();
  /** The last RPC that each node has answered. */
  readonly #answered = new Map<string, Rpc>();

  constructor(report: OnViolation, conventions: Conventions) {
    this.#conventions = conventions;
    this.#report = report;
  }

  /** Whether the message's sender has already used a newer term. */
  isLate({ message, fields }: Sent): boolean {
    return (fields.term ?? 0) < (this.#newest.get(message.source)?.fields.term ?? 0);
  }

  /** Checks that a request doesn't contradict itself. */
  onAnyRequest(sent: Sent): void {
    const { source } = sent.message;
    // This counts even for a stopped instance, which runs the same code as a running one.
    const contradiction = contradictionIn(sent);
    if (contradiction === undefined) return;
    this.#report("contradictory-message", [source], [sent], (name) => {
      return `${name(source)} sent ${contradiction}.`;
    });
  }

  /** Checks a running instance's request for a term that the node forgot in a restart. */
  onRequest(sent: Sent): void {
    const { source, details } = sent.message;
    const { term = Infinity } = sent.fields;
    const newest = this.#newest.get(source);
    const isAgain = details === "request-vote" && term <= (newest?.fields.term ?? 0);
    if (isAgain && newest !== undefined && isOtherInstance(newest, sent)) {
      this.#report("forgotten-term", [source], [newest, sent], (name) => {
        const was = `${name(source)} was in term ${newest.fields.term} before its restart`;
        return `${was}, but after it stood for term ${term}.`;
      });
    }

    this.#onTerm(sent);
  }

  onRpc(rpc: Rpc): void {
    const { request, reply } = rpc;
    const { source: node, target: caller } = reply.message;
    const asked = request.fields.term;
    const term = reply.fields.term;
    const isPaired = reply.fields.call !== undefined;
    const newest = this.#newest.get(node);
    this.#onTerm(reply);
    if (asked === undefined) return;

    // If replies carry outdated terms, only the next reply shows whether the node adopted a term.
    const due = this.#conventions.hasLaggingTerms ? this.#answered.get(node) : rpc;
    this.#answered.set(node, rpc);

    if (
      term !== undefined &&
      due?.reply.fields.term !== undefined &&
      (due === rpc || due.reply.at < request.at)
    ) {
      this.#checkReplyTerm(
        due,
        Math.max(term, due.reply.fields.term) < (due.request.fields.term ?? 0),
      );
    }

    if (!isPaired || reply.fields.isGranted !== true) return;
    const knewNewer = newest !== undefined && newest.at < request.at;
    const own = (term ?? 0) > asked ? reply : knewNewer ? newest : undefined;
    if (own === undefined || (own.fields.term ?? 0) <= asked) return;

    const kind = isOtherInstance(own, reply) ? "forgotten-term" : "old-term-accepted";
    const proof = own === reply ? [request, reply] : [own, request, reply];
    const what = LEADER_KINDS.has(request.message.details) ? "leader" : "candidate";

    this.#report(kind, [node], proof, (name) => {
      const when = kind === "forgotten-term" ? " before its restart" : "";
      const accepted = `accepted ${name(caller)} as ${what} of term ${asked}`;
      return `${name(node)} was in term ${own.fields.term}${when}, but ${accepted}.`;
    });
  }

  #checkReplyTerm(rpc: Rpc, isOld: boolean): void {
    const { source: node, details } = rpc.reply.message;
    const key = `${details} ${node}`;
    const rpcs = isOld ? [...(this.#oldReplies.get(key) ?? []), rpc].slice(-OLD_REPLIES) : [];
    this.#oldReplies.set(key, rpcs);
    const [first] = rpcs;
    if (first === undefined) return;

    const { request, reply } = first;
    if (reply.fields.call === undefined && rpcs.length < OLD_REPLIES) return;

    this.#report("old-term-reply", [node], [request, reply], (name) => {
      const asked = `a request of term ${request.fields.term}`;
      return `${name(node)} answered ${asked} with term ${reply.fields.term}.`;
    });
  }

  #onTerm(sent: Sent): void {
    const { source } = sent.message;
    const newest = this.#newest.get(source);
    if ((sent.fields.term ?? 0) > (newest?.fields.term ?? 0)) this.#newest.set(source, sent);
  }
}

/** Whether the sender was restarted between the two messages. */
export function isOtherInstance(before: Sent, after: Sent): boolean {
  const earlier = before.message.payload?.["instance"];
  const later = after.message.payload?.["instance"];
  return earlier != null && later != null && earlier !== later;
}
