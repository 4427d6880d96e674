/** The other names of `?exporter=`, and `&port=`. */
import { expect, test } from "vitest";
import { parseExporters } from "#viewer/app/socket/index.ts";
import { withoutAliases } from "./exporter-aliases.ts";
import { readAddress, withSource } from "./page-address.ts";

const PAGE = "http://127.0.0.1:10101/";

function exporterIn(query: string): string {
  return readAddress(withoutAliases(PAGE + query)).exporter ?? "";
}

test.each([
  ["?host=a", "a"],
  ["?ws=ws://a:1/x", "ws://a:1/x"],
  ["?url=wss://a/", "wss://a/"],
  ["?server=a:1", "a:1"],
  ["?port=2&host=a", "a:2"],
  ["?host=a&port=", "a"],
  ["?host=a,b:1,c&port=2", "a:2,b:1,c:2"],
  ["?host=::1&port=2", "[::1]:2"],
  ["?host=[::1]&port=2", "[::1]:2"],
  ["?host=[::1]:1&port=2", "[::1]:1"],
  ["?url=wss://a/x&port=2", "wss://a:2/x"],
  ["?url=wss://a:1/x&port=2", "wss://a:1/x"],
  ["?host=b&exporter=a", "a"],
  ["?exporter=&host=b", "b"],
])("%s names the exporter %s", (query, exporter) => {
  expect(exporterIn(query)).toBe(exporter);
});

test.each(["", "?exporter=a:1&embed", "?port=1", "?host=#run=x"])("%j stays as it is", (rest) => {
  expect(withoutAliases(PAGE + rest)).toBe(PAGE + rest);
});

test.each(["0", "70000", "x", "1,b", "1@b", "1/b", "$'"])("the port %s is refused", (port) => {
  expect(parseExporters(exporterIn(`?host=a&port=${port}`)).ok).toBe(false);
  expect(parseExporters(exporterIn(`?ws=ws://a&port=${port}`)).ok).toBe(false);
});

test("no alias keeps a token in the address, or outlives its source", () => {
  const href = withoutAliases(`${PAGE}?ws=ws://a/?token=secret&url=ws://b/?token=secret&x=1#y`);
  expect(withSource(href, readAddress(href).exporter, undefined)).not.toContain("secret");
  expect(withSource(href, undefined, undefined)).toBe(`${PAGE}?x=1#y`);
});
