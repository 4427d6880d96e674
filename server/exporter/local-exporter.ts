/** An exporter that runs in the process that serves the page. */
import type { RunningExporter } from "./exporter-server.ts";
import type { DemoControls, PageAudience } from "../http/demo-requests.ts";

export interface LocalExporter extends RunningExporter {
  /** Describes the cluster, for the line with the address. */
  readonly title?: string;
  /** How to use the cluster itself: lines after the address, or further fields of `--json`. */
  readonly usage?: { readonly lines: readonly string[]; readonly fields: object };
  readonly complaints?: readonly string[];
  /** The address of the log behind the exporter; with a trailing slash, the prefix of several. */
  readonly log?: string;
  /** The files with all lines of these logs so far, by their addresses. More may come. */
  readonly files?: ReadonlyMap<string, string>;
  /** What the page adds to its address, such as `?past`. */
  readonly query?: string;
  readonly demo?: DemoControls;
  /** Present if a script waits for the page before it lets anything fail. */
  readonly audience?: PageAudience;
}
