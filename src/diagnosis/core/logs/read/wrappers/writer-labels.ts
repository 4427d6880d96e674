/** Decides which of the labels around a message names the member that wrote it. */
import { type Label, bestOf } from "./records.ts";

/**
 * The keys that name a writer, best first. Pods come first because a machine may run several
 * members, and because the members' containers often share one name.
 */
const KNOWN: readonly RegExp[] = [
  /(?:^|[._@])pod(?:[._ -]?name)?$/i,
  /(?:^|[._@])(?:host(?:[._ -]?name)?|computer|machine|instance(?:_id|_name)?)$/i,
  /(?:^|[._@])container[._ -]?name$/i,
  /(?:^|[._@])log_?stream(?:_?name)?$/i,
  /(?:^|[._@])(?:file(?:\.path|name)?|source|node_?name)$/i,
];
/**
 * Keys that don't name the writer: they vary within one member's log, or refer to another member.
 */
const OTHER = new RegExp(
  "level|sever|prior|status|stream|module|logger|caller|compon|thread|func|action|type|unit|" +
    "class|ident|comm|exe|transport|peer|remote|from|target|leader|addr|err|group|region|" +
    "^to$|id$|shard|partition|tenant|version|release|build|image|(?:^|_)env|^splunk",
  "i",
);
/** The keys with which Erlang's logger says what part of RabbitMQ wrote a line. */
const OF_ERLANG = /(?:^|\.)(?:domain$|(?:mfa|error_logger|logger_formatter)\.)/;
/** Keys such as `node`. They may refer to a peer, so they count only if every line has them. */
const MEMBER =
  /(?:^|[._@ -])(?:member|node|server|replica|vm)(?:[_ -]?name)?$|^(?:member|node)[_ ]?id$/i;
/** Keys with which a collecting tool, such as Salt, names the host that it fetched a line from. */
const ASKED = /^(?:target|addr(?:ess)?|(?:minion|instance|host|server)_?id)$/i;
/** Keys for a location, such as a zone. They rank last, because members may share a location. */
const PLACE = /zone|rack|site|data_?cent|(?:^|[._])(?:az|dc)$/i;
/** A random id. It is a poor name, because a member may get a new one at each start. */
const RANDOM_ID = /[\da-f]{8}/;
const MEMBERS_LIMIT = 9;
const PASTE = { facts: 20, members: 5 } as const;
const COUNTER = /\d+|(?<![a-z])[a-z](?=$|\.)/g;
/** The keys that we give to labels that have only a position, such as `column 2`. */
const BY_PLACE = /^(?:column|(?:inner )?key|prefix|second prefix|harness) \d+$|^record\.\d+$/;
const NAME = /^(?=.*[a-z]|\d+\.\d+\.\d+\.\d+$)[\w.@/-]{1,253}$/i;
/** Values that can't be a writer's name: streams, levels, durations, versions and source files. */
const NO_NAME = new RegExp(
  String.raw`^(?:std(?:out|err)\w*|trace|debug|info?|notice|wa?rn\w*|err\w*|[DIWE])$|` +
    String.raw`^[\d.]+[mµn]?s$|\.(?:go|rs|java|erl)\b|:\d+$|^v\d+\.\d`,
  "i",
);

/** A pseudo-key which means that syslog's program name identifies the writer. */
export const TAG_KEY = "syslog tag";

const ranks = new Map<string, number>();

/** How well a key identifies the writer. Higher is better, and an unknown key gets 0. */
export function rankOfKey(key: string): number {
  let rank = ranks.get(key);
  if (rank !== undefined) return rank;
  const place = KNOWN.findIndex((pattern) => pattern.test(key));
  rank = place < 0 ? 0 : KNOWN.length - place;
  if (ranks.size < 1_000) ranks.set(key, rank);
  return rank;
}

/** Like `rankOfKey`, but keys such as `member` count too. */
export function weightAsWriter(key: string): number {
  return MEMBER.test(key) ? 2 : rankOfKey(key);
}

/** Whether a `host` label has a port. etcd logs a peer that it can't resolve that way. */
const isDialled = ([key, value]: Label): boolean => key === "host" && /:\d+$/.test(value);

/** The writer's name: the label with `key`, from `writerKeyIn`, or else the best-known label. */
export function writerAmong(labels: readonly Label[], key: string | undefined): string | undefined {
  const known = labels.filter((label) =>
    key === undefined ? rankOfKey(label[0]) > 1 && !isDialled(label) : label[0] === key,
  );
  if (known.length === 0) return undefined;
  // Strip the quotation marks that Datadog puts into its cells.
  return bestOf(known, ([each]) => rankOfKey(each))?.[1].replace(/^"(.*)"$/, "$1");
}

const HOST_RANK = rankOfKey("host");
/** The key under which Kubernetes names a pod's machine. */
const NODE = /(?:^|[._@])node(?:[._ -]?name)?$/i;

/** The machine that a line was written on. A pod's own host name doesn't count. */
export function machineAmong(labels: readonly Label[], writer: string): string | undefined {
  const pod = labels.find(([key]) => rankOfKey(key) === KNOWN.length);
  // Ignore the program's own fields, which may be about a peer, unless the pod's name is among
  // them.
  const [, , isFlat = false] = pod ?? [];
  const others = labels.filter(
    ([, value, isOwn]) => (isFlat || !isOwn) && !(pod && value === writer),
  );
  const label =
    others.find(([key, value]) => rankOfKey(key) === HOST_RANK && !/^[^:]*:\d+$/.test(value)) ??
    (pod && others.find(([key]) => NODE.test(key)));

  return label && writerAmong([label], label[0]);
}

