/** A network split, which the graph draws as a divide between its sides. */
import { type Instant, formatWholeSeconds, since } from "../../base/index.ts";

export interface PartitionSide {
  /** The uuids of the members on this side. */
  readonly members: readonly string[];
  readonly voters: number;
  /**
   * Whether this side has a majority. Undefined if that depends on voters whose side is unknown.
   */
  readonly share: "majority" | "minority" | undefined;
}

export interface Partition {
  /** The sides, at least two. A node that is down, or shows no sign of life, is on none of them. */
  readonly sides: readonly PartitionSide[];
  /** The number of voters in the whole cluster. */
  readonly voters: number;
  /**
   * What shows the split. With `reported`, the source calls the nodes of one side cut off, perhaps
   * also from each other. With `reach`, each side's exporter says whom it hears. The other values
   * say what happens to messages between the sides.
   */
  readonly evidence: "reported" | "reach" | "losses" | "no replies" | "no messages";
  /** Set if the split comes from a reported problem that is only probable. */
  readonly isInferred?: true;
  /** The time of the first evidence of the split. */
  readonly since: Instant;
  /** Whether the split may have begun before `since`, earlier than the records that were read. */
  readonly beganUnseen: boolean;
}

/**
 * The label for a partition: "cut for 14 s", or "no messages across" if no cut was reported. Without
 * `at`, the duration is left out.
 */
export function cutText(partition: Partition, at: Instant | undefined): string {
  const { evidence, beganUnseen } = partition;
  if (evidence === "no messages" || evidence === "no replies") return `${evidence} across`;
  const age = at === undefined ? "" : formatWholeSeconds(since(partition.since, at));
  return age === "" ? "cut" : `cut for ${beganUnseen ? "at least " : ""}${age}`;
}
