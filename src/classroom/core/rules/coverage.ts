/** Which rules the messages allow to be checked, and what a program must add for the others. */
import type { Conventions } from "../conventions/index.ts";
import { LEADER_KINDS, type TestMark, isKnownKind } from "../printed/index.ts";
import { type NodeReport, isReply, requestKindOf } from "#viewer/core/protocol/index.ts";
import type { RuleKind } from "#workbench/core/history/detect/violation.ts";
import type { Sent } from "./evidence/rpcs.ts";
import { whyUnsettled } from "./unsettled.ts";

export interface CheckedRule {
  readonly name: string;
  /** The kinds of finding that the rule can report. */
  readonly kinds: readonly RuleKind[];
  readonly isChecked: boolean;
  /** If the rule was not checked: a sentence on what the program must add. */
  readonly missing?: string;
}

const LEADER_LOGS =
  "Add `prevLogIndex`, `prevLogTerm` and `entries` with their `term` to append-entries.";
/** Each kind of evidence that rules need, with the advice to give if printed lines lack it. */
const NEEDS = {
  leaders: "No leader shows its term. If there was one, report `term` in its messages.",
  requests: "No request for a vote is reported with its `term`.",
  votes: "No reply to a request for a vote is reported with `term` and `voteGranted`.",
  candidateLogs: "Add `lastLogIndex` and `lastLogTerm` to requests for votes.",
  nodeLogs:
    "Give a request and its reply the same `call`, or report each node's `lastLogIndex` and " +
    "`lastLogTerm`.",
  leaderLogs: LEADER_LOGS,
  followerLogs: LEADER_LOGS,
  commits: "Add `leaderCommit` to append-entries, or report each node's `commitIndex`.",
  replies: "No reply to append-entries is reported with `term` and `success`.",
  applied: 'None is reported. Print each as {"node":"S1","applied":3,"command":101}.',
  instances: 'Print {"stop":"S1"} and {"start":"S1"}, and add `instance` to each message.',
} as const;

type Need = keyof typeof NEEDS;

const SENT_LOGS =
  "an `append-entries` with `term`, `prevLogIndex`, `prevLogTerm` and `entries` in its `payload`";
/** Each need in the words of the Export API, which has no fields for commands and restarts. */
const EXPORTED: Partial<Record<Need, string>> = {
  leaders: "a node with `state` and `raft.term`",
  requests: "a `request-vote` with `payload.term`",
  votes: "a `request-vote-reply` with `payload.term` and `payload.granted`",
  candidateLogs: "a `request-vote` with `payload.lastLogIndex` and `payload.lastLogTerm`",
  nodeLogs: "a node with `raft.lastLogIndex` and `raft.lastLogTerm`",
  leaderLogs: SENT_LOGS,
  followerLogs: SENT_LOGS,
  commits: "an `append-entries` with `payload.leaderCommit`",
  replies: "an `append-entries-reply` with `payload.term` and `payload.success`",
};

/** The sentence that asks for the first missing kind of evidence, if any is missing. */
function requestFor(unmet: readonly Need[], isExporter: boolean): string | undefined {
  const [first] = unmet;
  if (first === undefined) return undefined;
  if (!isExporter) return NEEDS[first];
  if (unmet.every((need) => need in EXPORTED)) return `The stream lacks ${EXPORTED[first]}.`;
  return "The Export API has no fields for them.";
}

