/** The published type of `details` is what the schema allows. The compiler checks this file. */
import { expectTypeOf, test } from "vitest";
import type { EventData } from "../../clients/export-api/messages.d.ts";

type Details = EventData["details"];

interface Heartbeat {
  type: "heartbeat";
  term?: number;
}

test("a program may write any JSON but null, and must check it before it reads a text", () => {
  expectTypeOf<"ping" | 7 | true | string[] | Heartbeat>().toExtend<Details>();
  expectTypeOf<null>().not.toExtend<Details>();
  expectTypeOf<Details>().not.toExtend<string>();
});
