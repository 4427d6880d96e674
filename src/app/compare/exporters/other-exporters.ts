/** Connects to further exporters of the same cluster, to compare what they report. */
import { type Result, fail, ok } from "../../../core/base/index.ts";
import { type BrowserEnvironment, parseExporter } from "../../sources/index.ts";
import { OtherExporter } from "./other-exporter.ts";

export const OTHER_EXPORTERS_LIMIT = 8;

export class OtherExporters {
  readonly #environment: BrowserEnvironment;
  #list: readonly OtherExporter[] = [];

  constructor(environment: BrowserEnvironment) {
    this.#environment = environment;
  }

  get list(): readonly OtherExporter[] {
    return this.#list;
  }

  /** Connects to exactly these exporters; existing connections stay open. */
  connectTo(urls: readonly string[]): void {
    for (const exporter of this.#list) {
      if (!urls.includes(exporter.url)) exporter.close();
    }
    this.#list = urls.map(
      (url) =>
        this.#list.find((exporter) => exporter.url === url) ??
        new OtherExporter(url, this.#environment),
    );
  }

  close(): void {
    this.connectTo([]);
  }
}

export function withExporter(
  urls: readonly string[],
  text: string,
  mainUrl: string,
): Result<readonly string[], string> {
  const parsed = parseExporter(text);
  if (!parsed.ok) return parsed;
  const url = parsed.value;
  if (url === mainUrl) return fail("That is the exporter that is shown: name another one.");
  if (urls.includes(url)) return fail("That exporter is compared with already.");
  if (urls.length >= OTHER_EXPORTERS_LIMIT)
    return fail(`No more than ${OTHER_EXPORTERS_LIMIT} others can be compared.`);
  return ok([...urls, url]);
}
