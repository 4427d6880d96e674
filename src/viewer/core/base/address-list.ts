/**
 * Splits and joins a list of exporters' addresses. Commas separate the addresses, but the path or
 * query of a URL may contain commas too.
 */
import { type Result, fail, ok } from "./result.ts";

export const ADDRESSES_LIMIT = 256;

export function splitAddresses(text: string): readonly string[] {
  const addresses: string[] = [];
  for (const part of text.split(",")) {
    const last = addresses.at(-1);
    if (last === undefined || beginsAddress(part, last)) {
      addresses.push(part);
    } else {
      addresses[addresses.length - 1] = `${last},${part}`;
    }
  }

  return addresses.map((address) => address.trim()).filter((address) => address !== "");
}

/** Whether the text after a comma is a new address, or still part of the previous URL. */
function beginsAddress(part: string, previous: string): boolean {
  const path = /^\s*\w+:\/\/[^/?#]*(.*)/.exec(previous)?.[1] ?? "";
  if (path === "" || /^\s/.test(part)) return true;
  // The address of a proxy may itself contain a list of URLs.
  if (/^(?:ws|http)s?:\/\//i.test(part)) return !path.includes("://");
  return path === "/" && /^[^/?]+:\d+$/.test(part);
}

/** Joins URLs so that `splitAddresses` gives them back, with spaces if commas are ambiguous. */
export function joinAddresses(urls: readonly string[]): string {
  const text = urls.join(",");
  return splitAddresses(text).length === urls.length ? text : urls.join(", ");
}

const TEXT_LIMIT = 16_000;

/** Normalises each address with `parse`, and drops repetitions. One bad address fails the list. */
export function parseAddresses(
  text: string,
  parse: (address: string) => Result<string, string>,
): Result<string, string> {
  if (!text.includes(",")) return parse(text);
  const addresses = text.length > TEXT_LIMIT ? undefined : splitAddresses(text);
  if (addresses === undefined || addresses.length > ADDRESSES_LIMIT) {
    return fail("The list of exporters is too long; name fewer.");
  }

  if (addresses.length < 2) return parse(addresses[0] ?? "");
  const urls = new Set<string>();
  for (const [index, address] of addresses.entries()) {
    const url = parse(address);
    if (!url.ok) return fail(`Address ${index + 1}: ${url.error}`);
    urls.add(url.value);
  }

  return ok(joinAddresses([...urls]));
}
