/** The sample deck, set up as the guide says. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import sirv from "sirv";
import { type Listening, PAGE, httpServer } from "./servers.ts";

export const DECK = readFileSync(new URL("../../samples/deck/index.html", import.meta.url), "utf8");
export const REVEAL = fileURLToPath(new URL(".", import.meta.resolve("reveal.js")));

/** A static host with a deck, and the two folders beside it. `hold` may delay a path's answer. */
export function deckServer(
  deck = DECK,
  hold: (path: string) => unknown = () => {},
): Promise<Listening> {
  const beside = new Map([
    ["reveal", sirv(REVEAL)],
    ["raftglass", sirv(PAGE)],
  ]);

  return httpServer((request, response) => {
    const [path = "", folder = "", rest] = /^\/(\w+)(\/.*)/.exec(request.url ?? "") ?? [];
    const serve = beside.get(folder);
    if (serve === undefined) return void response.setHeader("Content-Type", "text/html").end(deck);

    request.url = rest;
    void Promise.resolve(hold(path)).then(() => serve(request, response));
  });
}
