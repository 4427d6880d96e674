/** A time in which one member was away. `absences.ts` collects them. */
import { type Instant, compareNames, plural } from "#viewer/core/base/index.ts";
import type { IncidentBase, IncidentKind, NameOfUuid, RankedStep } from "../incident.ts";
import { namesText } from "../phrases.ts";
import type { Restart } from "../restarts.ts";

export interface Absence extends IncidentBase {
  readonly type: "absence";
  readonly uuid: string;
  /**
   * `out of reach` is `inactive` in one member's view. `unreachable` is the source's own word, and
   * `silent` our verdict on a member that the source still lists as leader.
   */
  readonly how: "down" | "frozen" | "cut off" | "out of reach" | "unreachable" | "silent";
  readonly wasLeader: boolean;
  /** It fell silent at `begin`, and was reported as down only at this later time. */
  readonly reportedAt?: Instant;
  /** From then on this silent leader was listed as a follower, whose messages a stream may lack. */
  readonly demotedAt?: Instant;
  /** The first list named it as leader beside its successor, and it was never heard to lead. */
  readonly wasReplacedBefore?: true;
  /** Only a follower's list says so, which may be out of date. */
  readonly isHearsay: boolean;
  /** The exporter's own member, if it had then lost sight of its leader and of all others. */
  readonly loneMember?: string;
  /** It lasted until the connection was lost, and nothing newer is known. */
  readonly isLastKnown?: true;
  /** Set if the member is known to have restarted at the end. */
  readonly restart?: Restart;
  /** Set once a leader that was frozen or unreachable is back, and follows in a newer term. */
  readonly followed?: { readonly at: Instant; readonly term: number };
}

declare module "../incident.ts" {
  interface IncidentsByType {
    absence: Absence;
  }
}

export const ABSENCE: IncidentKind<Absence> = {
  severity: "risk",
  title: (absence, span, nameOf) => absenceTitle([absence], span, nameOf),
  sentence: (absence, { nameOf }) => absenceSentence([absence], nameOf),
  steps({ uuid: node, how, begin, end, cutOff, endedUnseen, restart }, { nameOf }) {
    const name = nameOf(node);
    const steps: RankedStep[] = [
      {
        at: begin,
        status: how === "down" ? "inactive" : "unknown",
        text: `${name} is ${how}`,
        rank: 3,
        node,
      },
    ];
    if (end !== undefined && !cutOff) {
      steps.push({
        at: end,
        status: "follower",
        text: `${name} ${restart ? `has restarted in term ${restart.term}` : "is back"}${endedUnseen ? " by then" : ""}`,
        rank: 2,
        node,
      });
    }

    return steps;
  },
};

function namesOf(all: readonly Absence[], nameOf: NameOfUuid): string {
  return namesText(all.map(({ uuid }) => nameOf(uuid)).toSorted(compareNames));
}

/** If one member misses all others at once, the fault is more likely its own. */
function loneMemberOf(all: readonly Absence[]): string | undefined {
  return all.length > 1 ? all.find(({ loneMember }) => loneMember)?.loneMember : undefined;
}

/** The title for members that went away together, and in the same way. */
export function absenceTitle(all: readonly Absence[], span: string, nameOf: NameOfUuid): string {
  const lone = loneMemberOf(all);
  if (lone !== undefined) return `${nameOf(lone)} probably cut off${span}`;
  const who = all.length > 2 ? `${all.length} members` : namesOf(all, nameOf);
  return `${who} ${all[0]?.how}${span}`;
}

export function absenceSentence(all: readonly Absence[], nameOf: NameOfUuid): string {
  const away = all.filter(({ end }) => end === undefined);
  const lasts = away.length === all.length;

  const lone = loneMemberOf(all);
  if (lone !== undefined) {
    const [reaches, is] = lasts ? ["reaches", "is"] : ["reached", "was"];
    return `${nameOf(lone)} ${reaches} no other member. It ${is} cut off, unless they all froze.`;
  }

  const rest =
    lasts || away.length === 0
      ? ""
      : ` ${namesOf(away, nameOf)} ${plural(away.length, "is", "are")} not back.`;

  const verb = lasts ? plural(all.length, "is", "are") : plural(all.length, "was", "were");
  const { how, wasReplacedBefore } = all[0] ?? {};
  const doubt = how === "unreachable" ? ": frozen, down, or cut off from the exporter" : "";
  const past = wasReplacedBefore ? " The leader changed before you came." : "";
  const what = all.every(({ reportedAt }) => reportedAt !== undefined)
    ? `fell silent, and ${plural(all.length, "was", "were")} later reported as ${how}`
    : `${verb} ${how}${doubt}`;
  return `${namesOf(all, nameOf)} ${what}.${rest}${past}`;
}
