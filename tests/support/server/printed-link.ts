/** Asks a page's server as the page does: with the token of the link that the command printed. */
import { FACTS_QUERY, type ServerFacts } from "#viewer/core/base/index.ts";

export function tokenIn(link: string | URL): string {
  return new URL(link).searchParams.get("token") ?? "";
}

export function fetchWithToken(path: string, link: string | URL): Promise<Response> {
  return fetch(new URL(path, link), { headers: { Authorization: `Bearer ${tokenIn(link)}` } });
}

export async function factsAt(link: string | URL): Promise<ServerFacts> {
  return (await (await fetchWithToken(FACTS_QUERY, link)).json()) as ServerFacts;
}
