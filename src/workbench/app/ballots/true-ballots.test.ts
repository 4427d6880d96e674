/** The table says less where a stream would lead it to a false cell or verdict. */
import { expect, it } from "vitest";

import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { ballotsPicture } from "./ballots-picture.ts";

type Payload = Record<string, number | boolean>;

const MEMBERS = ["a", "b", "c", "d", "e"];

/** a leads, with term 1 if the exporter `hasTerms`. It has won by a vote, so that there is a table. */
function watch(hasTerms = false) {
  const { store, advance } = fakePage();
  let now = 0;
  const pass = (ms: number, wire?: string): void => {
    now += ms;
    advance(now, wire);
  };
  const send = (message: Message): void => pass(1, encode(message));
  const nodeOf = (uuid: string, state: string, term: number) => ({
    uuid,
    commonName: uuid,
    state,
    ...(hasTerms && { raft: { term } }),
  });

  const says = (name: string, state: string, term = 1): void =>
    send({ type: "nodechange", action: "update", node: nodeOf(name, state, term) });
  const sends = (source: string, targets: string, details: string, payload?: Payload): void => {
    for (const target of targets) {
      send({ type: "event", source, target, details, ...(payload && { payload }) });
    }
  };

  const stands = (name: string, term = 1): void => {
    says(name, "candidate", term);
    sends(name, MEMBERS.join("").replace(name, ""), "request-vote");
  };
  const columns = (): readonly string[] => {
    pass(100);
    return (ballotsPicture(store.getState(), 12)?.columns ?? []).map(
      ({ heading, cells, lead, rest }) =>
        `${heading}: ${lead}${rest} | ${cells.map(({ before, word }) => [before, word].join(" ").trim()).join()}`,
    );
  };

  send({ type: "state", nodes: MEMBERS.map((name) => nodeOf(name, "follower", 0)) });
  stands("a");
  for (const voter of "bc") sends(voter, "a", "vote-granted");
  says("a", "leader");
  for (const name of "bcde") says(name, "follower");
  pass(5_000);

  return { says, sends, stands, pass, columns };
}

it("has no round for a “candidate” that only asks for pre-votes, and dates its real one anew", () => {
  const { says, sends, pass, columns } = watch();
  says("a", "inactive");
  says("e", "inactive");
  says("b", "candidate");
  sends("b", "acde", "pre-vote");
  expect(columns()).toHaveLength(1);

  pass(3_000);
  says("e", "follower");
  pass(3_000);
  sends("b", "acde", "request-vote");
  expect(columns().at(-1)).toMatch(/^Round 1: Voting.* \| down,for itself,,,$/);
});

it("quotes no answer to a pre-vote, whatever its spelling", () => {
  const { says, sends, columns } = watch();
  says("a", "inactive");
  says("b", "candidate");
  sends("c", "b", "response_pre_vote");
  expect(columns()).toHaveLength(1);
});

it("calls nobody cut off from a candidate that is cut off too", () => {
  const { says, sends, pass, columns } = watch(true);
  says("d", "follower|isolated");
  pass(2_000);
  says("e", "candidate|isolated", 2);
  sends("e", "abcd", "request-vote");
  expect(columns().at(-1)).toMatch(/^Term 2: .*,,for itself$/);
});

it("makes no rivals of candidates that come from different rounds, and share no voter", () => {
  const { says, sends, stands, pass, columns } = watch();
  const fails = (name: string, voter: string): void => {
    stands(name);
    sends(voter, name, "vote-granted");
    says(name, "follower");
  };
  says("a", "inactive");
  fails("b", "c");
  pass(3_000);
  fails("b", "c");
  fails("d", "e");
  expect(columns().at(-1)).toMatch(/^Round 3: .* \| down,,,for itself,for d$/);
});

it("gives an answer without a term to no old term, if the candidate's new one is reported after it", () => {
  const { says, sends, stands, pass, columns } = watch(true);
  says("a", "inactive");
  stands("b", 2);
  pass(3_000);
  sends("b", "c", "request-vote");
  sends("c", "b", "vote-granted");
  says("b", "candidate", 3);
  expect(columns()[1]).toMatch(/^Term 2: .* \| down,for itself,\?,\?,\?$/);
});

