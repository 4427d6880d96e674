/** Keeps one copy of each fact that recurs, without its term. */
import type { KeptFact, LogFact } from "../log-fact.ts";

/** A fact's fields in the order in which they were parsed, and its shared copy. Both lack the term. */
export interface KnownFact {
  readonly fields: readonly (readonly [key: string, value: unknown])[];
  readonly kept: KeptFact;
}

/** The limits of the cache of facts. It is large because TiKV has thousands of regions. */
const RECENT = { perKey: 24, inAll: 100_000 } as const;
/** The cached facts, keyed by the member that they name, or else by their type. */
const recent = new Map<string, KnownFact[]>();
let added = 0;

/**
 * Returns the shared copy of a fact. `likely[place]` caches the last result, and is tried first.
 */
export function keptOf(fact: LogFact | KeptFact, likely?: KnownFact[], place = 0): KeptFact {
  if (likely === undefined) return knownOf(fact).kept;
  const last = likely[place];
  if (last !== undefined && isSameFact(last, fact)) return last.kept;
  const known = knownOf(fact);
  likely[place] = known;
  return known.kept;
}

function knownOf(told: KeptFact): KnownFact {
  const key = told.name ?? told.other ?? told.leader ?? told.type;
  const all = recent.get(key) ?? [];
  for (const known of all) if (isSameFact(known, told)) return known;

  const { term: _, ...rest } = told as KeptFact & { readonly term?: number };
  const fields = Object.entries(rest).filter(([, value]) => value !== undefined);
  const known: KnownFact = { fields, kept: Object.assign(blankOf(told.type), rest) };
  added += 1;
  if (added % RECENT.inAll === 0) recent.clear();
  recent.set(key, [known].concat(all.slice(0, RECENT.perKey - 1)));
  return known;
}

/** Goes through the fields in order, since facts have too many shapes for a quick lookup by key. */
function isSameFact({ fields }: KnownFact, fact: KeptFact): boolean {
  let count = 0;
  for (const key in fact) {
    const value: unknown = fact[key as keyof KeptFact];
    if (key === "term" || value === undefined) continue;

    const field = fields[count];
    if (field?.[0] !== key || !isSame(field[1], value)) return false;
    count += 1;
  }

  return count === fields.length;
}

function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (!Array.isArray(one) || !Array.isArray(other) || one.length !== other.length) return false;
  return one.every((item, at) => isSame(item, other[at]));
}

/** An empty fact in one of three shapes. Engines access fields quickly for up to four shapes. */
// oxfmt-ignore
function blankOf(type: KeptFact["type"]): Partial<Record<keyof KeptFact, unknown>> {
  const _ = undefined;
  if (type === "members") {
    return { type, names: _, also: _, learners: _, areVoters: _, isObserver: _ };
}

  if (type === "trouble") {
    return {
      type, trouble: _, other: _, loss: _, forMs: _, isBusy: _, why: _, isRoute: _, mayBeLater: _,
      isAddress: _, isLeaving: _,
    };
}

  return {
    type, role: _, other: _, leader: _, lost: _, granted: _, isDisconnected: _, isShutDown: _,
    leads: _, isTally: _, isLate: _, to: _, isLikely: _, address: _, isAddress: _, labels: _,
    name: _, isSole: _,
  };
}
