/** Keeps a recording that has the cluster's texts from the machine's other accounts. */
import { fchmodSync, fstatSync } from "node:fs";

/** The mode with which such a file is created. */
export const OWNER_ONLY = 0o600;

/** Gives that mode to a file that is overwritten. A device or a pipe keeps its own. */
export function restrictToOwner(descriptor: number): void {
  try {
    if (fstatSync(descriptor).isFile()) fchmodSync(descriptor, OWNER_ONLY);
  } catch {
    // The file is another account's, or its file system has no modes. The user has chosen it.
  }
}