export interface LabelledLine {
  /** The writer according to the well-known labels. */
  readonly host: string | undefined;
  readonly program: string | undefined;
  readonly labels: readonly Label[];
  readonly hasFacts: boolean;
}

export interface WriterKey {
  readonly key: string;
  /** True if the key isn't a well-known one, and was chosen because its values look like names. */
  readonly isGuessed: boolean;
}

/**
 * The label that tells the writers of these lines apart, if the usual one doesn't. Every line has
 * it, and its few values look like names.
 */
export function writerKeyIn(lines: readonly LabelledLine[]): WriterKey | undefined {
  const ofRaft = lines.filter(({ hasFacts }) => hasFacts);
  if (haveHosts(ofRaft)) return undefined;

  const repeated = columnsIn(ofRaft).filter(
    ({ key, count }) => rankOfKey(key) > 0 || count <= (ofRaft.length + 1) / 2,
  );

  return (
    bestKeyOf(repeated) ??
    tagKeyIn(ofRaft) ??
    bestKeyOf(
      pasteColumnsIn(lines).filter(
        ({ key, values }) =>
          rankOfKey(key) > 1 || (areAlike(values) && (BY_PLACE.test(key) || MEMBER.test(key))),
      ),
    )
  );
}

/** A label that may or may not name the writers. It is reported if `writerKeyIn` finds none. */
export function doubtfulKeyIn(lines: readonly LabelledLine[]): string | undefined {
  return bestKeyOf(pasteColumnsIn(lines))?.key;
}

function haveHosts(lines: readonly LabelledLine[]): boolean {
  return lines.some(({ host }) => host !== lines[0]?.host);
}

/** The candidate labels in a short paste, where names need not repeat and few lines have facts. */
function pasteColumnsIn(lines: readonly LabelledLine[]): readonly Column[] {
  if (haveHosts(lines) || lines.filter(({ hasFacts }) => hasFacts).length > PASTE.facts) return [];
  return columnsIn(lines).filter(({ isOwn, count }) => !isOwn && count <= PASTE.members);
}

/** The labels that every line has, and whose values vary and look like names. */
function columnsIn(lines: readonly LabelledLine[]): readonly Column[] {
  const hasKnown = (): boolean =>
    lines.some(({ labels }) => writerAmong(labels, undefined) !== undefined);
  const first = new Map(lines[0]?.labels.map(([key, , isOwn = false]) => [key, isOwn]));
  const hasPod = [...first.keys()].some((key) => rankOfKey(key) === KNOWN.length);

  return [...first].flatMap(([key, isOwn]): Column | [] => {
    if (isOwn && OF_ERLANG.test(key)) return [];
    const isKnown = rankOfKey(key) > 0;
    const isMember = MEMBER.test(key);
    const lastPart = key.replace(/.*\./, "");
    const mayName = isKnown || (!isOwn && ASKED.test(lastPart));
    if (!mayName && OTHER.test(isMember ? lastPart.replace(/id$/i, "") : lastPart)) return [];

    const values: string[] = [];
    for (const { labels } of lines) {
      const value = labels.findLast(([each]) => each === key)?.[1];
      if (value === undefined || NO_NAME.test(value) || (!isKnown && !NAME.test(value))) return [];
      values.push(value);
    }

    const count = new Set(values).size;
    // A member label may override a host that never varies, which could be a collector or run them
    // all.
    const fits = count > 1 && (isKnown || (isMember ? !hasPod : !hasKnown()));
    const rank = isKnown ? rankOfKey(key) + 1 : isMember ? 1 : -Number(PLACE.test(key));

    return fits ? { key, values, count, rank, isOwn } : [];
  });
}

function bestKeyOf(columns: readonly Column[]): WriterKey | undefined {
  const finest = columns.filter((one) => !columns.some((other) => divides(other, one)));
  // Among labels of equal rank, prefer short values: the long ones tend to be ids.
  const key = bestOf(finest, ({ rank, values }) => rank + 1 / (values[0]?.length ?? 1))?.key;
  return key === undefined ? undefined : { key, isGuessed: rankOfKey(key) === 0 };
}

/** Whether names differ only in a number or letter, as members' names do: `db-1`, `db-2`. */
export function areAlike(names: readonly string[]): boolean {
  const stems = new Set(names.map((name) => name.replace(COUNTER, "#")));
  return stems.size === 1 && new Set(names).size > 1;
}

interface Column {
  readonly key: string;
  /** The label's value in each line. */
  readonly values: readonly string[];
  /** The number of different values. */
  readonly count: number;
  /** How well the label identifies the writer, judging by its key alone. */
  readonly rank: number;
  readonly isOwn: boolean;
}

/**
 * Whether the first column subdivides `coarse`, as members subdivide the zones that they are in.
 */
function divides({ values, count, rank }: Column, coarse: Column): boolean {
  if (rank !== coarse.rank || count <= coarse.count || count > MEMBERS_LIMIT) return false;
  if (rankOfKey(coarse.key) > 0 || RANDOM_ID.test(values[0] ?? "")) return false;
  return new Set(values.map((value, at) => `${value} ${coarse.values[at]}`)).size === count;
}

/** Detects writers that are named by their syslog tag, where Docker's driver puts the container. */
function tagKeyIn(lines: readonly LabelledLine[]): WriterKey | undefined {
  const tags = lines.map(({ program = "" }) => program);
  return areAlike(tags) ? { key: TAG_KEY, isGuessed: true } : undefined;
}
