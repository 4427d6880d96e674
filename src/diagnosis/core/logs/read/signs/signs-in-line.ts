/**
 * Finds the signs of problems in one line, from the systems' patterns and from the line's facts.
 */
import { withoutRecord } from "../wrappers/cut-record.ts";
import { isObject, mapSome } from "#viewer/core/base/index.ts";
import { KINDS } from "#workbench/core/problems/index.ts";
import { firstMatch } from "../first-match.ts";
import type { LineSigns, LogFact, LogSystem, OwnedFact } from "../log-fact.ts";
import { maskParsed } from "../masked-facts.ts";
import { MARK } from "../search/line-block.ts";
import { fieldText, withTextModules } from "../systems/hashicorp/json-fields.ts";
import { ANY_SYSTEM, type LineFacts, SYSTEMS, systemsFrom } from "../systems/index.ts";
import type { UnwrappedLine } from "../unwrapped-line.ts";
import { type Sign, type SignPattern, type ValueOf, failedConnection } from "../sign.ts";
import type { Statement } from "../search/statement.ts";

/** Matches a fatal log level, after which the process exits, in every known format. */
const FATAL = new RegExp(
  // In a store's export, quotation marks and tabs are escaped.
  String.raw`level(?:[\\"“”]{1,16}: ?[\\"“”]{1,16}|=)(?:fatal|FATAL|d?panic)|(?:^|[\dZ.…] )[CF] \| |` +
    String.raw`[\dZ](?:\t|\\t)(?:fatal|d?panic)(?:\t|\\t)|` +
    String.raw`\[(?:FTL|FATAL|PANIC|fatal)\]|\] FATAL |\|EMER\||\b(?:PANI|FATA)\[`,
);
const DYING =
  /^(?:panic: |fatal error: )|Error (?:starting agent|initializing (?:core|storage|listener))/;
/** How many characters at the start of a line are searched for the logger's name. */
const LOGGER_LETTERS = 2_000;
/**
 * Errors that only a hashicorp/raft leader logs. Any etcd member may fail "to heartbeat" on a
 * stream.
 */
const REPLICATING = /^failed to (?:heartbeat|appendEntries) to\b/i;
/** Errors that mean that the writer closed the connection, as it stopped or removed the peer. */
const CANCELED = /context canceled|\(net\/http: request canceled\)/;
const TIME = /\d:\d\d:\d\d|"ts": ?\d|_TIMESTAMP/;
const PAIR = /\s([\w-]+)=(?:"((?:[^"\\]|\\.)*)"|(\S*))/g;

/** A whole line, with the marks that the word search gave it. */
interface MarkedText {
  readonly text: string;
  readonly marks: number;
}

/** Returns a line's signs, if any. `known` is the system of the writer's earlier lines. */
export function signsIn(
  { text, marks }: MarkedText,
  line: UnwrappedLine,
  facts: readonly OwnedFact[],
  known: LogSystem | undefined,
): LineSigns | undefined {
  if (line.unmasked !== undefined) {
    const found = signsIn({ text, marks }, line.unmasked, facts, known);
    return found && { ...found, signs: maskParsed(found.signs, line), said: saidIn(line) };
  }

  const said = saidIn(line);
  const told =
    (marks & MARK.sign) !== 0
      ? matchSignPatterns(text, said, line, systemsToTry(known, facts))
      : undefined;
  if (told !== undefined) {
    const kept = applyFatalLevel(told.signs, text, line);
    if (kept.length > 0) return { signs: kept, system: told.system, said };
  }

  // Fall back on the facts. This includes lines that only mention a word such as "fatal".
  const signs = mapSome(facts, (owned) => ownedSignOf(owned, said));
  return signs.length > 0 ? { signs, system: undefined, said } : undefined;
}

function saidIn(line: UnwrappedLine): string {
  const { fields } = line;
  const message = line.isInside ? line.message : withoutRecord(line.message);
  const { alarm, err = alarm, error: given = err } = fields;
  const error = typeof given === "string" ? given : undefined;
  return error === undefined ? message : `${message}: ${error}`;
}

/**
 * Marks the signs of a fatal line as fatal. In other lines, drops crashes unless they last until a restart.
 */
function applyFatalLevel(
  told: readonly Sign[],
  text: string,
  line: UnwrappedLine,
): readonly Sign[] {
  const signs = told.map(withPeer);
  const known: Partial<Statement> = line.alike ?? {};
  known.isFatal ??= FATAL.test(text) || DYING.test(line.message);
  const isFatal = known.isFatal || signs.some((sign) => sign.isFatal);
  if (!isFatal) {
    return signs.filter(({ kind, lastsUntilRestart }) => kind !== "crash" || lastsUntilRestart);
  }
  const isUndated = !TIME.test(text);
  return signs.map((sign) => (sign.kind === "settings" ? sign : { ...sign, isFatal, isUndated }));
}

/** Turns a `peer` that wasn't found into "", so that the sign isn't blamed on the writer. */
function withPeer(sign: Sign): Sign {
  return "peer" in sign && sign.peer === undefined ? { ...sign, peer: "" } : sign;
}

/** Whether the line alone is enough to show a problem in a supported system. */
export function tellsOfProblem(
  text: MarkedText,
  line: UnwrappedLine,
  found: LineFacts | undefined,
): boolean {
  const { signs = [], system = found?.system } =
    signsIn(text, line, found?.facts ?? [], undefined) ?? {};
  const tells = (sign: Sign, { kind, detail } = sign): boolean =>
    kind in KINDS && mayStandAlone(sign) && detail !== "shutdown" && detail !== "votes";
  return system !== undefined && signs.some((sign) => tells(sign));
}

function mayStandAlone({ basis }: Sign): boolean {
  return basis !== "supporting";
}

