import { describe, expect, it } from "vitest";
import { canonicalJson } from "./trace.ts";
import { advance, createTrace, createWorld, seconds, setupOf } from "../index.ts";

describe("a trace", () => {
  it("has the SHA-256 of nothing while nothing has happened", () => {
    expect(createTrace().hash()).toBe(
      "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
    );
  });

  it("can return its hash at any time without changing it", () => {
    const traced = createTrace();
    const silent = createTrace();
    let facts = 0;

    const onFact: typeof traced.onFact = (fact, world) => {
      traced.onFact(fact, world);
      facts += 1;
      if (facts % 100 === 0) traced.hash();
      silent.onFact(fact, world);
    };

    advance(createWorld(setupOf()), seconds(1), { onFact });
    expect(facts).toBeGreaterThan(100);
    expect(traced.hash()).toBe(silent.hash());
    expect(traced.hash()).toMatch(/^[0-9a-f]{64}$/);
  });

  it("gives equal text for equal values, in any order of keys", () => {
    expect(canonicalJson({ b: [1, { d: undefined, c: null }], a: "ä\n" })).toBe(
      canonicalJson({ a: "ä\n", b: [1, { c: null }] }),
    );
    expect(canonicalJson({ b: 1, a: [true, "x"] })).toBe('{"a":[true,"x"],"b":1}');
  });
});
