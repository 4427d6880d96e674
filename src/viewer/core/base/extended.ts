/**
 * Does the same as `{ ...base, ...more }`, but faster, for code that runs very often. V8 may
 * create a new hidden class for each object that begins with a spread and then gains a key, which
 * makes such objects slow to create, to keep and to read.
 */
export function extended<Base extends object, const More extends object>(
  base: Base,
  more: More,
): Extended<Base, More> {
  return Object.assign({}, base, more) as object as Extended<Base, More>;
}

type Extended<Base, More> = Base extends object ? Omit<Base, keyof More> & More : never;
