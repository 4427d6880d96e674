/** Tells a member that has only begun to leave from one that was shut down. */
import type { LogMember } from "../place/members/members.ts";
import type { FactIndex } from "./fact-index.ts";

/**
 * Whether the member's last word on stopping, since `from`, is that it begins to leave. A later start
 * or a closed connection shows that its process has ended.
 */
export function isStillLeaving(member: LogMember, from: number, index: FactIndex): boolean {
  const last = index.all(member, "shutdown").at(-1);
  if (last?.fact.isLeaving !== true) return false;

  const isSince = (topic: "started" | "closed", at: number): boolean =>
    index.events(member, topic, at, Infinity).length > 0;
  return !isSince("started", Math.min(from, last.at)) && !isSince("closed", last.at);
}
