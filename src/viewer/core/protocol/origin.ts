/** The `origin` of a stream: the system that its data comes from, and what follows from that. */
import * as v from "valibot";
import { ADDRESSES_LIMIT, copyString, isObject } from "../base/index.ts";
import {
  ANY_LIST,
  FINITE,
  IF_TRUE,
  ifValid,
  objectWith,
  sparseObject,
  validItems,
  validate,
} from "../base/schemas.ts";
import { UUID } from "./uuid.ts";
import { type ReportedHealth, readStatus } from "./source-status.ts";

/** An optional field of a `state`. A badge shows it. */
export interface Origin {
  /** The name of the system. A stream that is merged from unnamed exporters has none. */
  readonly kind?: string;
  /** Which of our own sources has made the stream. An exporter's has none. */
  readonly madeBy?: Maker;
  readonly name?: string;
  readonly version?: string;
  /** The Unix time at which a demo's cluster was created. It tells one run from the next. */
  readonly startedAt?: number;
  /** A current limitation of the source, such as a host that it can't reach. */
  readonly warning?: string;
  /** The source's timestamps had no time zone and were read as UTC. */
  readonly zoneAssumed?: true;
  /** The timestamps in the logs had no year, so dates are written without one. */
  readonly yearAssumed?: true;
  /** The logs are not enough to determine the state; `warning` says why. */
  readonly inconclusive?: true;
  /** The verdict on the cluster's health that logs give. It is read from no other source. */
  readonly status?: ReportedHealth | undefined;
  /** A clause that says why a brief check could not confirm that the cluster is healthy. */
  readonly doubt?: string;
  /** Sentences about other assumptions that were made in reading logs, and about unread parts. */
  readonly notes?: readonly string[];
  /** The WebSocket URLs of the cluster's other exporters. */
  readonly exporters?: readonly string[];
  /**
   * Marks replayed history, which lasts until the next `state`. It holds only votes and roles, so a
   * pause in it doesn't mean that the cluster was silent.
   */
  readonly abridged?: true;
  /** The sender has missed what happened since its previous message. */
  readonly afterGap?: true;
  /** The database is over its quota, so writes are refused even though Raft works. */
  readonly overQuota?: true;
  /**
   * Who can reach whom. A merged stream has this while one exporter misses a member that another
   * one hears.
   */
  readonly reach?: readonly Reach[];
  /** All links that are cut, from a source that cuts them itself. With this list, none is inferred. */
  readonly cuts?: readonly ReportedCut[];
  /**
   * Marks a stream that is merged from daemons' own views. `own` are the members that report
   * themselves, and `heard` all of which there is first-hand evidence.
   */
  readonly witnesses?: { readonly own: readonly string[]; readonly heard: readonly string[] };
}

/** A link on which no message gets from one member to another. Both go by their uuids. */
export interface ReportedCut {
  readonly from: string;
  readonly to: string;
  /** When it was cut, by the same clock as `ts`. */
  readonly since?: number;
}

/** Lists the members that one exporter hears, and those that it misses, by their uuids. */
export interface Reach {
  /** The exporter's own member. Empty if the exporter marks no node as `current`. */
  readonly from: string;
  /** The members that the exporter hears, including its own. */
  readonly hears: readonly string[];
  readonly misses: readonly string[];
}

const MAKERS = ["bridge", "logs", "printed lines", "program", "simulation", "etcd demo"] as const;

export type Maker = (typeof MAKERS)[number];

/** What a source can show. The workbench's README of the stream has this as a table. */
interface OriginTraits {
  /** One of our own bridges polls the nodes from outside the cluster. */
  readonly isBridge: boolean;
  /** The stream was made of log files. */
  readonly isLogs: boolean;
  /** The stream was made of the lines that a program printed. */
  readonly isPrinted: boolean;
  /** The source is our simulator, in which users fail and elect on purpose. */
  readonly isSimulation: boolean;
  /** The source is a demo, whose failures are staged. This quiets the page, and changes no finding. */
  readonly isDemo: boolean;
  /**
   * The messages come from the nodes, in order. False for bridges and logs, which infer them
   * afterwards.
   */
  readonly isDirect: boolean;
  /** Members report their own state, so a frozen one goes silent. False for simulations. */
  readonly hasMemberReports: boolean;
  /** The exporter collects its peers' reports, as ours does, and sends all that it knows. */
  readonly includesPeerReports: boolean;
  /**
   * The events are Raft calls that were really made, in real time. False if they are inferred, as
   * by bridges and logs, or simulated, as in tests.
   */
  readonly showsRealCalls: boolean;
  /** The source reports every change, so silence means that nothing has changed. */
  readonly reportsEachChange: boolean;
  /** A node may have had roles between two that were reported. */
  readonly maySkipRoles: boolean;
  /** A node that sends Raft's messages may be missing from its list of members. */
  readonly mayOmitMembers: boolean;
  /** The source carries the members' messages itself, so a cut that it doesn't report is none. */
  readonly knowsCuts: boolean;
  /** The source may be a Raft under development. This changes only wording, and no finding. */
  readonly isProgram: boolean;
}

const NOTHING: OriginTraits = {
  isBridge: false,
  isLogs: false,
  isPrinted: false,
  isSimulation: false,
  isDemo: false,
  isDirect: false,
  hasMemberReports: false,
  includesPeerReports: false,
  showsRealCalls: false,
  reportsEachChange: false,
  maySkipRoles: false,
  mayOmitMembers: false,
  knowsCuts: false,
  isProgram: false,
};
const DIRECT = { ...NOTHING, isDirect: true, hasMemberReports: true };
const EXPORTER = { ...DIRECT, showsRealCalls: true, mayOmitMembers: true };
const PRINTED = { ...DIRECT, isPrinted: true, isProgram: true, reportsEachChange: true };

