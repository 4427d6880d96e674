import { expect, it } from "vitest";
import { fail } from "#viewer/core/base/index.ts";
import { sendWrite } from "./send-write.ts";

const ATTEMPT = { id: 1, first: 1, serial: 1, key: "x", value: "1" };
const QUOTA = { kind: "refused", reason: "database space exceeded" } as const;
const RECEIPT = { key: "raftglass/1/serial-1", value: "1", revision: 2 };

it.each([
  ["no receipt", "refused", { revision: 2, pairs: [] }],
  ["a receipt", "error", { revision: 2, pairs: [RECEIPT] }],
  ["a store that doesn't answer", "error", undefined],
])("takes a quota error with %s for %s", async (_, kind, range) => {
  const client = { write: () => Promise.resolve(fail(QUOTA)), peek: () => Promise.resolve(range) };
  expect(await sendWrite(client, ATTEMPT)).toEqual(fail({ ...QUOTA, kind }));
});
