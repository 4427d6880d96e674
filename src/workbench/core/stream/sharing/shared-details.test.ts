import * as fc from "fast-check";
import { expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import {
  type EventMessage,
  UNREAD,
  decode,
  isReply,
  isVoteGranted,
  usualKindOf,
  withMemberNames,
} from "#viewer/core/protocol/index.ts";
import { SharedFrames } from "./shared-frames.ts";

const NAMES = ["oak", "elm"];
const STATE = JSON.stringify({
  type: "state",
  data: { nodes: NAMES.map((commonName, index) => ({ uuid: `u${index}`, commonName })) },
});

function frameOf(details: unknown): string {
  return JSON.stringify({ type: "event", data: { source: "u0", target: "u1", details } });
}

function shared(...all: unknown[]): readonly string[] {
  const frames = new SharedFrames();
  frames.share(STATE);
  return all.map((details) => frames.share(frameOf(details)));
}

function detailsIn(frame = ""): unknown {
  return (JSON.parse(frame) as { data: { details: unknown } }).data.details;
}

function read(frame = ""): EventMessage {
  const decoded = requireValue(decode(frame)[0], "a message");
  if (!decoded.ok || decoded.value.type !== "event") throw new Error(`No event: ${frame}`);
  return withMemberNames(decoded.value, NAMES);
}

function oneOf(choices: string): fc.Arbitrary<string> {
  return fc.constantFrom(...choices.split("|"));
}

function proofOf(event: EventMessage): unknown {
  const { details, payload } = event;
  return [
    usualKindOf(details),
    details.endsWith(UNREAD),
    isReply(details),
    isVoteGranted(event),
    payload,
  ];
}

it.each<[unknown, unknown]>([
  ["write-request db/primary FAKE-details", "write-request …"],
  ["mkdir /home/ann", "mkdir …"],
  ["mkdir photos", "mkdir α"],
  ["auth swordfish", "auth α"],
  ["auth:swordfish", "auth:α…"],
  ["auth swordfish-reply", "auth α-reply"],
  ["unlink divorce-papers", "unlink α-β"],
  [{ op: "auth swordfish" }, { op: "auth α" }],
  ["set motd=hello", "set α…=β…"],
  [
    "append-entries prev=40/1 entries=[put y, put z]",
    "append-entries prev=40/1 entries=[… y, … z]",
  ],
  ["heartbeat to FAKE-host", "heartbeat to …"],
  ["heartbeat term=3 cluster=prod", "heartbeat term=3 α…=β…"],
  ["heartbeat late by 300ms", "heartbeat α… by 01β…"],
  ["vote-granted term=2 reason=FAKE", "vote-granted term=2 reason=…"],
  ["vote-granted FAKE=false", "vote-granted α…=false"],
  ["ping elm FAKE 7", "ping elm α… 01…"],
  ["op-7f3a-reply", "op-01α…-reply"],
  ["pay 4111 1111", "pay 01… 02…"],
  ["put user FAKE", "put α β"],
  ["<password>FAKE</password>", "<α…>β…>"],
  [
    { type: "put", key: "FAKE", pin: 4711, term: 2 },
    { type: "put", "α…": "β…", "γ…": "…", term: 2 },
  ],
  ['{"type":"heartbeat","shard":3}', '{"type":"heartbeat","…":"…"}'],
  [4711, 0],
])("shares %j as %j", (sent, expected) => {
  const [frame] = shared(sent);
  expect(detailsIn(frame)).toEqual(expected);
  expect(proofOf(read(frame))).toEqual(proofOf(read(frameOf(sent))));
});

it.each([
  "heartbeat",
  "tick",
  "leader-lease-renewal",
  "Install Snap Shot",
  "heartbeat overdue",
  "log append-reply",
  "gimme ballot",
  "please vote for me",
  "phase-2",
  "ballot #4 ack",
  "probe-reply from elm",
  "RequestVote from oak for term 2",
  "AppendEntriesArgs{Term: 2, LeaderId: oak, PrevLogIndex: 40}",
  "/raft.Raft/RequestVote",
  { type: 3, index: 9 },
  { RequestVote: { term: 3 } },
])("leaves %j as it is", (sent) => {
  expect(detailsIn(shared(sent)[0])).toEqual(sent);
});

it("gives equal words equal placeholders, and others other ones", () => {
  const details = shared("sync 1 data7", "sync 1 rest", "sync 1 data8", "sync 1 rest");
  expect(details.map(detailsIn)).toEqual(["sync 1 α01…", "sync 1 β…", "sync 1 α02…", "sync 1 β…"]);
});

it("keeps different kinds apart, and a reply with its call", () => {
  const frames = shared("leader lease renewal", "leader lease ended", "leader lease renewal-reply");
  const kinds = frames.map((frame) => read(frame).details);
  expect(kinds).toEqual(["leader α β", "leader α γ", "leader α β-reply"]);
});

it("keeps details that were too long to prove anything from proving it", () => {
  const [frame] = shared(`heartbeat ${"term=1 ".repeat(200)}`);
  expect(read(frame).details).toBe(`heartbeat${UNREAD}`);
});

it("proves what its source proved, and has no secret, whatever follows the name", async () => {
  const name = oneOf(
    "heartbeat|AppendEntries|request-vote|pre-vote|vote-granted|vote-denied|request-vote-reply|" +
      "heartbeat-reply|tick|log append|copy-reply|op-7",
  );
  const word = oneOf(
    "term|index|entries|granted|reply|to|candidate|error|value|oak|false|true|no|not|denied|0|1|" +
      '47110815|/zQ/a|zQ|zQ7|7zQ|a.zQ|zQ@b|✓|[zQ]|"zQ zQ"',
  );
  const text = fc
    .array(fc.tuple(fc.constantFrom(" ", "=", ": ", ", ", " #"), word), { maxLength: 6 })
    .map((parts) => parts.flat().join(""));
  const fields = fc.dictionary(word, fc.oneof(word, fc.boolean(), fc.nat(2)), { maxKeys: 4 });

  const details = fc.oneof(
    fc.tuple(name, text).map(([first, rest]) => `${first} term=2${rest}`),
    fc.tuple(name, text).map(([first, rest]) => `${first} to${rest}`),
    fc
      .tuple(oneOf("auth|heartbeat|vote-granted"), text)
      .map(([first, rest]) => `${first} zQ${rest}`),
    fc.tuple(name, fields).map(([type, rest]) => ({ type, ...rest })),
  );

  await fc.assert(
    fc.property(details, (sent) => {
      const [frame] = shared(sent);
      expect(frame).not.toContain("zQ");
      expect(proofOf(read(frame))).toEqual(proofOf(read(frameOf(sent))));
    }),
    { numRuns: 1_000 },
  );
});

it("gives an event for any JSON, which proves no more than its source", async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.jsonValue(), fc.string({ unit: "binary" })), (sent) => {
      expect(proofOf(read(shared(sent)[0]))).toEqual(proofOf(read(frameOf(sent))));
    }),
  );
});
