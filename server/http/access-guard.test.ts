import { describe, expect, it } from "vitest";
import {
  ACCESS_ROWS,
  type AccessRow,
  type AccessVerdict,
  GUARDS,
} from "#tests/support/server/access-fixture.ts";
import { createAccessGuard, parseToken } from "./access-guard.ts";

/** As it is decided for a request. */
function verdictOn({ guard, host, origin }: AccessRow): AccessVerdict {
  const reachedAs = GUARDS[guard].hostOf(host);
  if (reachedAs === undefined) return "host";
  return GUARDS[guard].allowsOrigin(origin, reachedAs) ? "in" : "origin";
}

describe("the guard", () => {
  it("follows a hundred examples", () => {
    expect(ACCESS_ROWS.length).toBeGreaterThanOrEqual(100);
  });

  it.each(ACCESS_ROWS)("$guard: Host $host and Origin $origin: $verdict", (row) => {
    expect(verdictOn(row)).toBe(row.verdict);
  });

  it.each([
    ["LAB.example:1", "lab.example"],
    ["[0:0:0:0:0:0:0:1]:10101", "[::1]"],
  ])("names us as a URL does: %s", (header, name) => {
    expect(GUARDS.named.hostOf(header)).toBe(name);
  });

  it("accepts the whole token and nothing else", () => {
    const token = "a".repeat(16);
    const guard = createAccessGuard({ host: "0.0.0.0", hosts: [], origins: [], token });
    const tried = [token, `${token}b`, `b${token}`, token.slice(1), token.toUpperCase(), ""];
    expect(tried.filter((text) => guard.isAuthorized(`/?token=${text}`, {}))).toEqual([token]);
  });

  it("takes a chosen token of 16 to 128 characters", () => {
    const lengths = [15, 16, 128, 129].filter((length) => parseToken("a".repeat(length)).ok);
    expect(lengths).toEqual([16, 128]);
  });

  it("prints the link with the token, and never a token that was chosen", () => {
    const allowed = { host: "0.0.0.0", hosts: [], origins: [], token: "a".repeat(22) };
    expect(createAccessGuard(allowed).linkTo("ws://10.0.0.1:10100")).toBe(
      `ws://10.0.0.1:10100/?token=${"a".repeat(22)}`,
    );
    const known = createAccessGuard({ ...allowed, tokenIsKnown: true });
    expect(known.linkTo("http://10.0.0.1:10101/")).toBe("http://10.0.0.1:10101/");
    expect(GUARDS.local.linkTo("http://127.0.0.1:10101/")).toBe("http://127.0.0.1:10101/");
  });
});
