/** Notes about replication: what was seen that is not a problem, and what could not be checked. */
import { countOf, listOf, plural } from "#viewer/core/base/index.ts";
import { type Remarks, wordDoubt } from "#workbench/core/history/detect/findings/index.ts";

type NameOf = (uuid: string) => string;

/** More members than this are counted instead of named. */
const NAMED_LIMIT = 3;

export function progressNotes(remarks: Remarks, nameOf: NameOf): string[] {
  const { catchingUp, ofLearners } = remarks;
  const gaining = Array.from(catchingUp, ([uuid, entries]) => {
    const lacks = countOf(entries, "entry", "entries");
    return `${nameOf(uuid)} is catching up, and still lacks ${lacks}.`;
  });

  const learning = ofLearners.map((doubt) => {
    const { clause } = wordDoubt(doubt, nameOf);
    return `${nameOf(doubt.member)} is a learner: ${clause}.`;
  });

  return [...gaining, ...learning, ...relabelledNote(remarks, nameOf)];
}

/** One note for all members that keep the leader's last entry under another term. */
function relabelledNote({ relabelled }: Remarks, nameOf: NameOf): string[] {
  const entries = [...relabelled.values()];
  if (entries[0] === undefined) return [];

  const who = namesOf([...relabelled.keys()], nameOf);
  const stores = `${who} ${plural(entries.length, "stores", "store")} entry ${entries[0].index}`;
  const ids = entries.every(({ hasSameId }) => hasSameId)
    ? "Its id is the same"
    : "It came from this leader, though the stream has no ids to compare";

  return [
    `${stores} under another term than the leader, as pfsd does. ${ids}. This holds up no commit, but can cost a candidate a vote until the next write.`,
  ];
}

export function namesOf(members: readonly string[], nameOf: NameOf): string {
  return members.length > NAMED_LIMIT ? `${members.length} members` : listOf(members.map(nameOf));
}

/** Says what “Healthy” could not check. Undefined if the stream had all the evidence. */
export function uncheckedText(
  remarks: Remarks,
  voters: number,
  nameOf: NameOf,
): string | undefined {
  const { withoutReplies, withoutLog, isBacklogUnchecked } = remarks;
  const of = (members: readonly string[]): string =>
    members.length >= voters - 1 ? "the followers" : namesOf(members, nameOf);

  const lacking = [
    withoutReplies.length > 0 ? `the replies of ${of(withoutReplies)}` : [],
    withoutLog.length > 0 ? `the ${plural(withoutLog.length, "log")} of ${of(withoutLog)}` : [],
    isBacklogUnchecked ? "the leader's indexes" : [],
  ].flat();

  // A leader whose disk hangs looks sound until the next write.
  const notes = [
    remarks.isIdle && "No write was seen.",
    lacking.length > 0 &&
      `Replication was not checked in full: the stream doesn't show ${listOf(lacking)}.`,
  ];
  return notes.filter(Boolean).join(" ") || undefined;
}

/** A note that the record of committed entries (the ledger) was reset, if it was. */
export function resetNotes(
  reset: { readonly index: number; readonly time: { readonly at: number } } | undefined,
  time: (at: number) => string,
): readonly string[] {
  if (reset === undefined) return [];
  return [
    `At ${time(reset.time.at)} the leader's reports lacked entry ${reset.index}, which had been ` +
      `committed. They were late, or the cluster was restored or set up anew. Lag is measured ` +
      `from then.`,
  ];
}
