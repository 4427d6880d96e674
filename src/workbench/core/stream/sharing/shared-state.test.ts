import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseNodeState } from "#viewer/core/protocol/index.ts";
import { CutNames } from "./cut-names.ts";
import { SharedFrames } from "./shared-frames.ts";

/** Shares a state in a `state` and then in a `nodechange`, which must agree. */
function shared(state: string, origin?: object, cutNames?: CutNames): string {
  const frames = new SharedFrames(cutNames);
  const share = (type: string, data: object) =>
    (JSON.parse(frames.share(JSON.stringify({ type, data }))) as Frame).data;

  const node = { uuid: "u0", state };
  const { nodes } = share("state", { nodes: [node, { uuid: "u1", commonName: "elm" }], origin });
  const changed = share("nodechange", { action: "update", node }).node;
  expect(changed.state).toBe(nodes[0]?.state);
  return changed.state;
}

interface Frame {
  data: { nodes: { state: string }[]; node: { state: string } };
}

it.each([
  "",
  "current|leader",
  " Inactive | Follower",
  "candidate|pre-candidate",
  "inactive|starting",
  "inactive|frozen",
  "leader|inactive|paused",
  "unknown|learner",
  "running|isolated|unreachable|silent|unasked|leaderless|no log of its own",
  "unreachable|no reply from elm",
])("leaves %j as it is", (state) => {
  const cutNames = new CutNames();
  expect(shared(state, undefined, cutNames)).toBe(state);
  expect(cutNames.describe()).toBeUndefined();
});

it.each([
  ["down", "α…"],
  ["inactive|login as ann with swordfish refused", "inactive|α… β… γ… with δ… refused"],
  [`${"|".repeat(70)}swordfish`, `${"|".repeat(70)}α…`],
])("shares %j as %j", (state, expected) => {
  expect(shared(state)).toBe(expected);
});

it("keeps a bridge's own remark, but not the server's words in it", () => {
  const state = "unreachable|it returned HTTP status 500: bad key swordfish";
  expect(shared(state, { madeBy: "bridge" })).toBe("unreachable|it returned HTTP status 500: …");
});

it("proves what its source proved, and has no unknown word", async () => {
  const word = fc.constantFrom(
    ..."leader,inactive,current,unknown,learner,, ,zQ,zQ leader,/zQ,zQ=7,???,4711,zQ-reply".split(
      ",",
    ),
  );
  const proofOf = (state: string) => {
    const read = parseNodeState(state);
    return { ...read, otherWords: read.otherWords.length };
  };

  await fc.assert(
    fc.property(fc.array(word, { maxLength: 5 }), (words) => {
      const state = shared(words.join("|"));
      expect(state).not.toMatch(/zQ|4711/);
      expect(proofOf(state)).toEqual(proofOf(words.join("|")));
    }),
  );
});

it("tells the sender the commonest names that were cut", () => {
  const cutNames = new CutNames();
  for (const name of "a,b,c,d,e,f,lease renewal,lease renewal".split(",")) cutNames.add(name);
  expect(cutNames.describe()).toContain('in "a", "b", "c", "d", "lease renewal" and others.');
});
