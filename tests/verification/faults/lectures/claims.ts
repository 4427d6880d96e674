/** What the surfaces claim about the past, as data. Nothing here reads a sentence. */
import type { Incident, LeaderLoss } from "#workbench/core/history/detect/incidents/index.ts";
import type { StreamFinding } from "#workbench/core/problems/index.ts";

/** Something that was so for a time. The flags say which of its ends are only bounds. */
export interface Spell {
  readonly type:
    | "down"
    | "cut off"
    | "out of reach"
    | "split"
    | "link"
    | "unanswered"
    | "behind"
    | "no leader"
    | "two leaders"
    | "no majority"
    | "lacks majority"
    | "sees minority"
    | "no commit";
  readonly members: readonly string[];
  /** The leader, the other end of a link, or the member whose view this is. */
  readonly other?: string | undefined;
  readonly sides?: readonly (readonly string[])[] | undefined;
  readonly from: number;
  readonly until: number | undefined;
  readonly mayBeginEarlier: boolean;
  readonly mayEndEarlier: boolean;
  readonly mayEndLater: boolean;
  /** Whether the member is called "the leader" at its beginning. */
  readonly isOfLeader?: boolean | undefined;
}

/** Something that happened at one time, or before it if that is only a bound. */
export interface Happening {
  readonly type: "lost" | "won" | "stood" | "added" | "removed" | "installed";
  readonly members: readonly [string];
  readonly from: number;
  readonly mayBeginEarlier?: boolean | undefined;
  readonly lost?: LeaderLoss;
  /** Whether the member that is lost is called "the leader". */
  readonly isOfLeader?: boolean;
  /** The term that the member won, or stepped down for. */
  readonly term?: number | undefined;
  /** When the election that followed this loss was won. */
  readonly replacedAt?: number | undefined;
  /** The fewest rounds that the election took, when it began at the earliest, and when it was seen to. */
  readonly rounds?: { readonly count: number; readonly since: number; readonly begin: number };
}

export type Claim = Spell | Happening;

export function isSpell(claim: Claim): claim is Spell {
  return "mayEndLater" in claim;
}

export function claimsOfFinding(finding: StreamFinding): readonly Claim[] {
  const { members, others, sides, from, until, began, ended } = finding;
  const type = typeOfFinding(finding);
  if (type === undefined) return [];

  return [
    {
      type,
      members,
      other: others?.[0],
      sides,
      isOfLeader: finding.wasLeader,
      from,
      until,
      mayBeginEarlier: (began?.earliest ?? from) < from,
      mayEndEarlier: ended?.earliest === -Infinity,
      mayEndLater: ended !== undefined && ended.earliest !== -Infinity,
    },
  ];
}

function typeOfFinding({ kind, detail, sides, links }: StreamFinding): Spell["type"] | undefined {
  if (kind === "behind") return kind;
  if (kind === "no-commit") return "no commit";
  if (kind === "no-majority") return detail === "out of sight" ? "sees minority" : "lacks majority";
  if (kind !== "unreachable") return undefined;
  if (sides !== undefined) return "split";
  if (detail === "no replies") return "unanswered";
  return links === undefined ? "out of reach" : "link";
}

export function claimsOfIncident(incident: Incident): readonly Claim[] {
  const { begin: from, end: until } = incident;
  const span = {
    from,
    until,
    mayBeginEarlier: incident.beganUnseen === true,
    mayEndEarlier: incident.endedUnseen === true,
    mayEndLater: incident.cutOff === true,
  };
  if (incident.type === "absence") {
    const type =
      incident.how === "down" || incident.how === "cut off" ? incident.how : "out of reach";
    const { uuid, followed } = incident;
    const away: Claim = { ...span, type, members: [uuid] };
    const lost = { uuid, how: "stepped down" } as const;

    return followed && incident.how === "frozen"
      ? [
          away,
          {
            type: "lost",
            members: [uuid],
            lost,
            term: followed.term,
            from: followed.at,
            mayBeginEarlier: true,
          },
        ]
      : [away];
  }

  if (incident.type === "leaderless") {
    const stood = incident.candidacies.map(({ uuid, at }): Claim => ({
      type: "stood",
      members: [uuid],
      from: at,
      mayBeginEarlier: true,
    }));
    return [{ ...span, type: "no leader", members: [], other: incident.exporter }, ...stood];
  }

  if (incident.type === "two-leaders") {
    return [{ ...span, type: "two leaders", members: incident.leaders }];
  }

  if (incident.type === "quorum-lost") {
    return [{ ...span, type: "no majority", members: [], other: incident.exporter }];
  }

  if (incident.type === "broken-rule" && incident.endedBy !== undefined) {
    const { uuid, term, begin, beganUnseen } = incident.endedBy;
    return [{ type: "won", members: [uuid], term, from: begin, mayBeginEarlier: beganUnseen }];
  }

  if (incident.type === "snapshot" && incident.isInstalled) {
    return [{ type: "installed", members: [incident.uuid], from: until ?? from }];
  }

  if (
    incident.type === "member-event" &&
    (incident.event === "added" || incident.event === "removed")
  ) {
    const members = [incident.uuid ?? incident.node] as const;
    return [{ type: incident.event, members, from, mayBeginEarlier: span.mayBeginEarlier }];
  }

  return [];
}

export function claimText(claim: Claim): string {
  const seconds = (ms: number): string => (ms / 1_000).toFixed(1);
  const begin = `${seconds(claim.from)}${claim.mayBeginEarlier ? " or earlier" : ""}`;
  if (!isSpell(claim)) {
    const detail = claim.lost?.how ?? (claim.rounds && `${claim.rounds.count} rounds`) ?? "";
    const term = claim.term === undefined ? "" : ` (term ${claim.term})`;
    return `${claim.type} ${claim.members[0]}${term} ${detail} at ${begin}`;
  }

  const { type, members, other, sides, until, mayEndEarlier, mayEndLater } = claim;
  const bound = `${mayEndEarlier ? " or earlier" : ""}${mayEndLater ? " or later" : ""}`;
  const end = until === undefined ? "now" : `${seconds(until)}${bound}`;
  return `${type} ${sides?.join(" | ") ?? members.join()}${other ? ` (${other})` : ""} from ${begin} to ${end}`;
}
