import { expect, it } from "vitest";
import { TemplateTable } from "./templates.ts";

it("stores a list with null, and tells it from one with an empty object", () => {
  const table = new TemplateTable();
  const places = [null, {}, null].map((item) => table.indexOf({ members: [item] }, []));
  expect(places).toEqual([0, 1, 0]);
});
