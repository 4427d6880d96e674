/** Keeps the names of the newest entries. Index and term identify an entry in every log. */
import { type EntryId, type ShownName, nameKey } from "../../../stream/replicated-log/index.ts";

/** At least this many names are kept, and at most twice as many. */
const NAMES_KEPT = 128;

export class KnownNames {
  #entries = new Map<string, EntryId & ShownName>();
  /** The copy that was last handed out, until a name changes. */
  #copy: ReadonlyMap<string, ShownName> | undefined;

  /** All names, as a copy that later changes don't affect. */
  get all(): ReadonlyMap<string, ShownName> {
    this.#copy ??= new Map(this.#entries);
    return this.#copy;
  }

  of(entry: EntryId): ShownName | undefined {
    return this.#entries.get(nameKey(entry));
  }

  /** Records an entry's kind and label. A field that is left out keeps its earlier value. */
  add(entry: EntryId, { kind, label }: ShownName, ordinal = 1): void {
    const key = nameKey(entry);
    const known = this.#entries.get(key);
    if ((kind ?? known?.kind) === known?.kind && (label ?? known?.label) === known?.label) return;

    this.#entries.set(key, {
      ...(known ?? entry),
      ...(kind !== undefined && { kind }),
      ...(label !== undefined && { label }),
      ...(ordinal > 1 && { ordinal }),
    });

    this.#copy = undefined;
    if (this.#entries.size < 2 * NAMES_KEPT) return;

    // Keep the names that are last in the log, not those that came last. Otherwise a member that
    // catches up would push out the newest.
    const sorted = [...this.#entries].toSorted(
      ([, a], [, b]) => a.term - b.term || a.index - b.index,
    );
    this.#entries = new Map(sorted.slice(-NAMES_KEPT));
  }
}
