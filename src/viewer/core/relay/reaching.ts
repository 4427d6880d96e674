/** What the page and the commands both need to know about reaching an exporter. */

/** How a page can get an exporter's stream: by itself, only through the command, or not now. */
export type PageAccess = "direct" | "through" | "none";

/** The ports of other protocols: https://fetch.spec.whatwg.org/#port-blocking */
const BLOCKED_PORTS: ReadonlySet<number> = new Set([
  1, 7, 9, 11, 13, 15, 17, 19, 20, 21, 22, 23, 25, 37, 42, 43, 53, 69, 77, 79, 87, 95, 101, 102,
  103, 104, 109, 110, 111, 113, 115, 117, 119, 123, 135, 137, 139, 143, 161, 179, 389, 427, 465,
  512, 513, 514, 515, 526, 530, 531, 532, 540, 548, 554, 556, 563, 587, 601, 636, 989, 990, 993,
  995, 1719, 1720, 1723, 2049, 3659, 4045, 4190, 5060, 5061, 6000, 6566, 6665, 6666, 6667, 6668,
  6669, 6679, 6697, 10080,
]);

/** Whether browsers refuse to connect to the port of this normalised URL. */
export function hasBlockedPort(url: string): boolean {
  return BLOCKED_PORTS.has(Number(/^\w+:\/\/[^/?]+:(\d+)(?:[/?]|$)/.exec(url)?.[1]));
}

/**
 * An exporter's address for a suggested command. A path or query may hold a secret, and a host may
 * hold characters that a shell acts on, so those get a placeholder.
 */
export function shellAddress(url: string): string {
  const plain = /^(wss?:\/\/\w[\w.-]*(?::\d+)?)\/?$/.exec(url)?.[1];
  return plain?.replace(/^ws:\/\/(?=.*:)/, "") ?? "ADDRESS";
}

/** What to do about a WebSocket close code. Undefined for the codes of a stop or a restart. */
export function closeAdvice(code = 1005): string | undefined {
  // A violated policy, "unauthorized" and "forbidden".
  if ([1008, 3000, 3003].includes(code)) {
    return "The exporter refuses this viewer. Check the token and the path in the address.";
  }
  if (code === 1013) return "The exporter is busy, or this viewer was too slow.";
  const isStop = [1000, 1001, 1005, 1006, 1012].includes(code);
  return isStop ? undefined : "Check the exporter's log for the cause.";
}
