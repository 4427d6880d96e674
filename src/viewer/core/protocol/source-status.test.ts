import { expect, test } from "vitest";
import { readStatus } from "./source-status.ts";

const BARE = { state: "healthy", sentence: "a leads." };

test("unreadable fields of a status are left out, since the journal keeps only JSON", () => {
  const odd = { since: "now", headline: 1, leaders: {}, lastSigns: [null, { member: "a" }] };
  expect(readStatus({ ...BARE, ...odd })).toStrictEqual({ ...BARE, lastSigns: [] });
});

test.each([null, { ...BARE, state: "fine" }, { state: "healthy" }])("%j is no status", (json) => {
  expect(readStatus(json)).toBeUndefined();
});
