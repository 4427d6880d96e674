import { expect, test } from "vitest";
import { electionSentence, incidentsIn } from "../opened/index.ts";
import { etcdLine, openTexts } from "../../../../testing/app/logs-fixture.ts";

const A = "a1000000000000a1";
const B = "b2000000000000b2";

test("an election's reason comes first, then who won; its lines are at hand", () => {
  const logs = openTexts({
    "a.log":
      etcdLine(0, `${A} became leader at term 2`) +
      etcdLine(60, `${A} [term 2] starts to transfer leadership to ${B}`) +
      etcdLine(61, `${A} became follower at term 3`),
    "b.log":
      etcdLine(1, `${B} became follower at term 2`) +
      etcdLine(60.5, `${B} became candidate at term 3`) +
      etcdLine(60.7, `${B} became leader at term 3`),
  });
  const incident = incidentsIn(logs).at(-1);
  if (incident === undefined) throw new Error("there was an election");
  expect(incident).toMatchObject({ title: "b replaced a", begin: 60_500, end: 60_700 });
  expect(electionSentence(incident)).toBe("a handed the lead to b. b was elected in term 3.");
  expect(incident.evidence).toEqual([{ file: "a.log", line: 2 }]);
});

test("without a known reason the sentence begins with who won", () => {
  const logs = openTexts({
    "a.log":
      etcdLine(0, `${A} became leader at term 2`) +
      etcdLine(100, `${A} became candidate at term 3`) +
      etcdLine(101, `${A} became leader at term 3`),
  });
  const incident = incidentsIn(logs).at(-1);
  expect(incident && electionSentence(incident)).toBe(
    "a was elected in term 3. Raftglass doesn't recognise the cause.",
  );
});

test("a restart that led to no election is an incident of its own", () => {
  const logs = openTexts({
    "a.log": etcdLine(0, `${A} became leader at term 2`) + etcdLine(900, "compacted"),
    "b.log":
      etcdLine(0, `${B} became follower at term 2`) +
      etcdLine(500, `newRaft ${B} [peers: [${A},${B}], term: 2]`) +
      etcdLine(500.1, `${B} became follower at term 2`),
  });
  const restart = incidentsIn(logs).find(({ type }) => type === "event");
  expect(restart).toMatchObject({ title: "b restarted", begin: 500_000 });
  expect(restart && electionSentence(restart)).toBe("b was started again.");
});
