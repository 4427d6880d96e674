/** What tools/run-ts.mjs passes to the `main` of a check, after the command's arguments. */
export interface Launcher {
  /** The URL of the check's own bundle, from which it can start worker threads. */
  readonly ownUrl: string;
  /** A temporary folder that is removed when the check ends. */
  readonly scratch: string;
  /** Bundles the file `entry` of the checkout `root`, and returns the bundle's URL. */
  readonly bundle: (root: string, entry: string) => Promise<string>;
}
