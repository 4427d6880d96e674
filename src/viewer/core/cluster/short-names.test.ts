import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { nameCutter } from "./cut-names.ts";
import { shortNodeNames } from "./short-names.ts";

function shortened(...names: readonly string[]) {
  const nodes = names.map((commonName, index) => ({ uuid: `uuid-${index}`, commonName }));
  const { names: short, prefix, suffix } = shortNodeNames(nodes);
  return { names: [...short.values()], prefix, suffix };
}

describe("the part that all names share", () => {
  it("goes, up to a separator", () => {
    expect(
      shortened("raft-eu-central-1a-00", "raft-eu-central-1b-02", "raft-eu-central-2b-07"),
    ).toEqual({ names: ["1a-00", "1b-02", "2b-07"], prefix: "raft-eu-central-", suffix: "" });
  });

  it("stays where only a number would be left", () => {
    expect(shortened("node-1", "node-2")).toEqual({
      names: ["node-1", "node-2"],
      prefix: "",
      suffix: "",
    });
    expect(shortened("raft-eu-central-1", "raft-eu-central-2").names).toEqual([
      "central-1",
      "central-2",
    ]);
  });

  it("goes at the end, too", () => {
    expect(shortened("etcd-0.etcd.default.svc.local", "etcd-1.etcd.default.svc.local")).toEqual({
      names: ["etcd-0", "etcd-1"],
      prefix: "",
      suffix: ".etcd.default.svc.local",
    });
  });

  it("is none of a single name, nor of equal ones, nor of short ones", () => {
    for (const names of [
      ["a-single-long-name"],
      ["the-same-name", "the-same-name"],
      ["s-a", "s-b"],
    ]) {
      expect(shortened(...names).names).toEqual(names);
    }
  });

  it("is found in any script, right to left as well", () => {
    expect(shortened("东京数据中心-节点-甲", "东京数据中心-节点-乙-一二三四").names).toEqual([
      "甲",
      "乙-一二三四",
    ]);
    expect(shortened("مركز-البيانات-شمال", "مركز-البيانات-جنوب")).toMatchObject({
      names: ["شمال", "جنوب"],
      prefix: "مركز-البيانات-",
    });
  });

  it("does not depend on nodes without a name", () => {
    expect(shortened("raft-eu-central-a", "raft-eu-central-b", " ").names).toEqual([
      "a",
      "b",
      "uuid-2",
    ]);
  });
});

describe("a long name", () => {
  it("is cut in the middle", () => {
    const cutMiddle = nameCutter(() => []);
    expect(cutMiddle("abcdefghij", 5)).toBe("ab…ij");
    expect(cutMiddle("abcde", 5)).toBe("abcde");
    expect(cutMiddle("e\u0301e\u0301e\u0301e\u0301", 3)).toBe("e\u0301…e\u0301");
  });

  it("keeps what it differs by", () => {
    const [a = "", b = "", c = ""] = shortened(
      `${"a".repeat(30)}1${"b".repeat(30)}`,
      `${"a".repeat(30)}2${"b".repeat(30)}`,
      `${"a".repeat(30)}2${"b".repeat(28)}x${"b".repeat(30)}`,
    ).names;
    expect(a).toBe(`aaaa…${"a".repeat(17)}1…`);
    expect(new Set([a, b, c]).size).toBe(3);
  });

  it("of any text stays different from the others, and short", async () => {
    const name = fc.string({ unit: fc.constantFrom("a", "b", "-", "é", "م", "😀"), maxLength: 60 });
    await fc.assert(
      fc.property(fc.uniqueArray(name, { maxLength: 8 }), (names) => {
        const named = [...new Set(names.map((text) => text.trim()).filter((text) => text !== ""))];
        const short = shortened(...named).names;
        expect(new Set(short).size).toBe(named.length);
        for (const text of short) expect(Array.from(text).length).toBeLessThanOrEqual(24);
      }),
    );
  });

  it("a megabyte long is no hardship, and hostile characters are marked", () => {
    expect(shortened("x".repeat(1_000_000), "y\u202e").names).toEqual([
      "xxxxxxxxxxxx…xxxxxxxxxx…",
      "y\u{fffd}",
    ]);
  });
});