const OWN_TRAITS: Readonly<Record<Maker, OriginTraits>> = {
  bridge: { ...NOTHING, isBridge: true, maySkipRoles: true },
  logs: { ...NOTHING, isLogs: true, reportsEachChange: true, maySkipRoles: true },
  "printed lines": { ...PRINTED, mayOmitMembers: true },
  program: { ...PRINTED, maySkipRoles: true },
  simulation: {
    ...NOTHING,
    isSimulation: true,
    isDemo: true,
    isDirect: true,
    reportsEachChange: true,
  },
  "etcd demo": { ...EXPORTER, isDemo: true, knowsCuts: true },
};

/** What the source with this origin can show. */
export function originTraits(origin: Origin | undefined): OriginTraits {
  if (origin !== recentOrigin) {
    recentOrigin = origin;
    recentTraits = deriveTraits(origin);
  }
  return recentTraits;
}

/** The name of the system never decides what is checked. */
function deriveTraits({ kind, madeBy, exporters }: Origin = {}): OriginTraits {
  if (madeBy !== undefined) return OWN_TRAITS[madeBy];

  const includesPeerReports = exporters !== undefined;
  // `raftglass play` gives the kind “recording” to a stream that has none.
  const isNamed = kind !== undefined && kind !== "recording";
  return {
    ...EXPORTER,
    includesPeerReports,
    maySkipRoles: includesPeerReports,
    isProgram: !isNamed,
  };
}

/** Whether the source may go on listing a dead member with its role. Our own know better. */
export function listsLate(origin: Origin | undefined): boolean {
  const { showsRealCalls, includesPeerReports, isDemo } = originTraits(origin);
  return showsRealCalls && !includesPeerReports && !isDemo && origin?.witnesses === undefined;
}

/** Caches the last result of `originTraits`, which is called several times for each message. */
let recentOrigin: Origin | undefined;
let recentTraits = deriveTraits(undefined);

/**
 * Returns the origin that remains after a `state` that has none. The fields that describe the
 * source stay. `abridged`, `reach` and `witnesses` hold only until the next `state`, and so does a
 * `doubt` that stands alone, which is the merger's.
 */
export function carriedOverOrigin(origin: Origin | undefined): Origin | undefined {
  if (origin?.doubt !== undefined && Object.keys(origin).length === 1) return undefined;
  if (origin === undefined || !(origin.abridged || origin.reach || origin.witnesses)) return origin;
  const { abridged: _abridged, reach: _reach, witnesses: _witnesses, ...kept } = origin;
  return Object.keys(kept).length > 0 ? kept : undefined;
}

/** Limits the origin's texts, which stay in memory while the source is open. */
const LENGTH_LIMIT = 256;
const NOTES_LIMIT = 20;
/** The longest list that is read in `reach`. Partitions are not detected in larger clusters. */
const REACH_LIMIT = 64;
/** A longer list of cuts is ignored, because a part of it would pass for the whole. */
const CUTS_LIMIT = REACH_LIMIT ** 2;

function shortened(text: string): string {
  return text.length <= LENGTH_LIMIT ? text : copyString(text.slice(0, LENGTH_LIMIT));
}

const SHORT_TEXT = v.pipe(v.string(), v.transform(shortened));
const MEMBER = v.pipe(UUID, v.maxLength(LENGTH_LIMIT));
const MEMBERS = validItems(MEMBER, REACH_LIMIT);
const REACH = objectWith({ from: MEMBER, hears: MEMBERS, misses: MEMBERS });
const CUT = v.pipe(
  sparseObject({ from: MEMBER, to: MEMBER, since: ifValid(v.pipe(FINITE, v.minValue(0))) }),
  v.check(({ from, to }) => from !== to),
);
/**
 * A WebSocket URL without a user name or query. Those may hold a secret, and the origin is shown
 * and shared.
 */
const PLAIN_URL = v.pipe(v.string(), v.maxLength(LENGTH_LIMIT), v.regex(/^wss?:\/\/[^\s@?#,]+$/));

const ORIGIN = sparseObject({
  madeBy: ifValid(v.picklist(MAKERS)),
  kind: ifValid(SHORT_TEXT),
  status: v.optional(v.pipe(v.unknown(), v.transform(readStatus))),
  name: ifValid(SHORT_TEXT),
  version: ifValid(SHORT_TEXT),
  startedAt: ifValid(FINITE),
  warning: ifValid(SHORT_TEXT),
  zoneAssumed: IF_TRUE,
  yearAssumed: IF_TRUE,
  inconclusive: IF_TRUE,
  abridged: IF_TRUE,
  afterGap: IF_TRUE,
  overQuota: IF_TRUE,
  reach: ifValid(v.pipe(validItems(REACH, REACH_LIMIT), v.minLength(1))),
  cuts: ifValid(v.pipe(ANY_LIST, v.maxLength(CUTS_LIMIT), validItems(CUT, CUTS_LIMIT))),
  witnesses: ifValid(objectWith({ own: MEMBERS, heard: MEMBERS })),
  doubt: ifValid(SHORT_TEXT),
  notes: ifValid(v.pipe(validItems(SHORT_TEXT, NOTES_LIMIT), v.minLength(1))),
  exporters: ifValid(v.pipe(ANY_LIST, validItems(PLAIN_URL, ADDRESSES_LIMIT))),
});

/** Reads the optional origin of a state; undefined if it has no field that we know. */
export function readOrigin(json: unknown): Origin | undefined {
  if (!isObject(json)) return undefined;
  const { status, ...fields } = validate(ORIGIN, json) ?? {};
  const origin = status && fields.madeBy === "logs" ? { ...fields, status } : fields;
  return Object.keys(origin).length > 0 ? origin : undefined;
}
