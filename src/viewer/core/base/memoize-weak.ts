/**
 * Computes a result once for each object and keeps it for as long as that object lives. Only the
 * first argument is the key, so it must determine the result.
 */
export function memoizeWeak<Key extends object, Value, Rest extends unknown[] = []>(
  compute: (key: Key, ...rest: Rest) => Value,
): (key: Key, ...rest: Rest) => Value {
  const results = new WeakMap<Key, { readonly value: Value }>();
  return (key, ...rest) => {
    const known = results.get(key);
    if (known !== undefined) return known.value;
    const value = compute(key, ...rest);
    results.set(key, { value });
    return value;
  };
}
