/** What a resume point keeps of the time that a reload doesn't read again. */
import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { SessionOutline } from "./session-outline.ts";
import type { SessionWriter } from "./session-writer.ts";

it("keeps the gap between the end of a stream and the exporter's return", () => {
  const state: Message = { type: "state", nodes: [{ uuid: "a", state: "leader" }] };
  const { inbox, live } = fakePage();
  inbox.onFrame({ at: START, wire: encode(state) });
  const outline = new SessionOutline(live, START);
  outline.onStatus({ type: "ended", at: instant(100) });
  outline.onStatus({ type: "open", at: instant(9_000) });
  outline.add(state, instant(9_000));
  const writer = { id: "session", end: () => undefined } as unknown as SessionWriter;
  const last = outline.resumePoint(writer, 0)?.elections.at(-1);
  expect(last?.at).toBe(9_000);
  expect(last?.wire).toContain('"afterGap":true');
});
