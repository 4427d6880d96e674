import * as fc from "fast-check";
import { expect, it } from "vitest";
import { lettersThatFit, nameCutter } from "./cut-names.ts";

it.each([
  ["10.0.N.17:2380", 8, "10.0.12…"],
  ["10.0.N.17:2380", 0, "…12…"],
  ["127.0.0.1:213N", 10, "127…21312"],
  ["node-N", 5, "no…12"],
  ["production-kubernetes-etcd-N-storage.frankfurt", 13, "prod…etcd-12…"],
])("%s in %i letters is %s", (pattern, letters, expected) => {
  const cut = nameCutter(() => ["1", "2", "12"].map((n) => pattern.replace("N", n)));
  expect(cut(pattern.replace("N", "12"), letters)).toBe(expected);
});

it("keeps each part that differs, however little room there is", () => {
  const names = ["east", "west"].flatMap((site) => [1, 2].map((n) => `db-${site}-rack-${n}.local`));
  const cut = nameCutter(() => names);
  expect(names.map((name) => cut(name, 3))).toEqual(["…e…1…", "…e…2…", "…w…1…", "…w…2…"]);
});

it("never gives two names the same text, even if each has another room", async () => {
  const text = fc.string({ unit: fc.constantFrom("a", "1", "0", ".", "…", "😀"), maxLength: 30 });
  const list = fc.uniqueArray(fc.tuple(text, fc.nat(24)), { selector: ([name]) => name });
  await fc.assert(
    fc.property(list, (pairs) => {
      const cut = nameCutter(() => pairs.map(([name]) => name));
      expect(new Set(pairs.map(([name, letters]) => cut(name, letters))).size).toBe(pairs.length);
    }),
  );
});

it("does not read the other names for one that fits", () => {
  const cut = nameCutter(() => expect.unreachable());
  expect(lettersThatFit("node-1", cut, () => true)).toBe(6);
});
