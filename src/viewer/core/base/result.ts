/** Two ways to fail: a `Result` for bad input from outside, an assertion for our own mistakes. */

/** A value or an error. */
export type Result<T, E> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: E };

export function ok<T>(value: T): { readonly ok: true; readonly value: T } {
  return { ok: true, value };
}

export function fail<E>(error: E): { readonly ok: false; readonly error: E } {
  return { ok: false, error };
}

export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new Error(`Assertion failed: ${message}`);
}

/** Returns a value that must be defined. If it isn't, that is a bug, and an assertion fails. */
export function requireValue<T>(value: T | undefined, message: string): T {
  assert(value !== undefined, message);
  return value;
}
