/**
 * The exporters to compare with. They are in the page's address, so that a link opens the same
 * comparison; the page connects to those of a link only after the viewer has agreed.
 */
import { createStore } from "zustand/vanilla";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { readAddress, updateAddress } from "../../browser/index.ts";
import { parseExporter, withoutToken } from "#viewer/app/socket/index.ts";

interface ExporterChoice {
  /** The URLs of the exporters that are being compared. They may contain a secret token. */
  readonly urls: readonly string[];
  /** The exporters that a link asks for. The viewer has not agreed to connect to them yet. */
  readonly requested: readonly string[];
  /** The exporter of the page's own source. */
  readonly ownUrl: string | undefined;
}

/** How many characters of `?compare=` are read, because a link can be of any length. */
const MAX_LENGTH = 4_000;
const OTHER_EXPORTERS_LIMIT = 8;

export const exporterChoice = createStore<ExporterChoice>()(() => ({
  urls: [],
  requested: requestedExporters(),
  ownUrl: undefined,
}));

/** Returns the valid exporters that the page's URL lists in `?compare=`. */
function requestedExporters(): readonly string[] {
  const text = readAddress().compare ?? "";
  let urls: readonly string[] = [];
  for (const one of text.slice(0, MAX_LENGTH).split(",").slice(0, OTHER_EXPORTERS_LIMIT)) {
    const more = withExporter(urls, one, "");
    if (more.ok) urls = more.value;
  }
  return urls;
}

/** Notes which exporter the page shows. A change to another one ends the comparison. */
export function setOwnExporter(url: string): void {
  const { ownUrl } = exporterChoice.getState();
  if (ownUrl === url) return;
  if (ownUrl !== undefined) setExporters([]);
  exporterChoice.setState({ ownUrl: url });
}

export function addExporter(text: string, ownUrl: string): Result<void, string> {
  const more = withExporter(exporterChoice.getState().urls, text, ownUrl);
  if (!more.ok) return more;
  setExporters(more.value);
  return ok(undefined);
}

export function removeExporter(url: string): void {
  setExporters(exporterChoice.getState().urls.filter((other) => other !== url));
}

/** Sets the exporters to compare with, also in the page's URL, and dismisses a link's request. */
export function setExporters(urls: readonly string[]): void {
  exporterChoice.setState({ urls, requested: [] });
  updateAddress({ compare: urls.map(withoutToken).join(",") || undefined });
}

function withExporter(
  urls: readonly string[],
  text: string,
  mainUrl: string,
): Result<readonly string[], string> {
  const parsed = parseExporter(text);
  if (!parsed.ok) return parsed;
  const url = parsed.value;
  if (url === mainUrl) return fail("That is the exporter that is shown: name another one.");
  if (urls.includes(url)) return fail("That exporter is compared with already.");
  if (urls.length >= OTHER_EXPORTERS_LIMIT) {
    return fail(`No more than ${OTHER_EXPORTERS_LIMIT} others can be compared.`);
  }
  return ok([...urls, url]);
}
