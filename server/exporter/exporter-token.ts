/** An exporter's token: how a command sends it, and how it is kept from that command's viewers. */
import { TOKEN_PARAMETER } from "#viewer/core/base/index.ts";
import { hideSecrets } from "../http/address.ts";

export const EXPORTER_TOKEN_VARIABLE = "RAFTGLASS_EXPORTER_TOKEN";

/** The exporters that a page's link has led to, but that don't take that page's token. */
const strangers = new Set<string>();

export function withholdTokenFrom(url: string): void {
  strangers.add(new URL(url).host);
}

/**
 * Adds the variable's token to an address from the command line, unless that has its own. It goes
 * into the query, which every exporter with a token reads, since browsers have no other way.
 */
export function withExporterToken(url: string): string {
  const token = process.env[EXPORTER_TOKEN_VARIABLE]?.trim() ?? "";
  if (token === "") return url;

  const { host, searchParams } = new URL(url);
  if (searchParams.has(TOKEN_PARAMETER) || strangers.has(host)) return url;
  return `${url}${url.includes("?") ? "&" : "?"}${TOKEN_PARAMETER}=${encodeURIComponent(token)}`;
}

/** The address as viewers may know it: without the parameters that hold a secret. */
export function withoutSecrets(url: string): string {
  const address = new URL(url);
  const secrets = [...address.searchParams].filter(([name, value]) => {
    const parameter = `?${name}=${encodeURIComponent(value)}`;
    return name === TOKEN_PARAMETER || hideSecrets(parameter) !== parameter;
  });
  for (const [name] of secrets) address.searchParams.delete(name);
  return secrets.length === 0 ? url : address.href;
}

/** Whether the command sends that exporter a secret. */
export function needsSecret(url: string): boolean {
  const sent = withExporterToken(url);
  return withoutSecrets(sent) !== sent;
}
