/** Names logs by their hosts and paths. Only logs of the same member get the same name. */
import { groupBy } from "../../base/index.ts";

/** The lines of one member in one file. */
export interface LogSource {
  readonly file: string;
  /** Empty if its lines name none. */
  readonly host: string;
  /** The same for all sources whose lines say that they are one member's. */
  readonly identity: object | undefined;
  readonly from: number;
  readonly to: number;
}

/** Endings of files, and what rotation adds: `.1`, `-20260105`, `.20260105-100000`. */
const ENDING = /(?:-json(?=\.)|\.(?:log|txt|json|ndjson|gz)\b|-\d{8}).*$|(?<=\D)\.\d+$/i;
/** The logs of any member may be called so. */
const GENERIC = /^(?:\d*|\.+|current|previous|rotated|logs?|var|messages|syslog|std(?:out|err))$/i;
/** A folder of `/var/log/pods`: the namespace, the pod and its id. */
const POD = /^[\w-]+_([\w.-]+)_[0-9a-f-]+$/;

/** A source is absent if nothing in its path tells it from those of other members. */
export function namesOfSources(sources: readonly LogSource[]): ReadonlyMap<LogSource, string> {
  const names = new Map<LogSource, string>();
  const choices = new Map(sources.map((source) => [source, choicesOf(source)]));
  let unnamed = sources;
  for (let depth = 0; unnamed.length > 0; depth += 1) {
    const taken = new Set(names.values());
    unnamed = [...groupBy(unnamed, (source) => choices.get(source)?.[depth])].flatMap(
      ([name, same]) => {
        if (name === undefined) return [];
        if (taken.has(name) || areOfSeveral(same)) return same;
        for (const source of same) names.set(source, name);
        return [];
      },
    );
  }
  return names;
}

/** The host, the file, and then its folders. */
function choicesOf({ file, host }: LogSource): readonly string[] {
  const parts = file.split(/[\\/]/).map((part) => POD.exec(part)?.[1] ?? part.replace(ENDING, ""));
  return [host, ...parts.toReversed()].filter((part) => !GENERIC.test(part));
}

function areOfSeveral(sources: readonly LogSource[]): boolean {
  const identities = new Set(sources.map(({ identity }) => identity));
  if (identities.size === 1 && !identities.has(undefined)) return false;
  identities.delete(undefined);
  const isOneHost = sources.every(({ host }) => host !== "" && host === sources[0]?.host);
  if (isOneHost && identities.size < 2) return false;
  const folders = new Set(sources.map(({ file }) => file.replace(/[^\\/]*$/, "")));
  if (identities.size > 1 && folders.size > 1) return true;
  // The rotated logs of a member follow each other.
  const byTime = sources.toSorted((a, b) => a.from - b.from);
  const overlap = byTime.some(({ from }, index) => from < (byTime[index - 1]?.to ?? from));
  return overlap && (identities.size > 1 || folders.size > 1);
}
