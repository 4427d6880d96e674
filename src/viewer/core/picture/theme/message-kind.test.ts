/** The looks of messages must not promise more than the messages say. */
import { expect, test } from "vitest";
import { kindStyle } from "./message-kind.ts";

test("the reply to a write is grey, since a write that will be lost gets it too", () => {
  expect(kindStyle("write-request-reply").color).toEqual(kindStyle("heartbeat").color);
});
