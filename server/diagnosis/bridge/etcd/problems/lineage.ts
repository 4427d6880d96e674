/**
 * Detects that the cluster was restored from a snapshot, or recreated with `--force-new-cluster`.
 */
import type { Symptom } from "../../cluster-facts.ts";
import type { MemberListResponse } from "../etcd-responses.ts";
import { type MemberReport, memberName } from "../member-report.ts";
import type { EtcdMemberStatus } from "../member-status.ts";

/** The members of one restored cluster start within this time. */
const ONE_RESTORE_MS = 60_000;

export function createLineage(wallClock: () => number) {
  const moments = new Map<string, Symptom>();
  /** Each member's newest status. `rewoundAt` has when its term or commit index last went back. */
  const seen = new WeakMap<object, { status: EtcdMemberStatus; backAt: number | undefined }>();
  const rewoundAt = new Map<string, number>();

  const note = (symptom: Omit<Symptom, "confidence">): void => {
    const from = wallClock();
    const isSame = from - (moments.get(symptom.kind)?.from ?? -Infinity) < ONE_RESTORE_MS;
    if (!isSame) moments.set(symptom.kind, { ...symptom, from, confidence: "probable" });
  };

  return {
    /**
     * Detects a restore: most voters come back with a lower term or commit index. Normally terms
     * never fall, and a member serves clients again only once it has caught up.
     */
    answered(member: object, report: MemberReport, voters: number): void {
      const { status, backAt, listed } = report;
      if (status === undefined) return;

      const before = seen.get(member);
      seen.set(member, { status, backAt });
      if (before === undefined || before.backAt === backAt || listed.learner) return;

      const { term, commitIndex } = before.status;
      const isShorter = status.leader !== "" && status.commitIndex < commitIndex;
      if (status.term >= term && !isShorter) return;

      const now = wallClock();
      rewoundAt.set(listed.id, now);
      for (const [id, at] of rewoundAt) if (now - at > ONE_RESTORE_MS) rewoundAt.delete(id);
      if (2 * rewoundAt.size <= voters) return;

      const evidence = [
        { text: `term: ${term}, commit: ${commitIndex}`, note: `${memberName(report)}, before` },
        { text: `term: ${status.term}, commit: ${status.commitIndex}`, note: memberName(report) },
      ];

      note({ kind: "restored", members: [], detail: "terms", evidence });
    },
    /**
     * Returns true if the member list `now` shows a restore or a forced new cluster. `hasRestarted`
     * says whether the member that gave the list has just restarted.
     */
    listed(before: MemberListResponse, now: MemberListResponse, hasRestarted: boolean): boolean {
      if (now.clusterId !== before.clusterId && before.clusterId !== "") {
        const evidence = [
          { text: `cluster_id: ${before.clusterId}`, note: "before" },
          { text: `cluster_id: ${now.clusterId}`, note: "now" },
        ];
        note({ kind: "restored", members: [], detail: "id", evidence });
        return true;
      }

      const [only, second] = now.members;
      const others = before.members.filter(({ id, learner }) => id !== only?.id && !learner);
      if (only === undefined || second !== undefined || others.length === 0) return false;
      if (!hasRestarted || before.clusterId === "") return false;

      const text = `members: 1, and ${before.members.length} before its restart`;
      const about = { members: [only.id], others: others.map(({ id }) => id) };
      note({ kind: "forced-cluster", ...about, evidence: [{ text, note: only.name }] });
      return true;
    },
    symptoms: (): readonly Symptom[] => [...moments.values()],
  };
}
