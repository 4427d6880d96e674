import { describe, expect, test } from "vitest";
import { mayGetLiveData, mayGetResponses, parseOrigins } from "./trusted-origins.ts";
import { isFramedBySameOrigin } from "./same-origin.ts";

const OWN = "https://raft.example";
const A = "https://a.example";
const around = (origin: string, allowedOrigins: readonly string[] = []) => ({
  origin,
  ownOrigin: OWN,
  allowedOrigins,
});

describe("who the page around is", () => {
  test.each([
    [OWN, [], true, true],
    [A, [], true, false],
    [A, [A], true, true],
    ["https://b.example", [A], false, false],
    [OWN, [A], true, true],
    ["null", [], false, false],
    ["file://", [], false, false],
    ["", [], false, false],
  ])("%s, where %j may frame it: answered %s, hears live %s", (origin, named, answered, live) => {
    expect([mayGetResponses(around(origin, named)), mayGetLiveData(around(origin, named))]).toEqual(
      [answered, live],
    );
  });

  test("the server's list", () => {
    expect(parseOrigins(`${A} ${OWN}`)).toEqual([A, OWN]);
    expect(parseOrigins(undefined)).toEqual([]);
  });

  test("only a single frame in a page of the same origin is its own", () => {
    const location = { origin: OWN };
    const parent = { location: { origin: OWN } };
    const framed = (page: object): boolean => isFramedBySameOrigin(page as Window);
    expect(framed({ location, parent, top: parent })).toBe(true);
    expect(framed({ location, parent, top: {} })).toBe(false);
    const other = { location: { origin: A } };
    expect(framed({ location, parent: other, top: other })).toBe(false);

    const closed = {
      get location(): never {
        throw new Error("SecurityError");
      },
    };

    expect(framed({ location, parent: closed, top: closed })).toBe(false);
  });
});
