/** An exporter that runs in the process that serves the page. */
import type { RunningExporter } from "./exporter-server.ts";
import type { DemoControls, PageAudience } from "../http/demo-requests.ts";

export interface LocalExporter extends RunningExporter {
  /** A description of the cluster, which is printed beside the address. */
  readonly title?: string;
  /**
   * How to use the cluster directly: lines to print after the address, and extra fields for
   * `--json`.
   */
  readonly usage?: { readonly lines: readonly string[]; readonly fields: object };
  readonly complaints?: readonly string[];
  /**
   * The URL path of the log that the exporter reads. With a trailing slash, the prefix of several
   * logs.
   */
  readonly log?: string;
  /** Maps each log's URL path to a file with its lines so far. The map may grow. */
  readonly files?: ReadonlyMap<string, string>;
  /** The query that the page appends to the exporter's address, such as `/?past`. */
  readonly query?: string;
  readonly demo?: DemoControls;
  /** Present if a script waits for the page before it lets anything fail. */
  readonly audience?: PageAudience;
}
