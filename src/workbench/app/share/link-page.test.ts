/** Which page a shared link opens. */
import { expect, it } from "vitest";
import { type LinkFacts, linkPage } from "./link-page.ts";

const A = "ws://a:10100/";
const B = "ws://b:10100/";
const C = "ws://c:10100/";
const href = "http://a:10100/";
const facts: LinkFacts = { href, served: `${A},${B}`, watched: A, listed: [], isConnected: true };

it.each([
  ["its own daemon", {}, href],
  ["the member that has taken over", { watched: B }, "http://b:10100/"],
  ["a member that joined later", { watched: C, listed: [B, C] }, "http://c:10100/"],
  ["itself, if another cluster is watched", { watched: C, listed: [C] }, href],
  ["itself, if no daemon served it", { served: undefined, watched: B, listed: [A, B] }, href],
  ["itself, if a recording is open", { watched: undefined }, href],
])("the page links to %s", (_name, change, expected) => {
  const page = linkPage({ ...facts, ...change });
  expect(page).toEqual({ href: expected, isDown: false });
});

it("says that no member answers", () => {
  const page = linkPage({ ...facts, watched: B, isConnected: false });
  expect(page).toEqual({ href: "http://b:10100/", isDown: true });
});
