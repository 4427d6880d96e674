/** Parses the URL to which one of the demo's buttons posts. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type {
  DemoAction,
  DemoCommand,
  MemberAction,
  StoryAction,
} from "#viewer/core/protocol/index.ts";

export const DEMO_ACTIONS: readonly DemoAction[] = ["write", "crash", "restart", "split", "heal"];
export const STORY_ACTIONS: readonly StoryAction[] = ["split-and-write", "crash-and-write"];
export const MEMBER_ACTIONS: readonly MemberAction[] = [
  "write",
  "read",
  "local-read",
  "crash",
  "restart",
  "cut-off",
  "reconnect",
  "freeze",
  "thaw",
  "lead",
];
const BARE_ACTIONS = [...DEMO_ACTIONS, ...STORY_ACTIONS, "end-script"] as const;
const LINK_ACTIONS = ["cut-link", "mend-link"] as const;
const RETRY_ACTIONS = ["retry", "retry-as-new"] as const;

const FORMS: readonly (readonly [actions: readonly string[], query: string])[] = [
  [BARE_ACTIONS, ""],
  [MEMBER_ACTIONS, "?member=UUID"],
  [LINK_ACTIONS, "?member=UUID&peer=UUID"],
  [RETRY_ACTIONS, "?request=NUMBER"],
];

export const ACTION_NAMES: readonly string[] = [...new Set(FORMS.flatMap(([actions]) => actions))];

/**
 * Parses an action and its parameters, which must match exactly. Otherwise `crash` with a misspelt
 * `member` would crash the leader.
 */
export function readDemoCommand(name: string, query: URLSearchParams): Result<DemoCommand, string> {
  const given = [...query.keys()].toSorted().join(" ");
  const member = query.get("member") ?? "";
  const peer = query.get("peer") ?? "";
  const request = query.get("request") ?? "";
  const isNamed = (action: string): boolean => action === name;
  const bare = BARE_ACTIONS.find(isNamed);
  if (bare && query.size === 0) return ok({ action: bare });

  const aimed = MEMBER_ACTIONS.find(isNamed);
  if (aimed && given === "member") return ok({ action: aimed, member });

  const link = LINK_ACTIONS.find(isNamed);
  if (link && given === "member peer") return ok({ action: link, member, peer });

  const retry = RETRY_ACTIONS.find(isNamed);
  if (retry && given === "request" && /^\d{1,15}$/.test(request)) {
    return ok({ action: retry, request: Number(request) });
  }

  const forms = FORMS.filter(([actions]) => actions.includes(name)).map(([, form]) => name + form);
  return fail(`Post this action as ${forms.join(" or ")}.`);
}
