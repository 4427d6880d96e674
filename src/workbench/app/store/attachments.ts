/**
 * Holds the objects that features create for an app or a session, for as long as that owner lives.
 * The feature supplies the factory, so the store needn't import code that is loaded on demand.
 */
export class Attachments {
  readonly #byFactory = new Map<unknown, unknown>();
  #byPart = new WeakMap<object, Attachments>();

  /** Calls `create` the first time, and returns the same object from then on. */
  getOrCreate<Args extends unknown[], Value>(
    create: (...args: Args) => Value,
    ...args: Args
  ): Value {
    if (!this.#byFactory.has(create)) this.#byFactory.set(create, create(...args));
    return this.#byFactory.get(create) as Value;
  }

  has(create: unknown): boolean {
    return this.#byFactory.has(create);
  }

  /** Forgets all objects, so that each is created anew when it is next asked for. */
  clear(): void {
    this.#byFactory.clear();
    this.#byPart = new WeakMap();
  }

  /**
   * Returns separate attachments that live only as long as `part`, such as one event log of a
   * session.
   */
  forPart(part: object): Attachments {
    let attachments = this.#byPart.get(part);
    if (attachments === undefined) {
      attachments = new Attachments();
      this.#byPart.set(part, attachments);
    }
    return attachments;
  }
}