const GROUPS: readonly (readonly [string, readonly Need[], readonly RuleKind[]])[] = [
  ["one leader in a term", ["leaders"], ["two-leaders", "unelected-leader"]],
  ["one vote in a term", ["requests", "votes"], ["two-votes", "too-few-votes"]],
  ["votes for up-to-date logs", ["requests", "votes", "candidateLogs", "nodeLogs"], ["stale-vote"]],
  [
    "Log Matching",
    ["leaders", "leaderLogs"],
    ["log-mismatch", "relabelled-entry", "contradictory-message"],
  ],
  ["followers' logs", ["leaders", "nodeLogs", "followerLogs"], ["unmade-entry", "lost-entry"]],
  [
    "commits",
    ["leaders", "leaderLogs", "commits"],
    ["missing-entry", "replaced-entry", "old-term-commit", "early-commit", "stuck-commit"],
  ],
  ["applied commands", ["applied"], ["different-commands", "applied-out-of-order"]],
  [
    "terms in replies",
    ["leaders", "replies"],
    ["old-term-reply", "old-term-accepted", "ignored-term"],
  ],
  ["restarts", ["requests", "instances"], ["forgotten-term"]],
  [
    "progress of elections",
    ["requests", "votes"],
    [
      "endless-elections",
      "failed-elections",
      "unused-majority",
      "needless-elections",
      "silent-leader",
    ],
  ],
];
const KINDS_LIMIT = 10;

export class RuleCoverage {
  /** The kinds of message that are not understood. */
  readonly unknownKinds = new Set<string>();
  readonly #shown = new Set<Need>();

  clear(): void {
    this.unknownKinds.clear();
    this.#shown.clear();
  }

  /**
   * Lists each group of rules as checked or not. A group is split in two if an unknown convention
   * blocks only some of its rules.
   */
  rules(conventions: Conventions, isExporter: boolean): readonly CheckedRule[] {
    return GROUPS.flatMap(([name, needs, kinds]): CheckedRule[] => {
      const [why] = kinds.flatMap((kind) => whyUnsettled(kind, conventions) ?? []);
      const settled = kinds.filter((kind) => whyUnsettled(kind, conventions) === undefined);
      const unmet = needs.filter((each) => !this.#shown.has(each));
      const missing = settled.length === 0 ? why : requestFor(unmet, isExporter);
      if (missing !== undefined) return [{ name, kinds, isChecked: false, missing }];
      if (why === undefined) return [{ name, kinds, isChecked: true }];

      const others = kinds.filter((kind) => !settled.includes(kind));
      return [
        { name: `${name} (in part)`, kinds: settled, isChecked: true },
        { name: `${name} (${others.join(", ")})`, kinds: others, isChecked: false, missing: why },
      ];
    });
  }

  onReport({ state, raft = {} }: NodeReport, isDirect: boolean): void {
    if ((raft.term ?? 0) > 0 && state !== undefined) this.#shown.add("leaders");
    if (!isDirect || raft.lastLogIndex === undefined || raft.lastLogTerm === undefined) return;
    this.#shown.add("nodeLogs").add("followerLogs");
    if (raft.commitIndex !== undefined) this.#shown.add("commits");
  }

  onMark(mark: TestMark): void {
    if (mark.type === "applied" && mark.command !== undefined) this.#shown.add("applied");
  }

  onSent({ message: { details, payload }, fields }: Sent): void {
    const show = (need: Need, isShown = true): unknown => isShown && this.#shown.add(need);
    if (!isKnownKind(details) && this.unknownKinds.size < KINDS_LIMIT) {
      this.unknownKinds.add(requestKindOf(details));
    }

    if (!fields.has("term")) return;
    show("nodeLogs", isReply(details) && fields.call !== undefined);
    show("instances", payload?.["instance"] != null);

    if (details === "request-vote") {
      show("requests");
      show("candidateLogs", fields.has("lastLogIndex") && fields.has("lastLogTerm"));
    } else if (details === "request-vote-reply") {
      show("votes", fields.isGranted !== undefined);
    } else if (!LEADER_KINDS.has(requestKindOf(details))) {
      return;
    } else if (isReply(details)) {
      show("replies", fields.isSuccess !== undefined);
    } else {
      show("leaders");
      show("commits", fields.has("leaderCommit"));
      show("leaderLogs", fields.prevLog !== undefined && fields.has("entries"));
      show("followerLogs", fields.prevLog !== undefined && fields.has("entries"));
    }
  }
}
