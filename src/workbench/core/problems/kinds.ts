/** Lists all kinds of problem. CONTRIBUTING.md says how to add one. */
import type { OrderedKind } from "../stream/analysis/index.ts";
import { BEHIND } from "./kinds/behind.ts";
import { CLOCK_DRIFT, OVERLOADED, SLOW_DISK, SLOW_NETWORK } from "./kinds/timing.ts";
import { CANNOT_LEAD, CRASH, SEALED } from "./kinds/process.ts";
import { CANNOT_FORWARD } from "./kinds/cannot-forward.ts";
import { CERTIFICATE } from "./kinds/certificate.ts";
import { CHURN } from "./kinds/churn.ts";
import { CORRUPT, DISK_FULL, LOST_DATA } from "./kinds/storage.ts";
import { FORCED_CLUSTER, RESTORED } from "./kinds/recovery.ts";
import { SPLIT_BRAIN } from "./kinds/split-brain.ts";
import { NO_COMMIT } from "./kinds/no-commit.ts";
import { NO_MAJORITY } from "./kinds/no-majority.ts";
import { NOT_A_MEMBER, OTHER_CLUSTER, REMOVED, WRONG_ADDRESS } from "./kinds/membership.ts";
import { NOT_JOINED } from "./kinds/not-joined.ts";
import { QUOTA } from "./kinds/quota.ts";
import { UNREACHABLE } from "./kinds/unreachable.ts";

/**
 * The kinds by name. Where several fit the same trouble, the earliest here is the most specific.
 */
export const KINDS = {
  "forced-cluster": FORCED_CLUSTER,
  restored: RESTORED,
  "split-brain": SPLIT_BRAIN,
  "disk-full": DISK_FULL,
  corrupt: CORRUPT,
  "lost-data": LOST_DATA,
  removed: REMOVED,
  "other-cluster": OTHER_CLUSTER,
  certificate: CERTIFICATE,
  "wrong-address": WRONG_ADDRESS,
  "not-a-member": NOT_A_MEMBER,
  crash: CRASH,
  "not-joined": NOT_JOINED,
  sealed: SEALED,
  "cannot-lead": CANNOT_LEAD,
  quota: QUOTA,
  "slow-disk": SLOW_DISK,
  overloaded: OVERLOADED,
  "slow-network": SLOW_NETWORK,
  unreachable: UNREACHABLE,
  "cannot-forward": CANNOT_FORWARD,
  behind: BEHIND,
  "clock-drift": CLOCK_DRIFT,
  "no-majority": NO_MAJORITY,
  "no-commit": NO_COMMIT,
  churn: CHURN,
} as const satisfies Record<OrderedKind, unknown>;

export type ProblemKind = keyof typeof KINDS;
