/** Names in groups; all names of a group mean the same member. */
import { entryOf } from "#viewer/core/base/index.ts";

export class SameNames {
  readonly #groups = new Map<string, Set<string>>();

  add(name: string): Set<string> {
    return entryOf(this.#groups, name, () => new Set([name]));
  }

  join(a: string, b: string): void {
    const one = this.add(a);
    const other = this.add(b);
    if (one === other) return;
    for (const name of other) {
      one.add(name);
      this.#groups.set(name, one);
    }
  }

  /** All names of the same member. The set keeps its identity until the next `join`. */
  of(name: string): ReadonlySet<string> {
    return this.#groups.get(name) ?? new Set([name]);
  }

  all(): readonly (readonly string[])[] {
    return [...new Set(this.#groups.values())].map((names) => [...names]);
  }
}