it("finds no fault with a term that may still be won, behind that of a member which ran ahead", () => {
  const { says, stands, pass, columns } = watch(true);
  says("a", "inactive");
  for (const term of [2, 3, 4]) {
    stands("e", term);
    pass(2_000);
  }
  stands("b", 2);
  expect(columns()[1]).toMatch(/^Terms 2–3: No winner seen \|/);
});

it("doesn't say that a leader stepped down if only a list without terms has demoted it", () => {
  const { says, sends, stands, columns } = watch();
  says("a", "follower");
  stands("b");
  expect(columns()[0]).toContain("until it was no longer listed as leader");

  sends("a", "b", "vote-granted");
  expect(columns()[0]).toContain("until it stepped down");
});

it("ends a lead with the crash, and not with a cut from which the leader had returned", () => {
  const { says, stands, pass, columns } = watch(true);
  says("a", "leader|isolated");
  pass(5_000);
  says("a", "leader");
  pass(5_000);
  says("a", "inactive");
  pass(2_000);
  stands("b", 2);
  expect(columns()[0]).toContain("until it went down");
});

it("keeps a freeze as the end of a lead when the old leader meets the newer term later", () => {
  const { says, sends, stands, pass, columns } = watch(true);
  says("a", "leader|inactive|paused");
  pass(2_000);
  stands("b", 2);
  for (const voter of "cd") sends(voter, "b", "vote-granted");
  says("b", "leader", 2);
  pass(3_000);
  says("a", "leader");
  sends("b", "a", "heartbeat");
  says("a", "follower", 2);
  expect(columns()[0]).toContain("until it was frozen");
});

it("blames no split for a term whose candidate has a majority, but no crown yet", () => {
  const { says, sends, stands, pass, columns } = watch(true);
  says("a", "inactive");
  for (const term of [2, 3]) {
    stands("e", term);
    pass(500);
  }
  stands("b", 2);
  for (const voter of "cd") sends(voter, "b", "vote-granted");
  says("b", "follower", 3);
  expect(columns()[1]).toMatch(/^Term 2: No winner seen: b got 3 votes, 3\sneeded \|/);
});

it.each([
  [100, "; votes were split"],
  [5_000, ""],
])("calls unseen votes split only if the rivals raced: %i ms apart", (gap, reason) => {
  const { says, stands, pass, columns } = watch(true);
  says("a", "inactive");
  stands("e", 2);
  pass(gap);
  stands("b", 2);
  pass(2_000);
  for (const name of "eb") stands(name, 3);
  expect(columns()[1]).toContain(`No winner seen: 1 vote seen each, 3\u00A0needed${reason} |`);
});

it("makes no rival of a member that stands well after the voters have answered", () => {
  const { says, sends, stands, pass, columns } = watch();
  says("a", "inactive");
  stands("b");
  sends("c", "b", "vote");
  pass(800);
  stands("d");
  expect(columns().at(-1)).toMatch(/^Round 2: .* \| down,,,for itself,$/);
});

it("takes no answer to an earlier term for a refusal in this one", () => {
  const { says, sends, stands, pass, columns } = watch(true);
  says("a", "inactive");
  stands("b", 3);
  pass(2_000);
  sends("c", "b", "request-vote-reply", { term: 2, granted: false });
  expect(columns().at(-1)).toMatch(/^Term 3: .* \| down,for itself,,,$/);
});

it("doesn't say that a member leads in the column of its earlier lead", () => {
  const { says, sends, stands, pass, columns } = watch();
  pass(600_000);
  says("a", "follower");
  says("b", "leader");
  pass(60_000);
  says("b", "follower");
  pass(3_000);
  stands("b");
  for (const voter of "cd") sends(voter, "b", "vote-granted");
  says("b", "leader");
  expect(columns()[0]).toMatch(/^Before: b led.* \| ,led,,,$/);
});
