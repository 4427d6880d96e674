import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { arrowsOf, createSequenceFixture } from "#tests/support/core/sequence-fixture.ts";
import { readDetails } from "#viewer/core/protocol/details.ts";
import { MAX_SEARCH_LENGTH, parseSearch, quotedForSearch } from "./sequence-search.ts";

function gestures(text: string): unknown {
  const parsed = parseSearch(text);
  if (!parsed.ok) return parsed.error;
  const say = ({ key, text: gesture }: { key: string; text: string }): string =>
    `${key}=${gesture}`;
  return [...parsed.value.include.map(say), ...parsed.value.exclude.map((one) => `-${say(one)}`)];
}

describe("a search", () => {
  it.each([
    ["", []],
    ["   ", []],
    ["kind:append-entries from:node-2", ["kind=append-entries", "from=node-2"]],
    ["KIND:Heartbeat  to:B", ["kind=heartbeat", "to=b"]],
    ['node:"my node" outcome:dropped', ["node=my node", "outcome=dropped"]],
    ["vote -kind:heartbeat -reply", ["word=vote", "-kind=heartbeat", "-word=reply"]],
    ['"10:00" append-entries', ["word=10:00", "word=append-entries"]],
    ["10.0.0.1:4000", ["word=10.0.0.1:4000"]],
    ['kind:""', "Nothing follows kind:."],
    ["from:", "Nothing follows from:."],
    ["from: node-1", "Nothing follows from:."],
    ["-", "Nothing follows “-”."],
    ["term:7 -TERM:2..14", ["term=7", "-term=2..14"]],
    ["term:seven", "“seven” is not a term. Use term:3, or term:3..5 for 3 to 5."],
    ["term:3..", expect.stringContaining("is not a term")],
    ["term:-1", expect.stringContaining("is not a term")],
    ["term:", "Nothing follows term:."],
    ["outcome:lost", "Unknown outcome “lost”. Use delivered, dropped or refused."],
    ['from:"node', "The quote before “node” is not closed."],
    ['no"de', expect.stringContaining("quotation mark stands inside")],
    ["host:a", expect.stringMatching(/^Unknown filter “host:”. Use kind:, from:, to:/)],
    ["x".repeat(MAX_SEARCH_LENGTH + 1), expect.stringContaining("at most 400 characters")],
    [Array.from({ length: 40 }, () => "x").join(" "), "A search has at most 32 words."],
  ])("%s", (text, expected) => {
    expect(gestures(text)).toEqual(expected);
  });

  it("is understood or answered with a sentence, whatever is typed", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary", maxLength: 60 }), (text) => {
        const parsed = parseSearch(text);
        if (!parsed.ok) expect(parsed.error).toMatch(/\.$/);
      }),
    );
  });

  it("finds a name again that was put behind a key", () => {
    for (const name of ["node-2", "my node", "a:b", "-x"]) {
      expect(gestures(`from:${quotedForSearch(name)}`)).toEqual([`from=${name}`]);
    }
  });
});

describe("what a search shows", () => {
  const fixture = createSequenceFixture();
  const nodes = [
    { uuid: "u1", commonName: "node-1" },
    { uuid: "u2", commonName: "node-2" },
    { uuid: "u3", commonName: "Alpha Centauri" },
  ];

  fixture.receive(0, { type: "state", nodes });
  fixture.send(100, "u1", "u2");
  fixture.send(200, "u2", "u1", { details: "heartbeat-reply" });
  fixture.send(300, "u2", "u3", { details: "append-entries", outcome: "dropped" });
  fixture.send(400, "u3", "u3", { details: "write" });

  const found = (text: string, hiddenKinds?: ReadonlySet<string>): string[] => {
    const parsed = parseSearch(text);
    if (!parsed.ok) throw new Error(parsed.error);
    const more = { search: parsed.value, ...(hiddenKinds && { hiddenKinds }) };
    return arrowsOf(fixture.scene(0, 1_000, more)).map((line) => line.split(":")[0]!);
  };

  const beat = "heartbeat from node-1 to node-2";
  const answer = "heartbeat-reply from node-2 to node-1";
  const append = "append-entries from node-2 to Alpha Centauri";
  const write = "write from Alpha Centauri to itself";

  it.each([
    ["", [beat, answer, append, write]],
    ["kind:heartbeat", [beat]],
    ["kind:heartbeat kind:write", [beat, write]],
    ["heartbeat", [beat, answer]],
    ["kind:append-entries from:node-2", [append]],
    ["kind:append-entries from:node-1", []],
    ["from:u2", [answer, append]],
    ['to:"alpha centauri"', [append, write]],
    ["node:node-1", [beat, answer]],
    ["outcome:dropped", [append]],
    ["-kind:heartbeat -outcome:dropped", [answer, write]],
    ["alpha write", [write]],
    ["nothing-like-it", []],
  ])("“%s”", (text, expected) => {
    expect(found(text)).toEqual(expected);
  });

  it("leaves out the hidden kinds as the graph does", () => {
    expect(found("node:node-1", new Set(["heartbeat"]))).toEqual([answer]);
  });
});

describe("a search for a kind", () => {
  function finds(kind: string, sent: unknown): boolean {
    const fixture = createSequenceFixture();
    fixture.receive(0, { type: "state", nodes: [{ uuid: "a" }, { uuid: "b" }] });
    fixture.send(100, "a", "b", readDetails(sent));
    const parsed = parseSearch(`kind:"${kind}"`);
    if (!parsed.ok) throw new Error(parsed.error);
    return arrowsOf(fixture.scene(0, 1_000, { search: parsed.value })).length > 0;
  }

  // In 0.6.0 a kind was the whole text, and in 0.7.0 mostly its first word.
  it.each<[unknown, string[]]>([
    ["log append", ["log append", "log"]],
    ["log append-reply", ["log append-reply", "log"]],
    [{ type: "client read" }, ["client"]],
    [{ type: "log append", reply: true }, ["log-reply"]],
    ["step-2", ["step-2", "step"]],
    ["step-2-reply", ["step-2-reply", "step", "step-reply"]],
    ["heartbeat overdue by 3s", ["heartbeat overdue by 3s", "heartbeat"]],
    ["VoteGranted(false)", ["VoteGranted(false)", "VoteGranted"]],
    ["request-vote term=2 granted=true", ["request-vote …"]],
  ])("finds %j under the names of every release", (sent, kinds) => {
    expect(kinds.filter((kind) => finds(kind, sent))).toEqual(kinds);
  });

  it.each([
    ["log idle", "log append"],
    ["heartbeat-reply term=3", "heartbeat"],
    ["heartbeat reply=true", "heartbeat"],
    ["heartbeat overdue", "heartbeat"],
  ])("doesn't find %j as %j", (sent, kind) => {
    expect(finds(kind, sent)).toBe(false);
  });
});
