/** Checks and reads etcd's responses. Ids have 64 bits and stay text. Checked with 3.4 to 3.6. */
import * as v from "valibot";
import { type Result, fail, ok, parseJson } from "#viewer/core/base/index.ts";
import type { RequestFailure } from "../client/failure.ts";
import {
  FLAG,
  TEXT,
  WHOLE_NUMBER,
  ifValid,
  objectWith,
  strictList,
  validEntries,
  validItems,
  validate,
} from "#viewer/core/base/schemas.ts";
import type { LogProgress, MemberRole } from "../cluster-facts.ts";

/** `raft.status` of `/debug/vars`: the member's own Raft state, correct without a quorum too. */
export interface RaftStatus {
  readonly id: string;
  readonly term: number;
  /** Empty if the member has not voted in its term. */
  readonly votedFor: string;
  /** Empty without a known leader. */
  readonly leader: string;
  readonly role: MemberRole;
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** Empty except on the leader. */
  readonly progress: ReadonlyMap<string, LogProgress>;
}

/** The short status, from the `Status` call. Its term is that of the last applied entry. */
export interface MaintenanceStatus extends Omit<RaftStatus, "role" | "votedFor" | "progress"> {
  readonly version: string;
}

export interface ListedMember {
  readonly id: string;
  /** Empty until the member has joined for the first time, like its client URLs. */
  readonly name: string;
  readonly clientUrls: readonly string[];
  /** Known as soon as the member was added. */
  readonly peerUrls: readonly string[];
  readonly learner: boolean;
}

export interface MemberListResponse {
  readonly clusterId: string;
  readonly members: readonly ListedMember[];
}

/** A member list that is longer than this is refused. */
const MEMBERS_LIMIT = 1_000;
/** The most URLs that are read for one member. */
const URLS_LIMIT = 16;

/** The response can't be read, perhaps because another kind of server sent it. */
export const NOT_ETCD: RequestFailure = { text: "it does not respond like etcd" };

/** An id as etcd's logs write it. Empty for 0, which means nobody. */
export const HEX_ID = v.pipe(
  v.string(),
  v.regex(/^[0-9a-f]{1,16}$/),
  v.transform((id) => id.replace(/^0+/, "")),
);
const DECIMAL_ID = v.pipe(
  v.string(),
  v.regex(/^[0-9]{1,20}$/),
  v.transform((id) => BigInt(id).toString(16)),
  HEX_ID,
);
/** The API sends 64-bit numbers as text, and leaves out 0. */
const COUNT = v.optional(
  v.pipe(v.string(), v.regex(/^[0-9]{1,16}$/), v.transform(Number), WHOLE_NUMBER),
  "0",
);

const ROLES = {
  StateLeader: "leader",
  StateCandidate: "candidate",
  StatePreCandidate: "pre-candidate",
  StateFollower: "follower",
} as const satisfies Record<string, MemberRole>;

const VARS = objectWith({ "raft.status": v.nonNullish(v.unknown()) });
const RAFT_STATUS = objectWith({
  id: v.pipe(HEX_ID, v.nonEmpty()),
  vote: HEX_ID,
  lead: HEX_ID,
  raftState: v.picklist(Object.keys(ROLES) as (keyof typeof ROLES)[]),
  term: WHOLE_NUMBER,
  commit: WHOLE_NUMBER,
  applied: WHOLE_NUMBER,
  progress: validEntries(
    v.pipe(HEX_ID, v.nonEmpty()),
    objectWith({ match: WHOLE_NUMBER }),
    MEMBERS_LIMIT,
  ),
});

/**
 * Parses `/debug/vars`. Gives undefined while the member is starting and its Raft isn't running.
 */
export function readVars(text: string): Result<RaftStatus | undefined, RequestFailure> {
  const vars = validate(VARS, parseJson(text));
  if (vars === undefined) return ok(undefined);
  const status = validate(RAFT_STATUS, vars["raft.status"]);
  if (status === undefined) return fail(NOT_ETCD);
  const { id, term, vote: votedFor, lead: leader, commit: commitIndex } = status;
  const { applied: lastApplied, raftState } = status;
  const role = ROLES[raftState];
  const progress = new Map(status.progress);
  return ok({ id, term, votedFor, leader, role, commitIndex, lastApplied, progress });
}

const STATUS = objectWith({
  header: objectWith({ member_id: DECIMAL_ID }),
  leader: v.nullish(DECIMAL_ID, "0"),
  raftTerm: COUNT,
  raftIndex: COUNT,
  raftAppliedIndex: COUNT,
  version: TEXT,
});

export function readMaintenanceStatus(json: unknown): Result<MaintenanceStatus, RequestFailure> {
  const status = validate(STATUS, json);
  if (status === undefined) return fail(NOT_ETCD);
  const { header, leader, version, raftTerm: term } = status;
  const { raftIndex: commitIndex, raftAppliedIndex: lastApplied } = status;
  return ok({ id: header.member_id, leader, term, commitIndex, lastApplied, version });
}

const MEMBER = objectWith({
  ID: v.pipe(DECIMAL_ID, v.nonEmpty()),
  name: TEXT,
  clientURLs: validItems(v.string(), URLS_LIMIT),
  peerURLs: validItems(v.string(), URLS_LIMIT),
  isLearner: FLAG,
});
const MEMBER_LIST = objectWith({
  header: ifValid(objectWith({ cluster_id: DECIMAL_ID })),
  members: strictList(MEMBER, MEMBERS_LIMIT),
});

export function readMembers(json: unknown): Result<MemberListResponse, RequestFailure> {
  const list = validate(MEMBER_LIST, json);
  if (list === undefined) return fail(NOT_ETCD);

  const members = list.members.map((member) => ({
    id: member.ID,
    name: member.name,
    clientUrls: member.clientURLs,
    peerUrls: member.peerURLs,
    learner: member.isLearner,
  }));

  return ok({ clusterId: list.header?.cluster_id ?? "", members });
}
