/** Names in groups; all names of a group mean the same member. */

export class SameNames {
  readonly #groups = new Map<string, Set<string>>();

  add(name: string): void {
    if (!this.#groups.has(name)) this.#groups.set(name, new Set([name]));
  }

  join(a: string, b: string): void {
    this.add(a);
    this.add(b);
    const [one, other] = [this.#groups.get(a), this.#groups.get(b)];
    if (one === undefined || other === undefined || one === other) return;
    for (const name of other) {
      one.add(name);
      this.#groups.set(name, one);
    }
  }

  /** The same object for all names of a member, until the next `join`. */
  of(name: string): ReadonlySet<string> {
    return this.#groups.get(name) ?? new Set([name]);
  }

  all(): readonly (readonly string[])[] {
    return [...new Set(this.#groups.values())].map((names) => [...names]);
  }
}
