/** Serves the benchmark's pages on a free port. */
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import sirv from "sirv";
import { FACTS_QUERY, type ServerFacts } from "#viewer/core/base/index.ts";

/** `facts` are the answer to a page that asks its server what to show. */
export async function servePages(
  folder: string,
  facts: ServerFacts = {},
): Promise<{ url: string; close(): void }> {
  const serve = sirv(folder);
  const server = createServer((request, response) => {
    // As our own server does: the browser then starts a process for the page.
    response.setHeader("Cross-Origin-Opener-Policy", "same-origin");
    if (request.url?.endsWith(FACTS_QUERY)) {
      response.end(JSON.stringify(facts));
    } else {
      serve(request, response);
    }
  });

  await new Promise<void>((resolve) => {
    server.listen(0, "127.0.0.1", resolve);
  });
  const { port } = server.address() as AddressInfo;

  return { url: `http://127.0.0.1:${port}`, close: () => void server.close() };
}
