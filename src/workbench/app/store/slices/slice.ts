/** The type of a slice, as in zustand's “slices” pattern. */

/**
 * Creates one part of the store, `Own`. `Used` lists the fields and actions of other slices that
 * this one reads or sets. The compiler checks that they exist where the slices are joined.
 */
export type Slice<Own, Used = unknown> = (
  set: (change: Partial<Own & Used> | ((state: Own & Used) => Partial<Own & Used>)) => void,
  get: () => Own & Used,
) => Own;
