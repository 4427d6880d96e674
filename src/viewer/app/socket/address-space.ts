/**
 * Classifies an address as loopback, local or public. Browsers restrict requests from a page to a
 * more private address space (https://wicg.github.io/local-network-access/), and from https to
 * `ws://` (https://w3c.github.io/webappsec-mixed-content/).
 */
import { hasBlockedPort } from "#viewer/core/relay/index.ts";

/** `unknown`: a host name that can't be classified without a DNS lookup. */
export type AddressSpace = "loopback" | "local" | "public" | "unknown";

/** The parts of `location` that matter here: where the page itself came from. */
export interface PageLocation {
  readonly protocol: string;
  readonly hostname: string;
}

export interface ConnectionLimits {
  readonly target: AddressSpace;
  /** An https page opens a `ws://` address. Browsers block this, with varying exceptions. */
  readonly isMixedContent: boolean;
  /** The browser may prompt the user for local network access. */
  readonly mayNeedPermission: boolean;
  /** The page is a file: its origin is `null`, which pfsd refuses. */
  readonly isFilePage: boolean;
  /** Browsers block the port, and the page's server can't pass the stream on. */
  readonly isBlockedPort: boolean;
}

export function connectionLimitsOf(
  page: PageLocation,
  url: string,
  hasProxy = false,
): ConnectionLimits {
  const { protocol, hostname } = new URL(url);
  const target = addressSpaceOf(hostname);
  const isFilePage = page.protocol === "file:";

  return {
    target,
    isMixedContent: page.protocol === "https:" && protocol === "ws:",
    mayNeedPermission:
      hostname !== page.hostname &&
      mayNeedPermission(isFilePage ? "loopback" : addressSpaceOf(page.hostname), target),
    isFilePage,
    isBlockedPort: !hasProxy && hasBlockedPort(url),
  };
}

function mayNeedPermission(from: AddressSpace, target: AddressSpace): boolean {
  if (from === "loopback" || target === "public") return false;
  if (target === "loopback") return true;
  // A name may resolve to a local address.
  return from !== "local";
}

/** The space of a host name as `URL.hostname` writes it: IPv4 normalised, IPv6 in brackets. */
export function addressSpaceOf(hostname: string): AddressSpace {
  const name = hostname.toLowerCase().replace(/\.$/, "");
  if (name.startsWith("[")) return spaceOfIpv6(name.slice(1, -1));
  if (/^[0-9]+(\.[0-9]+){3}$/.test(name)) return spaceOfIpv4(name.split(".").map(Number));
  if (name === "localhost" || name.endsWith(".localhost")) return "loopback";
  return name.endsWith(".local") ? "local" : "unknown";
}

function spaceOfIpv4(bytes: readonly number[]): AddressSpace {
  const [first = 0, second = 0] = bytes;
  if (first === 127) return "loopback";

  const local =
    first === 10 ||
    (first === 192 && second === 168) ||
    (first === 172 && second >= 16 && second <= 31) ||
    (first === 169 && second === 254) ||
    // Carrier-grade NAT, which the specification counts as local too.
    (first === 100 && second >= 64 && second <= 127);

  return local ? "local" : "public";
}

function spaceOfIpv6(address: string): AddressSpace {
  if (address === "::1") return "loopback";
  const mapped = /^::ffff:([0-9a-f]{1,4}):([0-9a-f]{1,4})$/.exec(address);
  if (mapped !== null) {
    const high = parseInt(mapped[1] ?? "0", 16);
    return spaceOfIpv4([high >> 8, high & 255]);
  }
  return /^(f[cd]|fe[89ab])[0-9a-f]/.test(address) ? "local" : "public";
}
