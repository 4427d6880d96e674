/**
 * The roles of the protocol, and what a member does in each. Other code asks the questions below,
 * so that a new role needs only its row here. It names a role only where it means no other.
 */

interface RoleTraits {
  /** Where a text names several roles, the highest number wins. */
  readonly priority: number;
  /** It counts towards the majority. A member that doesn't is treated as a learner. */
  readonly hasVote: boolean;
  /** It takes a leader's calls, and makes no claim of its own. */
  readonly follows: boolean;
  /** It asks for votes, or whether it would get them. */
  readonly campaigns: boolean;
  /** It begins a campaign when it has waited too long for a leader. */
  readonly hasTimer: boolean;
}

export const ROLES = {
  follower: { priority: 1, hasVote: true, follows: true, campaigns: false, hasTimer: true },
  candidate: { priority: 2, hasVote: true, follows: false, campaigns: true, hasTimer: true },
  "pre-candidate": { priority: 3, hasVote: true, follows: false, campaigns: true, hasTimer: true },
  leader: { priority: 4, hasVote: true, follows: false, campaigns: false, hasTimer: false },
} as const satisfies Record<string, RoleTraits>;

export type NodeRole = keyof typeof ROLES;

/** The roles that have this trait. */
type RoleThat<Trait extends keyof RoleTraits> = {
  [Role in NodeRole]: (typeof ROLES)[Role][Trait] extends true ? Role : never;
}[NodeRole];

/** A role, or a word that stands in for one, such as `inactive`. For that, every answer is no. */
type Status = string | undefined;

// These questions are asked for every message, and a short list is searched faster than a table.
const VOTELESS = findRoles((role) => !role.hasVote);
const FOLLOWING = findRoles((role) => role.follows);
const CAMPAIGNING = findRoles((role) => role.campaigns);
const TIMED = findRoles((role) => role.hasTimer);

function findRoles(matches: (traits: RoleTraits) => boolean): readonly unknown[] {
  return Object.entries(ROLES).flatMap(([role, traits]) => (matches(traits) ? role : []));
}

export function lacksVote(status: Status): boolean {
  return VOTELESS.includes(status);
}

export function followsLeader(status: Status): status is RoleThat<"follows"> {
  return FOLLOWING.includes(status);
}

export function isCampaigning(status: Status): status is RoleThat<"campaigns"> {
  return CAMPAIGNING.includes(status);
}

export function hasElectionTimer(status: Status): status is RoleThat<"hasTimer"> {
  return TIMED.includes(status);
}
