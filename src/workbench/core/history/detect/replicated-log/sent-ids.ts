/** Notices an entry that is sent with different ids, in a system whose terms can't tell copies apart. */
import { type EntryId, nameKey } from "../../../stream/replicated-log/index.ts";

/** The ids of this many entries are kept. */
const IDS_KEPT = 256;

export class SentIds {
  /** It is replaced when it changes, so that logs which were handed out stay as they are. */
  contested: readonly string[] | undefined;
  readonly #ids = new Map<string, number>();

  add(entry: EntryId, id: number): void {
    const key = nameKey(entry);
    const known = this.#ids.get(key);
    if (known === undefined) {
      this.#ids.set(key, id);
      const [oldest = key] = this.#ids.keys();
      if (this.#ids.size > IDS_KEPT) this.#ids.delete(oldest);
    } else if (known !== id && !this.contested?.includes(key)) {
      this.contested = [...(this.contested ?? []), key].slice(-IDS_KEPT);
    }
  }
}
