import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { listedEvents } from "./listed-events.ts";

test("events of one instant keep their order, and only a direct repeat is dropped", () => {
  const asked = { at: instant(5), kind: "client", uuid: "a", text: "The client asks" } as const;
  const sequels = ["local", "proper", "proper", "local"];
  const rows = listedEvents(sequels.map((sequel) => ({ ...asked, sequel })));
  expect(rows.map(({ sequel }) => sequel)).toEqual(["local", "proper", "local"]);
  expect(new Set(rows.map(({ key }) => key)).size).toBe(3);
});
