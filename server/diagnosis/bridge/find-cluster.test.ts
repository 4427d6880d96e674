import { expect, it } from "vitest";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import {
  CONNECTION_REFUSED,
  CONNECTION_LOST,
  NEEDS_USER,
  NO_ANSWER,
  type RequestFailure,
} from "./client/failure.ts";
import { DIFFERENT_CLUSTERS, findCluster } from "./find-cluster.ts";

type Answer = Result<{ readonly cluster: number }, RequestFailure>;

function search(answers: Readonly<Record<string, Answer>>) {
  return findCluster({
    targets: Object.entries(answers).map(([url, answer]) => ({ url, answer })),
    ask: ({ answer }) => Promise.resolve(answer),
    conflictOf: (a, b) => (a.cluster === b.cluster ? undefined : DIFFERENT_CLUSTERS),
    notFound: "Not found.",
    advice: { learner: "Try a voter." },
    checkAddress: "Check the address.",
  });
}

it("starts with the URLs that work, and names the others", async () => {
  expect(await search({ a: fail(CONNECTION_REFUSED), b: ok({ cluster: 1 }) })).toMatchObject(
    ok({ found: [{ url: "b", cluster: 1 }], complaints: ["Can't use a: connection refused."] }),
  );
});

it("refuses URLs of different clusters", async () => {
  const answers = { a: ok({ cluster: 1 }), b: ok({ cluster: 1 }), c: ok({ cluster: 2 }) };
  expect(await search(answers)).toEqual(fail(`a and c ${DIFFERENT_CLUSTERS}`));
});

it.each<[RequestFailure, string]>([
  [NEEDS_USER, "Check the user name and password."],
  [{ text: "x", kind: "learner" }, "Try a voter."],
  [{ text: 'it has no queue "user certificate"' }, "Check the address."],
])("advises by the kind of %j, not by its words", async (failure, advice) => {
  expect(await search({ a: fail(failure) })).toEqual(
    fail(`Not found. Can't use a: ${failure.text}. ${advice}`),
  );
});

it("says that it may be an outage if no connection can be made", async () => {
  expect(await search({ a: fail(CONNECTION_REFUSED), b: fail(CONNECTION_REFUSED) })).toEqual(
    fail(expect.stringMatching(/Check the address\..* are down, .* raftglass history/)),
  );
});

it("names the other scheme if the connection is dropped", async () => {
  expect(await search({ "http://a:1": fail(CONNECTION_LOST) })).toEqual(
    fail(expect.stringContaining("try https://a:1.")),
  );
});

it("tries twice, and never doubts an address that has answered", async () => {
  const failures: RequestFailure[] = [NO_ANSWER, { ...NO_ANSWER, hasAnswered: true }];
  const found = await findCluster({
    targets: [{ url: "a" }],
    ask: () => Promise.resolve(fail(failures.pop() ?? CONNECTION_REFUSED)),
    conflictOf: () => undefined,
    triesTwice: true,
    notFound: "Not found.",
    advice: {},
    checkAddress: "Check the address.",
  });

  expect([found, failures]).toEqual([fail(expect.stringContaining("The address is right")), []]);
});
