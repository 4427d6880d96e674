import * as fc from "fast-check";
import { expect, it } from "vitest";
import { assert } from "../base/index.ts";
import {
  type EventMessage,
  decode,
  detailsLabel,
  encode,
  isVoteGranted,
  readsAsReply,
} from "./index.ts";

function eventWith(details: unknown): EventMessage {
  const [read] = decode(JSON.stringify({ type: "event", data: { source: "a", details } }));
  assert(read?.ok === true && read.value.type === "event", "any details make an event");
  return read.value;
}

it.each([
  [{ type: "request-vote-reply", granted: true }, true],
  [{ RequestVoteResponse: { vote_granted: false } }, false],
  ["request-vote-reply term=3 granted=False", false],
  ["request-vote-reply granted", true],
  ["request-vote-reply term=3 denied", false],
  ["vote-granted term=3", true],
  ["vote-granted granted=false", false],
  ["VoteGranted(false)", undefined],
  ["request-vote term=2 granted=true", undefined],
  ["request-vote-reply not granted", undefined],
  ["request-vote-reply term=3", undefined],
])("reads the vote in %j as %s", (sent, isGranted) => {
  expect(isVoteGranted(eventWith(sent))).toBe(isGranted);
});

it("keeps a reply whose answer is not understood a reply", () => {
  expect(readsAsReply(eventWith("VoteGranted(false)").details)).toBe(true);
});

it.each([
  ["write-request put no-reply@example.com", "write-request"],
  ["ack in-reply-to=7", "ack"],
])("finds no reply's name inside the value of %j", (sent, kind) => {
  expect(eventWith(sent).details).toBe(kind);
});

it("keeps nothing twice if the details are their own kind", () => {
  const details = "log append";
  expect(eventWith(details)).toEqual({ type: "event", source: "a", target: "", details });
});

it("takes null for no details", () => {
  expect(eventWith(null).details).toBe("");
});

it("passes any details on as they were sent", async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.jsonValue(), fc.string({ unit: "binary" })), (sent) => {
      expect(encode(eventWith(sent))).toContain(`"details":${JSON.stringify(sent ?? "")}`);
    }),
  );
});

it("can encode details of any depth again", () => {
  const deep = "[".repeat(50_000) + "]".repeat(50_000);
  const [read] = decode(`{"type":"event","data":{"details":${deep}}}`);
  expect(read?.ok === true && encode(read.value)).toContain("[[null]]");
});

it.each([
  { type: "login", user: { password: "hunter22" } },
  { type: "put", key: "db_password", value: "hunter22" },
  '{"type":"put","key":"db_password","value":"hunter22"}',
  "[dial] nats://user:hunter@broker1:4222",
  { args: ["--token", "hunter22"] },
  "login password:hunter",
  "auth Bearer hunterHunterHunter",
  `${"x".repeat(175)} https://me:hunter22${"2".repeat(300)}@host/`,
])("keeps a secret out of the kind and the label (%#)", (sent) => {
  expect(eventWith(sent).details + detailsLabel(sent)).not.toContain("hunter");
});