/**
 * The systems whose patterns are tried on a line. Unless the line has facts, all are tried: the
 * writer's first lines, such as one about a signal, may have suggested the wrong system.
 */
function systemsToTry(
  known: LogSystem | undefined,
  facts: readonly OwnedFact[],
): readonly LogSystem[] {
  if (known === undefined) return SYSTEMS;
  return facts.length > 0 ? [known] : systemsFrom(known);
}

function matchSignPatterns(
  text: string,
  said: string,
  { fields, alike }: UnwrappedLine,
  systems: readonly LogSystem[],
): Omit<LineSigns, "said"> | undefined {
  const readBy = (lines?: readonly SignPattern[]): readonly Sign[] | undefined => {
    const match = lines && firstMatch(lines, said, alike);
    return match?.line.read(match.found, valuesOf(said, fields));
  };
  for (const system of systems) {
    const signs = readBy(system.signs);
    if (signs !== undefined) return { signs, system };
  }

  const signs = readBy(ANY_SYSTEM);
  if (signs === undefined) return undefined;

  const head = withTextModules(text.slice(0, LOGGER_LETTERS));
  return { signs, system: SYSTEMS.find(({ logger }) => logger?.test(head)) };
}

function valuesOf(said: string, fields: UnwrappedLine["fields"]): ValueOf {
  const valueOf = (key: string): string | undefined => {
    const value = Object.hasOwn(fields, key) ? fields[key] : undefined;
    if (isObject(value)) return fieldText(value) || fieldText(value["ID"]);
    if (Array.isArray(value)) return value.filter((each) => typeof each === "string").join();
    if (typeof value === "string" || typeof value === "number") return String(value);
    if (!said.includes(` ${key}=`)) return undefined;
    const [, , quoted, bare] = [...said.matchAll(PAIR)].find(([, name]) => name === key) ?? [];
    return quoted ?? bare;
  };

  return (...keys) => keys.map(valueOf).find(Boolean);
}

/**
 * The facts that a sign implies. `isNew` says that the writer has not logged this sign before, and
 * `isFirst` that it has logged nothing about Raft at all.
 */
export function factsOfSign(
  sign: Sign,
  { isNew, isFirst }: { readonly isNew: boolean; readonly isFirst: boolean },
): readonly OwnedFact[] {
  const { kind, peer, writer, isMember, isFatal, isUndated, needsDowntime } = sign;
  const facts: LogFact[] = [];
  if (isNew && isMember && peer) {
    facts.push({ type: "mentions", other: peer });
  } else if (isFirst && kind !== "settings" && mayStandAlone(sign)) {
    facts.push({ type: "mentions" });
  }

  if (isNew && kind === "other-cluster") facts.push({ type: "met-stranger" });
  if (kind === "forced-cluster") facts.push({ type: "forced" });

  // A runtime's panic has no timestamp, and may come hours after the previous line.
  if (isFatal && !needsDowntime) {
    facts.push({ type: "trouble", trouble: "crashed", ...(isUndated && { mayBeLater: true }) });
  }

  const member = writer !== undefined && { member: writer };
  const owned = facts.map((fact): OwnedFact => ({ fact, ...member }));
  if (isNew && sign.namesGroup && sign.group !== undefined) {
    owned.push({ fact: { type: "mentions" }, group: sign.group, ...member });
  }

  return owned;
}

/** The sign that a fact implies in any system, with the fact's writer and group. */
function ownedSignOf({ fact, member: writer, group }: OwnedFact, said: string): Sign | undefined {
  const sign = signOf(fact, said);
  if (sign === undefined) return undefined;
  // Other signs get no group, because connections and processes are shared by all groups.
  const isOfGroup = ["no-majority", "leads", "leader-lost"].includes(sign.kind);
  return Object.assign(sign, { writer, group: isOfGroup ? group : undefined });
}

function signOf(fact: LogFact, said: string): Sign | undefined {
  if (fact.type === "added" || fact.type === "peer-down") {
    return { kind: fact.type, peer: fact.other };
  }

  if (fact.type === "role" && fact.role === "leader") return { kind: "leads" };
  if (fact.type === "role" && fact.role !== "follower") {
    return { kind: "no-majority", detail: "votes" };
  }

  if (fact.type === "follows" && fact.leader === undefined) return { kind: "leader-lost" };

  if (fact.type !== "trouble") return undefined;
  const { trouble, other: peer, forMs } = fact;
  if (trouble === "lost-connection" && peer !== undefined) {
    // An id proves that the peer is a member. An address could be a client's, or a member's alias.
    const sign = failedConnection(peer, said);
    const isId = /^[0-9a-f]{12,16}$/.test(peer) || sign.detail === "turned away";

    // A system's pattern leaves `loss` undefined where a closed connection is harmless.
    const isIdle = sign.fault === "closed" ? fact.loss === undefined : CANCELED.test(said);
    const role = REPLICATING.test(said) && { isOfLeader: true };

    return Object.assign(
      sign,
      isId && { isMember: true },
      isIdle && ({ basis: "supporting" } as const),
      role,
    );
  }

  if (trouble === "lost-majority") return { kind: "no-majority" };
  if (trouble === "slow-disk") return { kind: "slow-disk", forMs };

  if (trouble === "late-heartbeat") {
    return { kind: "slow-disk", detail: "heartbeat", basis: "inferred", isOfLeader: true };
  }

  if (trouble === "slow-apply") {
    return { kind: "slow-disk", detail: "request", basis: "inferred", needsNoLeader: true };
  }

  if (trouble === "clock-drift") return { kind: "clock-drift", peer, forMs };
  if (trouble === "sealed") return { kind: "sealed" };

  return trouble === "shutdown" ? { kind: "unreachable", detail: "shutdown" } : undefined;
}
