/** Finds the member that an address belongs to. */

export function isAddress(name: string): boolean {
  return /^(?:\w+:)?(?:[\w.-]+|\[[\w:.%]+\]):\d+$/.test(name);
}

export function hostOf(address: string): string {
  return address.replace(/^(?:tcp|ssl):/, "").replace(/(?<!^[\da-f]*:[\da-f:]*):\d+$/, "");
}

export function isLoopback(host: string): boolean {
  return /^(?:127\.|localhost$|\[::1\]$)/.test(host);
}

/**
 * Whether this is a listen address such as `0.0.0.0:8300`, which stands for any address of a host.
 */
export function isWildcardAddress(address: string): boolean {
  return /^(?:0\.0\.0\.0|\[[0:]+\]|::|\*)?:\d+$/.test(address);
}

/**
 * Returns a lookup of members by address. An unknown address goes to the only member on its host.
 */
export function addressBook<Member>(
  byName: ReadonlyMap<string, Member>,
): (address: string) => Member | undefined {
  const byHost = new Map<string, Member | undefined>();
  for (const [name, member] of byName) {
    const host = hostOf(name);
    if (host === name || isLoopback(host)) continue;
    byHost.set(host, byHost.has(host) && byHost.get(host) !== member ? undefined : member);
  }
  return (address) => byName.get(address) ?? byHost.get(hostOf(address));
}
